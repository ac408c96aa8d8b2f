# Alerts for a Drover cluster. docs/monitoring.md shows how to use them. Each cluster has a job of its own, and each daemon is a
# target of that job. Targets with the label `exporter: node` are no daemons.
# `critical` means that something does not work now.
groups:
  - name: drover
    rules:
      - alert: DroverDaemonMissing
        expr: up{job=~"drover.*", exporter!="node"} == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: The daemon at {{ $labels.instance }} does not answer
          description: "Its machine is off, or the daemon has exited. On that machine: `systemctl status drover`"

      - alert: DroverDaemonHangs
        expr: drover_event_loop_responds == 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: The daemon at {{ $labels.instance }} is not processing events
          description: "Its log says why: `journalctl -u drover -n 50`"

      - alert: DroverNoQuorum
        expr: max by (job) (ha_cluster_corosync_quorate) == 0 or max by (job) (drover_leader_known) == 0
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: The cluster {{ $labels.job }} has no quorum or no leader
          description: "No service is started, moved or recovered. `drover status` says what is missing."

      - alert: DroverNodeLost
        expr: max by (job, node) (ha_cluster_pacemaker_nodes{status="online"}) == 0
        for: 1m
        labels: {severity: warning}
        annotations:
          summary: The node {{ $labels.node }} is not in the cluster
          description: "It was shut down, lost or fenced: `drover events`"

      - alert: DroverResourceDown
        expr: >-
          max by (job, subject) (drover_problems{kind="resource", severity="error"}) > 0
          unless on (job, subject) label_replace(drover_resource_unhealthy > 0, "subject", "$1", "resource", "(.*)")
        for: 30s
        labels: {severity: critical}
        annotations:
          summary: The resource {{ $labels.subject }} should be running, but is not
          description: "`drover status` says why, and what to do."

      - alert: DroverResourceUnhealthy
        expr: max by (job, resource) (drover_resource_unhealthy) > 0
        labels: {severity: critical}
        annotations:
          summary: The health checks of {{ $labels.resource }} have failed, and have not passed since
          description: "`drover status` says where, and `drover events` why."

      - alert: DroverResourceFailed
        expr: max by (job, node, resource) (ha_cluster_pacemaker_fail_count) > 0
        labels: {severity: warning}
        annotations:
          summary: The resource {{ $labels.resource }} has failed on {{ $labels.node }}
          description: "After you have fixed the cause: `drover resource cleanup {{ $labels.resource }}`"

      - alert: DroverSingleCopy
        expr: max by (job, resource) (drover_single_copy) > 0
        labels: {severity: warning}
        annotations:
          summary: The service {{ $labels.resource }} has only one copy of its latest data
          description: "No other node is eligible for promotion, so it cannot fail over. `drover status` says which node must catch up."

      - alert: DroverCannotFailOver
        expr: min by (job, resource) (drover_failover_ready) == 0 unless on (job, resource) drover_single_copy > 0
        labels: {severity: warning}
        annotations:
          summary: The service {{ $labels.resource }} cannot fail over
          description: "The next fault could leave it down. `drover status` says why, and what to do."

      - alert: DroverReadinessUnknown
        expr: max by (job) (drover_readiness_current) == 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: The cluster {{ $labels.job }} does not know whether its services can fail over
          description: "It keeps changing, or the simulation does not complete: `drover status`"

      - alert: DroverFencingFailed
        expr: max by (job) (increase(drover_fencings_total{result="failed"}[10m])) > 0
        labels: {severity: critical}
        annotations:
          summary: A node of {{ $labels.job }} could not be fenced
          description: "Until it is fenced, its services start nowhere else. `drover status` names the node and the reason."

      - alert: DroverDiskFull
        expr: drover_data_free_bytes < 500e6
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has only {{ $value | humanize1024 }}B left for its data"
          description: The daemon exits when the disk is full.
