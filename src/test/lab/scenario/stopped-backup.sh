# The backup of a pair is shut down, and the active node is destroyed. The backup boots, and continues after a confirmation.
stack=drover
nodes=2
expect=moved timeout=60 fenceable=''
. "$LAB/stack/drover/settings.sh"
prepare() {
  backup=$(others "$active")
  stack stop "$backup"
  power off "$backup"
}
advises() { [[ $(drover_in "$backup" status 2>&1 | tr -s ' \n' ' ') == *"$1"* ]]; }
event() {
  local remedy="stonith confirm --it-is-off --accept-data-loss $active"
  power jam
  power off "$active"
  power on "$backup"
  within 120 advises "drover $remedy" || complain "\`status\` does not advise \`$remedy\`"
  # shellcheck disable=SC2086 # several words
  drover_in "$backup" $remedy >&2 || complain "\`$remedy\` has failed"
}
restore() { power free; }
