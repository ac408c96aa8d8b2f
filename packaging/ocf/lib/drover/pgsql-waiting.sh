# The settings that the agent pgsql-rejoin changes in a running server, above all for whom its commits wait.
# shellcheck shell=bash disable=SC2034,SC2154 # the agent's files share their variables

# It is outside the data, so that neither a copy nor a reboot preserves it. The configuration of release 0.7.0 includes this path.
override_file=$run/continue-alone.conf
# Exists while the standbys have drawn names. It keeps a server closed that somebody starts after a boot.
closing_file=$repairs/drawn-names.conf
OVERRIDDEN_SETTINGS=(synchronous_standby_names primary_conninfo)
# No standby has this name. A server waits for it until a monitor has brought the record up to date.
NOBODY='ANY 1 ("not-promoted-by-drover")'

# PostgreSQL would log a missing file whenever it reads its settings.
create_override_file() { [[ -e $override_file ]] || { chmod 755 "$run" && install -m 644 /dev/null "$override_file"; }; }
reload_settings() { ! find_postmaster || kill -HUP "$postmaster"; }

# has_override NAME [VALUE]
has_override() {
  local line="$1 = '"
  (($# < 2)) || line+="$2'"$'\n'
  [[ $'\n'$(<"$override_file")$'\n' = *$'\n'"$line"* ]]
}

# override NAME [VALUE]: without a value, the administrator's setting applies again. A value may contain a password.
override() {
  local name line value=${2-} next=$override_file.$BASHPID present content=''
  value=${value//\\/\\\\}
  present=$(<"$override_file")
  for name in "${OVERRIDDEN_SETTINGS[@]}"; do
    if [[ $name = "$1" ]]; then
      (($# < 2)) || content+="$name = '${value//\'/\'\'}'"$'\n'
    else
      while IFS= read -r line; do [[ $line != "$name = "* ]] || content+=$line$'\n'; done <<<"$present"
    fi
  done
  [[ ${content%$'\n'} != "$present" ]] || return 0
  printf %s "$content" | install -m 640 -g "$(id -g "$system_user")" /dev/stdin "$next" &&
    mv "$next" "$override_file" && reload_settings
}

is_included() { grep -qF "$override_file" "$pgdata/postgresql.conf"; }
can_be_included() { is_included || as_owner test -w "$pgdata/postgresql.conf"; }

# The last lines of postgresql.conf override all but ALTER SYSTEM and the command line.
include_overrides() {
  local includes last
  printf -v includes "include_if_exists = '%s'\n" "${closing_file//\'/\'\'}" "$override_file"
  last=$(grep -vE '^\s*(#|$)' "$pgdata/postgresql.conf" | tail -n 2)
  if [[ $last$'\n' != "$includes" ]]; then
    printf '\n%s' "# Drover fills these files with the names of the standbys."$'\n'"$includes" |
      as_owner tee -a "$pgdata/postgresql.conf" >/dev/null || return
    ! find_postmaster || doubt_waiting
  fi
  reload_settings
}

is_alone() { has_override synchronous_standby_names ''; }
has_drawn_names() { [[ -e $closing_file ]]; }

# Remembers the record's naming, because a stop or demotion must work without the cluster.
note_naming() {
  if [[ ${record[naming]} = drawn ]]; then
    has_drawn_names || { create_repairs && as_owner dd status=none conv=fsync of="$closing_file" <<<"synchronous_standby_names = '$NOBODY'"; }
  elif [[ $record_kind = @(none|plain|full) ]] && has_drawn_names; then
    rm -f "$closing_file"
  fi
}

# A job confirms the waiting for a token. A new token makes all earlier confirmations void.
doubt_waiting() { echo "$$-$RANDOM-$(now)" >"$run/unconfirmed"; }
is_waiting_confirmed() { [[ ! -e $run/unconfirmed ]] || { [[ -e $run/confirmed && $(<"$run/confirmed") = "$(<"$run/unconfirmed")" ]]; }; }

# It is the checkpointer that turns the waiting on, when it reads the settings between two checkpoints.
confirm_waiting() {
  local token
  { read -r token <"$run/unconfirmed"; } 2>/dev/null && ! is_alone && [[ -n $(query 'SHOW synchronous_standby_names') ]] &&
    query_timeout=3600 query CHECKPOINT CHECKPOINT && echo "$token" >"$run/confirmed"
}

stop_waiting() {
  doubt_waiting
  override synchronous_standby_names ''
}

# Lets the server acknowledge no commit by itself. With fixed names, that is what the administrator's setting does.
close_server() {
  if find_postmaster && { is_alone || { has_drawn_names && ! has_override synchronous_standby_names; }; }; then doubt_waiting; fi
  if has_drawn_names; then
    override synchronous_standby_names "$NOBODY"
    grep -qF "${closing_file##*/}" "$pgdata/postgresql.conf" || include_overrides
  else
    override synchronous_standby_names
  fi
}

# For a server that has stopped.
forget_waiting() {
  close_server
  rm -f "$run"/{unconfirmed,confirmed,barrier,awaited,behind,ahead,left,absent-*,reached-*}
}
