# The cases of `run` about what an examination finds beforehand, and what a failed start says.
# shellcheck shell=bash disable=SC2034,SC2154 # `run` and pair.sh have the variables

# reconfigure NODE SETTING…: replaces the settings that a case has added, and reloads.
reconfigure() {
  local setting
  configure "$1"
  for setting in "${@:2}"; do set_option "$1" "$setting"; done
  server "$1" reload
}

case_reports-files-with-which-the-server-cannot-start() {
  local key
  start_monitored_pair
  key=$(data node2)/server.key
  set_option node2 ssl=on
  examination_says 1 node2 'cannot read .*server.crt of ssl_cert_file'
  returns 0 node2 stop
  returns 1 node2 start
  require "the start does not quote the server" has_logged node2 'does not start; PostgreSQL says: could not load server certificate'
  owner openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=db -keyout "$key.new" -out "${key%key}crt" 2>/dev/null
  chmod 644 "$key"
  examination_says 1 node2 'others have access to the key'
  chmod 600 "$key"
  examination_says 1 node2 'not the key of'
  mv "$key.new" "$key"
  expect_no_problem node2
  set_option node2 "log_directory = '/nowhere/log'"
  examination_says 1 node2 'cannot write to /nowhere'
}

case_quotes-a-fatal-message-of-the-collector() {
  echo 'local all' >>"$(data node2)/pg_hba.conf"
  returns 1 node2 start
  require "the start does not quote the server" has_logged node2 'PostgreSQL says: could not load .*pg_hba.conf'
}

case_keeps-the-messages-without-a-collector() {
  set_option node2 logging_collector=off
  returns 0 node2 start
  refute "the query has succeeded" sql node2 'SELECT a_late_message' 2>/dev/null
  require "the message is in no log" grep -q a_late_message "$(data node2).rejoin/server.log"
}

case_reports-a-standby-that-would-be-a-weaker-primary() {
  make_synchronous
  start_monitored_pair
  expect_no_problem node2
  reconfigure node2
  examination_says 1 node2 'commits would be less durable, because synchronous_standby_names'
  reconfigure node2 synchronous_standby_names=node2
  examination_says 1 node2 'commits would wait for a standby that no node is'
  reconfigure node2 "synchronous_standby_names = 'FIRST 1 (\"NODE1\")'" synchronous_commit=remote_write
  examination_says 1 node2 'less durable, because synchronous_commit is .remote_write. on this standby'
  reconfigure node2 "synchronous_standby_names = '*'" full_page_writes=off
  examination_says 1 node2 'less durable, because full_page_writes'
  reconfigure node2 "synchronous_standby_names = '*'" synchronous_commit=remote_apply
  eventually "a stronger setting is reported" agent node2 validate-all
}

case_reports-a-standby-that-would-not-archive() {
  set_option node1 archive_mode=on
  set_option node1 archive_command=true
  start_monitored_pair
  examination_says 1 node2 'the WAL would not be archived'
}

# The primary listens at 127.0.0.2. The standby connects from 127.0.0.1, and listens there.
start_pair_over_tcp() {
  local node source
  export PGPORT=$((15000 + BASHPID % 5000))
  source="host=127.0.0.2 port=$PGPORT user=replicator passfile=$ROOT/passfile"
  parameters=("pgport=$PGPORT" "rejoin_source=$source")
  printf '%s\n' "*:*:*:replicator:it's a\\:\\\\secret" | install -m 600 -o postgres /dev/stdin "$ROOT/passfile"
  for node in node1 node2; do
    set_option $node "primary_conninfo = '$source application_name=$node'"
    printf '%s\n' 'local all all trust' 'host replication,postgres replicator 127.0.0.0/8 scram-sha-256' >"$(data $node)/pg_hba.conf"
  done
  set_option node1 listen_addresses="'127.0.0.2'"
  set_option node2 listen_addresses="'127.0.0.1'"
  start_monitored_pair
}

