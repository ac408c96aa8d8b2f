# A follower's daemon restarts with a damaged snapshot, and the service is killed. It is restarted, and nobody is fenced.
stack=drover
expect=restarted timeout=30 fenceable=''
. "$LAB/lib/disk-faults.sh"
prepare() { victim=$(follower_node); }
event() {
  while_daemon_is_down "rm -rf $DATA/log/damaged-*; cd $DATA/log/log/*/sm; echo '{}' >snapshot.1_999999
    echo '00000000000000000000000000000000 *snapshot.1_999999' >snapshot.1_999999.md5"
  within 40 in_node "$victim" test -d "$DATA/log/damaged-1" || complain "the damaged log was not moved away"
  kill_service
}
restore() { await_recovery; }
