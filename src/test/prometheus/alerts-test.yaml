# Tests of the alerts: `promtool test rules src/test/prometheus/alerts-test.yaml`
rule_files: [../../../packaging/prometheus-alerts.yaml]
evaluation_interval: 15s
tests:
  - name: a healthy cluster raises no alert
    interval: 15s
    input_series:
      - {series: 'up{job="drover", instance="a"}', values: 1x20}
      - {series: 'up{job="drover", instance="a:9100", exporter="node"}', values: 0x20}
      - {series: 'drover_event_loop_responds{job="drover", instance="a"}', values: 1x20}
      - {series: 'drover_leader_known{job="drover", instance="a"}', values: 1x20}
      - {series: 'ha_cluster_corosync_quorate{job="drover", instance="a"}', values: 1x20}
      - {series: 'ha_cluster_pacemaker_nodes{job="drover", instance="a", node="b", status="online"}', values: 1x20}
      - {series: 'ha_cluster_pacemaker_fail_count{job="drover", instance="a", node="b", resource="web"}', values: 0x20}
      - {series: 'drover_fencings_total{job="drover", instance="a", result="failed"}', values: 3x20}
      - {series: 'drover_data_free_bytes{job="drover", instance="a"}', values: 9000000000x20}
      - {series: 'drover_failover_ready{job="drover", instance="a", resource="web"}', values: 1x80}
      - {series: 'drover_readiness_current{job="drover", instance="a"}', values: 1x40 0x4 1x36}
    alert_rule_test:
      - {eval_time: 4m, alertname: DroverCannotFailOver, exp_alerts: []}
      - {eval_time: 11m, alertname: DroverReadinessUnknown, exp_alerts: []}
      - {eval_time: 4m, alertname: DroverDaemonMissing, exp_alerts: []}
      - {eval_time: 4m, alertname: DroverDaemonHangs, exp_alerts: []}
      - {eval_time: 4m, alertname: DroverNoQuorum, exp_alerts: []}
      - {eval_time: 4m, alertname: DroverNodeLost, exp_alerts: []}
      - {eval_time: 4m, alertname: DroverResourceDown, exp_alerts: []}
      - {eval_time: 4m, alertname: DroverResourceFailed, exp_alerts: []}
      - {eval_time: 4m, alertname: DroverFencingFailed, exp_alerts: []}
      - {eval_time: 4m, alertname: DroverDiskFull, exp_alerts: []}

  - name: a member that is cut off does not hide what the others see
    interval: 15s
    input_series:
      - {series: 'ha_cluster_corosync_quorate{job="drover", instance="a"}', values: 1x20}
      - {series: 'ha_cluster_corosync_quorate{job="drover", instance="b"}', values: 0x20}
      - {series: 'ha_cluster_pacemaker_nodes{job="drover", instance="a", node="a", status="online"}', values: 1x20}
      - {series: 'ha_cluster_pacemaker_nodes{job="drover", instance="b", node="a", status="online"}', values: 0x20}
    alert_rule_test:
      - {eval_time: 4m, alertname: DroverNoQuorum, exp_alerts: []}
      - {eval_time: 4m, alertname: DroverNodeLost, exp_alerts: []}

  - name: a service that fails its checks raises one critical alert at once, until they pass
    interval: 15s
    input_series:
      - {series: 'drover_resource_unhealthy{job="drover", instance="a", resource="web"}', values: 0 1x7 0x10}
      - {series: 'drover_problems{job="drover", instance="a", kind="resource", severity="error", subject="web"}', values: _ 1x7 stale}
    alert_rule_test:
      - {eval_time: 0s, alertname: DroverResourceUnhealthy, exp_alerts: []}
      - eval_time: 15s
        alertname: DroverResourceUnhealthy
        exp_alerts:
          - exp_labels: {job: drover, resource: web, severity: critical}
            exp_annotations:
              summary: The health checks of web have failed, and have not passed since
              description: "`drover status` says where, and `drover events` why."
      - {eval_time: 2m, alertname: DroverResourceDown, exp_alerts: []}
      - {eval_time: 3m, alertname: DroverResourceUnhealthy, exp_alerts: []}

  - name: each trouble raises its alert
    interval: 15s
    input_series:
      - {series: 'up{job="drover", instance="b"}', values: 0x20}
      - {series: 'drover_event_loop_responds{job="drover", instance="a"}', values: 0x20}
      - {series: 'ha_cluster_corosync_quorate{job="drover", instance="a"}', values: 0x20}
      - {series: 'ha_cluster_pacemaker_nodes{job="drover", instance="a", node="b", status="online"}', values: 0x20}
      - {series: 'drover_problems{job="drover", instance="a", kind="resource", severity="error", subject="web"}', values: 1x20}
      - {series: 'ha_cluster_pacemaker_fail_count{job="drover", instance="a", node="b", resource="web"}', values: 1000000x20}
      - {series: 'drover_fencings_total{job="drover", instance="a", result="failed"}', values: 0x8 1x12}
      - {series: 'drover_data_free_bytes{job="drover", instance="a"}', values: 1048576x40}
    alert_rule_test:
      - eval_time: 4m
        alertname: DroverDaemonMissing
        exp_alerts:
          - exp_labels: {job: drover, instance: b, severity: critical}
            exp_annotations:
              summary: The daemon at b does not answer
              description: "Its machine is off, or the daemon has exited. On that machine: `systemctl status drover`"
      - eval_time: 4m
        alertname: DroverDaemonHangs
        exp_alerts:
          - exp_labels: {job: drover, instance: a, severity: critical}
            exp_annotations:
              summary: The daemon at a is not processing events
              description: "Its log says why: `journalctl -u drover -n 50`"
      - eval_time: 4m
        alertname: DroverNoQuorum
        exp_alerts:
          - exp_labels: {job: drover, severity: critical}
            exp_annotations:
              summary: The cluster drover has no quorum or no leader
              description: "No service is started, moved or recovered. `drover status` says what is missing."
      - eval_time: 4m
        alertname: DroverNodeLost
        exp_alerts:
          - exp_labels: {job: drover, node: b, severity: warning}
            exp_annotations:
              summary: The node b is not in the cluster
              description: "It was shut down, lost or fenced: `drover events`"
      - eval_time: 4m
        alertname: DroverResourceDown
        exp_alerts:
          - exp_labels: {job: drover, subject: web, severity: critical}
            exp_annotations:
              summary: The resource web should be running, but is not
              description: "`drover status` says why, and what to do."
      - eval_time: 4m
        alertname: DroverResourceFailed
        exp_alerts:
          - exp_labels: {job: drover, node: b, resource: web, severity: warning}
            exp_annotations:
              summary: The resource web has failed on b
              description: "After you have fixed the cause: `drover resource cleanup web`"
      - eval_time: 4m
        alertname: DroverFencingFailed
        exp_alerts:
          - exp_labels: {job: drover, severity: critical}
            exp_annotations:
              summary: A node of drover could not be fenced
              description: "Until it is fenced, its services start nowhere else. `drover status` names the node and the reason."
      - eval_time: 6m
        alertname: DroverDiskFull
        exp_alerts:
          - exp_labels: {job: drover, instance: a, severity: warning}
            exp_annotations:
              summary: a has only 1MiB left for its data
              description: The daemon exits when the disk is full.

  - name: a single copy raises one alert, although the service cannot fail over either
    interval: 15s
    input_series:
      - {series: 'drover_single_copy{job="drover", instance="a", resource="db"}', values: 0x3 1x8}
      - {series: 'drover_single_copy{job="drover", instance="b", resource="db"}', values: 0x3 1x8}
      - {series: 'drover_failover_ready{job="drover", instance="a", resource="db"}', values: 1x3 0x8}
    alert_rule_test:
      - {eval_time: 30s, alertname: DroverSingleCopy, exp_alerts: []}
      - {eval_time: 2m, alertname: DroverCannotFailOver, exp_alerts: []}
      - eval_time: 2m
        alertname: DroverSingleCopy
        exp_alerts:
          - exp_labels: {job: drover, resource: db, severity: warning}
            exp_annotations:
              summary: The service db has only one copy of its latest data
              description: "No other node is eligible for promotion, so it cannot fail over. `drover status` says which node must catch up."

  - name: a service that cannot fail over raises an alert at once
    interval: 15s
    input_series:
      - {series: 'drover_failover_ready{job="drover", instance="a", resource="web"}', values: 1x3 0x80}
      - {series: 'drover_single_copy{job="drover", instance="a", resource="web"}', values: 0x80}
      - {series: 'drover_readiness_current{job="drover", instance="a"}', values: 0x80}
    alert_rule_test:
      - eval_time: 1m
        alertname: DroverCannotFailOver
        exp_alerts:
          - exp_labels: {job: drover, resource: web, severity: warning}
            exp_annotations:
              summary: The service web cannot fail over
              description: "The next fault could leave it down. `drover status` says why, and what to do."
      - eval_time: 16m
        alertname: DroverReadinessUnknown
        exp_alerts:
          - exp_labels: {job: drover, severity: warning}
            exp_annotations:
              summary: The cluster drover does not know whether its services can fail over
              description: "It keeps changing, or the simulation does not complete: `drover status`"
