# The cases of `run` about directories, mounts, other servers, and pgsql-setup.
# shellcheck shell=bash disable=SC2034,SC2154 # `run` and pair.sh have the variables

link_wal() {
  mv "$(data node1)/pg_wal" "$ROOT/node1/wal"
  owner ln -s "$ROOT/node1/wal" "$(data node1)/pg_wal"
}

expect_rejoin_by_copy() {
  parameters=(rejoin_max_divergence=0)
  returns 0 node1 validate-all
  returns 0 node1 start
  expect_rejoin
  require "the lost commit was not kept" grep -rq lost "$(set_aside data)/pg_wal"
  examination_says 0 node1 'aside 1 commit '
}

case_rewinds-with-a-read-only-key-and-a-linked-wal() {
  chmod 400 "$(data node1)/server.key"
  link_wal
  fail_over
  returns 0 node1 start
  expect_rejoin
  refute "a copy was taken instead of a rewind" test -e "$(set_aside data)"
}

case_copies-below-a-directory-of-root() {
  fail_over
  mkdir "$ROOT/node1/volume"
  mv "$(data node1)" "$ROOT/node1/volume/data"
  ln -s volume/data "$(data node1)"
  expect_rejoin_by_copy
}

case_copies-into-mount-points() {
  move_to_disk "$(data node1)"
  move_to_disk "$(data node1)/pg_wal"
  mkdir -m 700 "$(data node1)/lost+found"
  examination_says 1 node1 'may still work, but a rejoin would fail.*cannot read .*lost+found'
  chown postgres "$(data node1)/lost+found"
  fail_over
  expect_rejoin_by_copy
}

case_copies-with-a-tablespace-and-a-linked-wal() {
  link_wal
  add_tablespace "$ROOT/node1/space"
  rm -r "$(data node2)"
  owner "$BIN/pg_basebackup" -N -c fast -h "$ROOT/node1" -D "$(data node2)" -T "$ROOT/node1/space=$ROOT/node2/space"
  configure node2
  owner touch "$(data node2)/standby.signal"
  server node1 stop
  fail_over
  sql node2 'INSERT INTO spaced VALUES (2)'
  expect_rejoin_by_copy
  expect "the rows in the tablespace" "$(sql node1 'SELECT count(*) FROM spaced')" 2
  expect "the links" "$(readlink "$(data node1)"/pg_{wal,tblspc/*} | paste -sd' ')" "$ROOT/node1/wal $ROOT/node1/space"
}

case_completes-an-interrupted-exchange-of-contents() {
  parameters=(rejoin_max_divergence=0)
  link_wal
  fail_over
  printf '%s\n' '#!/bin/bash' '[[ $* != */copy/pg_wal/* ]] || { touch '"$ROOT/node1/halfway"'; exec sleep 60; }' 'exec /usr/bin/cp "$@"' |
    install /dev/stdin "$ROOT/bin/cp"
  returns 0 node1 start
  agent node1 monitor OCF_RESKEY_CRM_meta_interval=1000 PATH="$ROOT/bin:$TOOLS:/usr/sbin:/usr/bin"
  eventually "the exchange does not begin" test -e "$ROOT/node1/halfway"
  lose_power node1
  expect_rejoin_by_copy
}

case_reports-what-would-prevent-a-rejoin() {
  start_monitored_pair
  expect_no_problem node1
  expect_no_problem node2
  owner mkdir "$(data node1)/unknown"
  examination_says 1 node1 'may still work, but a rejoin would fail.*unknown is an unknown directory'
  sql node1 'REVOKE pg_monitor FROM replicator'
  examination_says 1 node2 'may still work, but a rejoin would fail.*lacks privileges'
  sql node1 'ALTER USER replicator NOLOGIN'
  examination_says 1 node2 'may still work, but a rejoin would fail.*the primary rejects'
}

case_reports-too-little-room-for-a-copy() {
  start_monitored_pair
  move_to_disk "$(data node2).rejoin"
  examination_says 1 node2 'may still work, but a rejoin would fail.*a fresh copy needs .* MB in .*rejoin'
}

