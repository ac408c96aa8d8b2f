# Replicated PostgreSQL. Clients and the standby connect to an address that follows the primary. A former primary rejoins
# by itself, which OVERWRITES ITS DATA with that of the new primary. See docs/postgresql.md.
%include name.yaml

options:
  %include fencing-options.yaml

%include nodes.yaml

resources:
  - clone: ${db}-clone
    %unless instances
    options: {promotable: true, notify: true, resource-stickiness: 10}
    %end
    %if instances
    options: {promotable: true, notify: true, resource-stickiness: 10, clone-max: ${instances}}
    %end
    of:
      primitive: ${db}
      agent: ocf:drover:pgsql-rejoin
      # A primary that keeps crashing is promoted again, because it may have commits that the standby lacks.
      # A failed start is retried only while no instance runs, so a failed rejoin beside a primary waits for you.
      options: {migration-threshold: INFINITY}
      parameters:
        bindir: ${bindir}
        pgdata: ${pgdata}
        datadir: ${datadir}
        rejoin_source: ${rejoin-source}
        # A new database is `synchronous`: a failover loses no commit, and the primary continues alone while no standby is
        # available. With `strict`, commits then wait. With `asynchronous`, a failover can lose commits.
        %if replication
        replication: ${replication}
        %end
        %unless replication
        # replication: synchronous
        %end
        # An asynchronous standby is not promoted if it had not received this many bytes of the primary's WAL.
        maxlag: 16777216
      operations:
        # A primary that has crashed is recovered and promoted again.
        - {operation: monitor, interval: 3s, role: Promoted, on-fail: demote, timeout: 60s}
        - {operation: monitor, interval: 4s, role: Unpromoted, timeout: 60s}
        - {operation: monitor, interval: 0, timeout: 60s}
        - {operation: promote, timeout: 60s}
        - {operation: notify, timeout: 60s}
        - {operation: reload, timeout: 60s}
        - {operation: stop, timeout: 60s}
        # These two include a crash recovery, which may take long. They do not hang for 24 h, because the agent fails them
        # after at most 150 s without progress.
        - {operation: start, timeout: 24h}
        - {operation: demote, timeout: 24h}
      # `drover status` reports a failed check. Nothing restarts or moves.
      checks:
        ${db}-streaming:
          command: /usr/lib/ocf/lib/drover/pgsql-check streaming --datadir ${datadir}
          interval: 5s
          on-fail: report
        ${db}-lag:
          command: /usr/lib/ocf/lib/drover/pgsql-check lag --datadir ${datadir}
          interval: 5s
          attribute: ${db}-lag
          on-fail: report
        ${db}-waiting-commits:
          command: /usr/lib/ocf/lib/drover/pgsql-check waiting-commits --datadir ${datadir}
          interval: 5s
          expect: "0"
          failures: 2
          on-fail: report

  %include address.yaml
    options:
      resource-stickiness: 10
      migration-threshold: 5
      failure-timeout: 1h
      %include endpoint.yaml
    operations:
      - {operation: monitor, interval: 10s, timeout: 60s}
      - {operation: monitor, interval: 0, timeout: 60s}
      - {operation: start, timeout: 60s}
      - {operation: stop, timeout: 60s}
  %include devices.yaml
%include levels.yaml

constraints:
  - {colocate: ${address}, with: ${db}-clone, with-role: Promoted, score: INFINITY}
  - {order: [promote ${db}-clone, start ${address}], symmetrical: false}
  # The address stays until the demotion has completed, so that the standby receives the last WAL records.
  - {order: [demote ${db}-clone, stop ${address}], symmetrical: false}
  # The agent sets this attribute while it repairs the data, or the server is still starting.
  - {id: ${db}-rejoining, locate: ${db}-clone, role: Promoted, where: {attribute: ${db}-rejoin, defined: true}, score: -INFINITY}
  # A promotion first replays all WAL. It waits until at most 256 MB are left, so that it does not time out.
  - {id: ${db}-replaying, locate: ${db}-clone, role: Promoted, where: {attribute: ${db}-lag, more-than: 268435456}, score: -INFINITY}
