# An operator on another node has the active node fenced.
stack=drover
expect=moved timeout=90
event() {
  fenceable=$active
  (
    . "$LAB/stack/drover/settings.sh"
    drover_in "$(others "$active" | sed -n 1p)" stonith fence "$active" >&2
  ) || complain "\`stonith fence\` fails"
}
