# Compares the downtime that `drover history --timeline` prints with the outage that the lab's client has measured.
# shellcheck shell=bash disable=SC2154 source=/dev/null
. "$LAB/stack/drover/settings.sh"

# The timeline rounds outwards to whole seconds. The client can differ from that by the time that a server takes to end or to listen.
DOWNTIME_TOLERANCE_MS=1000

# compare_downtime: for `restore`. The client needs both the address and the server, and the server is the last to start.
compare_downtime() {
  local line measured least most
  [[ $result =~ \"outage_ms\":\ ([0-9]+) ]] || return 0
  measured=${BASH_REMATCH[1]}
  within 30 has_ended_downtime || {
    complain "the timeline has no ended downtime of the server"
    return 0
  }
  most=$((BASH_REMATCH[3] * 1000))
  least=$((${BASH_REMATCH[2]:-BASH_REMATCH[3] - 1} * 1000))
  echo "$line; the client has measured $measured ms" >&2
  ((measured >= least - DOWNTIME_TOLERANCE_MS && measured <= most + DOWNTIME_TOLERANCE_MS)) ||
    complain "the timeline says $least to $most ms, and the client $measured ms"
}

has_ended_downtime() {
  local node since
  read -r node _ < <(active)
  since=$(date -u -d "@$((begin / 1000000000))" +%FT%TZ)
  line=$(drover_in "$node" history --timeline --since "$since" once | grep '^Downtime:') &&
    [[ $line =~ once\ (([0-9]+)\ to\ )?([0-9]+)\ s$ ]]
}
