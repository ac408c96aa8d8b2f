# Finds the mode of replication by the survey of a primary, for the agent pgsql-rejoin.
#
# The parameter `replication` decides. Without it, a synchronous_standby_names of the administrator does, and then the mark that
# pgsql-setup leaves in a new database. Any other database is asynchronous.
# shellcheck shell=bash disable=SC2034,SC2154 # the agent's files share their variables

DEFAULT_SECONDS_BEFORE_ALONE=3

# Sets `mode` to synchronous, strict or asynchronous, or to nothing if that cannot be told now. Sets `naming` as in the record.
judge_mode() {
  naming=fixed
  if [[ $is_overridden = t ]] && { [[ -n $synchronous_names ]] || [[ $record_kind != @(plain|full) ]]; }; then own_names=$synchronous_names; fi
  # Names that the server has rejected, or has not read yet, do not change an asynchronous database.
  [[ -n $synchronous_names ]] || has_record || has_override synchronous_standby_names || own_names=''
  if [[ $replication = asynchronous ]]; then
    mode=asynchronous
  elif [[ $replication != @(|synchronous|strict) ]]; then
    mode=${record[mode]} naming=${record[naming]:-fixed}
  elif [[ $are_files_usable != t ]]; then
    mode=${record[mode]:+${replication:-${record[mode]}}} naming=${record[naming]:-fixed}
  elif [[ -n $replication || ( -z $own_names && $is_new_database = t ) ]]; then
    mode=${replication:-synchronous}
    [[ $is_overridden = t && -n $synchronous_names ]] || ! can_be_included || naming=drawn
  elif [[ -z $own_names ]]; then
    mode=asynchronous
  elif [[ -n $continue_alone_after ]]; then
    mode=synchronous
  else
    mode=strict
  fi
}

seconds_before_alone() {
  if [[ $continue_alone_after =~ ^[1-9][0-9]{0,8}$ ]]; then echo "$continue_alone_after"; else echo "$DEFAULT_SECONDS_BEFORE_ALONE"; fi
}

# Prints why the agent cannot change for whom commits wait, or fails.
find_obstacle_to_leaving() {
  if [[ $is_overridden = t ]]; then
    echo "ALTER SYSTEM or start_opts sets synchronous_standby_names; remove it there, and reload"
  elif [[ $are_files_usable = f ]]; then
    echo "PostgreSQL ignores a reload while its files have an error; correct what the view pg_file_settings shows"
  elif ! can_be_included; then
    echo "$system_user cannot add a line to $pgdata/postgresql.conf; change its owner"
  else
    return 1
  fi
}