# A busy standby may not answer in time.
has_no_finding() { begin_new_log "$1" && agent "$1" validate-all && [ -z "$(findings "$1")" ]; }

case_primary-examines-whether-it-could-follow() {
  start_pair_over_tcp
  eventually "a healthy pair has an obstacle" has_no_finding node1
  set_option node1 "primary_conninfo = 'host=127.0.0.2 port=$PGPORT user=replicator password=''hunter 2'' application_name=node1'"
  examination_says 0 node1 '^drover-switchover-obstacle:.*could not follow node2.*password authentication failed'
  refute "the password is in the report" has_logged node1 hunter
  sql node1 "ALTER USER replicator PASSWORD 'hunter 2'"
  examination_says 0 node1 '^drover-switchover-obstacle:.*rejects the login of rejoin_source'
  echo '*:*:*:replicator:hunter 2' >"$ROOT/passfile"
  set_option node1 primary_slot_name=absent
  examination_says 0 node1 '^drover-switchover-obstacle:.*lacks the slot absent'
  set_option node2 "listen_addresses = ''"
  server node2 restart
  settle node1 node2
  examination_says 0 node1 '^drover-switchover-obstacle:.*does not answer at 127.0.0.1'
}

case_standby-examines-whether-it-would-accept-the-clients() {
  start_pair_over_tcp
  examination_says 1 node2 'clients could not connect at 127.0.0.2'
  set_option node2 "listen_addresses = '127.0.0.1, 127.0.0.2'"
  server node2 restart
  sql node1 'CREATE USER app'
  echo 'host postgres app 127.0.0.0/8 trust' >>"$(data node1)/pg_hba.conf"
  echo 'host postgres app 192.0.2.0/24 trust' >>"$(data node2)/pg_hba.conf"
  server node1 reload
  eventually "the client is rejected" owner "$BIN/psql" -X -h 127.0.0.2 -U app -d postgres -c SELECT
  owner "$BIN/psql" -X -h 127.0.0.2 -U app -d postgres -c 'SELECT pg_sleep(600)' &>/dev/null &
  examination_says 1 node2 'pg_hba.conf would reject the user app at 127.0.0.1 for the database postgres'
  echo 'host all app 127.0.0.1/32 trust' >>"$(data node2)/pg_hba.conf"
  expect_no_problem node2
}

case_reports-commits-that-wait() {
  make_synchronous
  start_monitored_pair
  cut_replication
  examination_says 0 node1 '^drover-outage:commits wait for a synchronous standby'
  release_primary node2
  insert node1 b
  expect_no_problem node1
}

case_names-the-slots-that-a-failover-would-lose() {
  start_monitored_pair
  sql node1 "SELECT pg_create_physical_replication_slot(name) FROM unnest(ARRAY['backup', 'both']) AS name" >/dev/null
  sql node2 "SELECT pg_create_physical_replication_slot('both')" >/dev/null
  examination_says 0 node2 '^drover-notice:.* would lose the replication slots backup;'
}

case_set-up-does-not-log-the-password() {
  set_option node1 log_min_duration_statement=0
  set_option node1 log_statement=all
  server node1 start
  set_up node1 primary >/dev/null
  refute "the password or its verifier is in the server's log" grep -qE 'secret|SCRAM-SHA' "$ROOT/node1/server.log"
}

case_names-a-damaged-control-file() {
  printf '\377' | dd of="$(data node1)/global/pg_control" bs=1 seek=33 conv=notrunc status=none
  returns 1 node1 validate-all
  require "the examination does not name the control file" has_logged node1 'the control file .* is damaged'
}

case_names-the-oldest-version() {
  echo 12 >"$(data node1)/PG_VERSION"
  returns 5 node1 validate-all
  returns 5 node1 start
  require "the start does not name the version" has_logged node1 'needs 13 or later'
  refute "pgsql-setup accepts it" set_up node1 primary 2>/dev/null
}