case_names-a-full-disk() {
  move_to_disk "$(data node1)"
  start_monitored_pair
  refute "the disk does not fill" cp /dev/zero "$(data node1)/filler"
  monitor_primary node1
  examination_says 1 node1 "the disk at $(data node1) is full"
  lose_power node1
  returns 9 node1 monitor OCF_RESKEY_CRM_meta_interval=1000
  require "the monitor does not name the disk" has_logged node1 'has crashed; the disk at .* is full'
}

case_spares-another-server-on-the-same-port() {
  cp -a "$(data node1)" "$ROOT/node1/other"
  owner "$BIN/pg_ctl" -s -D "$ROOT/node1/other" start &>/dev/null
  returns 7 node1 monitor
  expect "the scores" "$(scores)" ' '
  examination_says 1 node1 'other uses port 5432'
  returns 1 node1 start
  returns 0 node1 stop
  require "the other server was ended" answers node1 'SHOW data_directory' "$ROOT/node1/other"
}

case_set-up-replaces-data-only-if-told-to() {
  local before
  lead node1
  set_up node1 primary
  before=$(cat "$(data node1)"/{*.conf,conf.d/*} "$ROOT/node1/passfile")
  set_up node1 primary
  expect "the files after a repetition" "$(cat "$(data node1)"/{*.conf,conf.d/*} "$ROOT/node1/passfile")" "$before"
  expect "the administrator's own setting" "$(sql node1 'SHOW wal_keep_size')" 64MB
  sed -i '1i local replication,all replicator scram-sha-256' "$(data node1)/pg_hba.conf"
  server node1 reload
  insert node1 a
  before=$(checksum node2)
  refute "a running server was replaced" set_up node1 standby --replace
  refute "a standby was taken for a primary" set_up node2 primary
  refute "the data was replaced unasked" set_up node2 standby
  refute "a missing primary was accepted" set_up node2 standby --replace --from "$ROOT/nowhere"
  expect "the data" "$(checksum node2)" "$before"
  set_up node2 standby --replace
  require "the former data was not kept" test -e "$(echo "$(data node2)".rejoin/replaced-*)/data/PG_VERSION"
  returns 0 node2 start
  settle node1 node2
  require "node2 lacks the row" has_rows node2 a
}

case_set-up-keeps-debian-from-starting-the-server() {
  start_monitored_pair
  owner tee "$(data node1)/start.conf" <<<auto >/dev/null
  examination_says 0 node1 'Debian can start this database'
  set_up node1 primary
  require "start.conf does not say manual" grep -qx manual "$(data node1)/start.conf"
}

case_set-up-fills-a-missing-directory() {
  lead node1
  set_up node1 primary
  rm -r "$(data node2)"
  set_up node2 standby
  set_option node2 "unix_socket_directories = '$ROOT/node2'"
  returns 0 node2 start
  settle node1 node2
}

# Starts pgsql-setup on node2 as the process `copier`. Its copy waits until the file `copying` is removed.
begin_slow_set_up() {
  start_monitored_pair
  returns 0 node2 stop
  replace_program pg_basebackup "cd $(data node2); touch ../copying; while [ -e ../copying ]; do sleep 0.1; done; exec \$real \"\$@\""
  set_up node2 standby --replace --bindir "$ROOT/bin" &
  copier=$!
  eventually "the copy does not begin" test -e "$ROOT/node2/copying"
}

case_starts-no-server-during-a-set-up() {
  begin_slow_set_up
  returns 0 node2 start
  attempt node2
  refute "the server was started" test -e "$(data node2)/postmaster.pid"
  rm "$ROOT/node2/copying"
  wait "$copier"
  settle node1 node2
}

case_set-up-spares-a-server-that-was-started-meanwhile() {
  begin_slow_set_up
  server node2 start
  rm "$ROOT/node2/copying"
  refute "the data of a running server was replaced" wait "$copier"
  settle node1 node2
}
