# Proves which WAL sender of the primary serves which node, for the agent pgsql-rejoin. A name proves nothing, because a cloned
# machine may have the same one, and an address may be that of a gateway.
#
# A standby publishes a time at which the primary has sent a message to its receiver, by the primary's clock. Its sender existed at
# that time, and has its name. So a sender that was then the only one with this name is the standby's.
# shellcheck shell=bash disable=SC2034,SC2154 # the agent's files share their variables

# Its value is RECEIVER:MICROSECONDS, or NO_STREAM.
STREAM_ATTRIBUTE=$resource-stream
NO_STREAM=none
# The seconds for which a job watches for a stream. Each monitor that finds none extends them.
ANNOUNCER_TIMEOUT=6
# The column with which a standby's monitor reads its claim.
OWN_CLAIM="(SELECT pid || ':' || (extract(epoch FROM last_msg_send_time) * 1e6)::bigint FROM pg_stat_wal_receiver WHERE $IS_STREAMING)"

# The cluster may have just lost its leader, and the promotion waits for a running monitor.
claim_of() { DROVER_TOOL_TIMEOUT=1 "$tools/attrd_updater" --private --quiet --query --node "$1" -n "$STREAM_ATTRIBUTE"; }
set_claim() { DROVER_TOOL_TIMEOUT=1 "$tools/attrd_updater" --private -n "$STREAM_ATTRIBUTE" -U "$1"; }
withdraw_claim() { DROVER_TOOL_TIMEOUT=1 "$tools/attrd_updater" --private -n "$STREAM_ATTRIBUTE" -D; }

# publish_stream [RECEIVER:TIME]: renews the claim until the primary has accepted it. A server that answers no query, as before it is
# consistent, cannot tell the time, so the primary is asked for it.
publish_stream() {
  local -x DROVER_TOOL_TIMEOUT=1
  local claim=${1-} published score run_id
  # The primary will confirm the run that the node has published. Another server must get a new one first.
  [[ ! -e $run/run ]] || find_own_run || return
  claim=${claim:-$(wal_receiver)}
  ask claim claim_of "$this_node"
  ask score score_of "$this_node"
  receive claim published && receive score score || return
  if [[ -z $claim ]]; then
    [[ $published = "$NO_STREAM" ]] || set_claim "$NO_STREAM"
  elif [[ ${published%:*} != "${claim%:*}" || $score != "$STANDBY_SCORE" ]]; then
    [[ $claim = *:* ]] || claim+=:$(as_owner timeout 3 "$library/pgsql-repair" clock) && [[ $claim != "$published" ]] && set_claim "$claim"
  fi
}

# The same outside a monitor.
find_and_publish_stream() {
  local claim
  if claim=$(query "SELECT $OWN_CLAIM" 2>/dev/null) && [[ -z $claim ]]; then
    [[ $(claim_of "$this_node") = "$NO_STREAM" ]] || set_claim "$NO_STREAM"
  else
    [[ -z $claim ]] || note_streaming
    publish_stream "$claim"
  fi
}

# The primary scores a standby only when that has published its stream, which the next monitor would do seconds later.
await_stream() {
  touch "$run/awaiting-stream"
  start_job announcer announce
}

announce() {
  until is_older "$run/awaiting-stream" "$ANNOUNCER_TIMEOUT" || ! find_postmaster || [[ ! -e $datadir/standby.signal ]]; do
    if [[ -n $(processes_titled 'walreceiver *(streaming|$)') ]] && is_streaming; then
      find_and_publish_stream
      return
    fi
    sleep 0.2
  done
}

# The primary keeps a note about each node:
#   known     the sender that was verified last, as ID-START
#   evidence  `claim`; the agent of release 0.7.0 also writes `address`, which proves nothing
#   address   from where it came
#   alone_at  the time from which no second sender has had the node's name, or `never` while one has
read_sender_note() {
  { read -r known evidence address alone_at <"$run/sender-$1"; } 2>/dev/null || known=- evidence=- address=- alone_at=0
  [[ $evidence = claim ]] || known=-
}

# judge_sender NODE ID: updates the note by the only sender with the node's name.
judge_sender() {
  local claim sender=$2-${sender_start[$2]} since
  [[ $alone_at != never ]] || alone_at=$server_time
  since=$((alone_at > sender_start[$2] ? alone_at : sender_start[$2]))
  claim=$(claim_of "$1") || return 0
  if [[ $claim = "$NO_STREAM" ]]; then
    [[ $known != "$sender" ]] || known=- alone_at=$server_time
  elif [[ $claim =~ :([0-9]{1,18})$ ]] && ((since <= BASH_REMATCH[1] && BASH_REMATCH[1] <= server_time)); then
    known=$sender evidence=claim address=${sender_address[$2]}
  elif [[ $known != "$sender" && -n $claim ]]; then
    # An idle primary would send its next message only after half of a timeout. This empty commit does not wait.
    query 'SET synchronous_commit = off' 'SELECT pg_current_xact_id()' >/dev/null
  fi
}

# identify_sender NODE: sets `sender_of[NODE]` if its sender is verified. Adds the node to `contested` if several have its name.
identify_sender() {
  local known evidence address alone_at id candidates=()
  read_sender_note "$1"
  learn_run "$1" || known=-
  for id in "${standby_senders[@]}"; do
    [[ ${sender_name[$id]} != "${name_on[$1]}" ]] || candidates+=("$id")
  done
  if ((${#candidates[@]} > 1)); then
    alone_at=never
    contested+=("$1")
  elif ((${#candidates[@]} == 1)); then
    id=${candidates[0]}
    judge_sender "$1" "$id"
    [[ $known != "$id-${sender_start[$id]}" ]] || sender_of[$1]=$id
  elif [[ $alone_at = never ]]; then
    alone_at=$server_time
  fi
  echo "$known $evidence $address $alone_at" >"$run/sender-$1"
}
