# Scenarios, each with the first sentence of `drover why` at its end.
scenario: ping-is-lost-on-all-nodes
# why web: web does not run: the constraint `needs-gateway` bans it from n1 and n2 (pingd=0, less than 1).
cluster:
  nodes: [n1, n2]
  resources:
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: pdu, agent: "stonith:fence_xvm"}
  constraints:
    - {id: needs-gateway, locate: web, where: {attribute: pingd, less-than: 1}, score: -INFINITY}
steps:
  - when: []
  - when: [reports: {node: n1, name: pingd, value: 0}, reports: {node: n2, name: pingd, value: 0}]
---
scenario: no-failback-to-preferred-node
# why web: web runs on n2: it moved there at 2026-01-01 00:00:06Z, after n1 was fenced at 2026-01-01 00:00:05Z, because it did not answer; it stays because of its `resource-stickiness`.
# why n1: n1 runs pdu; n1 was fenced at 2026-01-01 00:00:05Z, because it did not answer, and has returned.
cluster:
  defaults: {resource: {resource-stickiness: 0}}
  nodes: [n1, n2]
  resources:
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}, options: {resource-stickiness: 100}}
    - {primitive: pdu, agent: "stonith:fence_xvm"}
  constraints:
    - {id: home, locate: web, on: n1, score: 50}
steps:
  - when: []
  - when: [loses-power: n1]
  - when: [comes-up: n1]
---
scenario: group-stickiness-adds-up
# why site: site runs on n1: its score there is the highest, because of its `resource-stickiness`, despite the constraint `prefer-n2`.
cluster:
  nodes: [n1, n2]
  resources:
    - {group: site, options: {resource-stickiness: 100}, members: [{primitive: ip, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}, {primitive: fs, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}, {primitive: app, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}]}
    - {primitive: pdu, agent: "stonith:fence_xvm"}
steps:
  - when: []
  - when: [add-constraint: {id: prefer-n2, locate: site, on: n2, score: 200}]
---
scenario: forgotten-ban-prevents-failover
# why web: web does not run: n1 was fenced at 2026-01-01 00:00:05Z, because it did not answer, and it is banned from n2 by a command.
cluster:
  nodes: [n1, n2]
  resources:
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: pdu, agent: "stonith:fence_xvm"}
  constraints:
    - {id: cli-ban-web-on-n2, locate: web, on: n2, score: -INFINITY}
steps:
  - when: []
  - when: [loses-power: n1]
---
scenario: last-member-moves-the-group
# why site: site runs on n2: app, which must be on the same node, cannot run on n1: its monitor on n1 failed (not running; migration-threshold=1).
cluster:
  nodes: [n1, n2]
  resources:
    - {group: site, members: [{primitive: ip, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}, {primitive: app, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}, options: {migration-threshold: 1}}]}
    - {primitive: pdu, agent: "stonith:fence_xvm"}
steps:
  - when: []
  - when: [dies: app]
  - when: [time-passes: 15s]
---
scenario: threshold-with-three-nodes
# why web: web runs on n2: its monitor on n1 failed (not running; migration-threshold=1), and among the other nodes its score there is the highest, because of its `resource-stickiness`.
cluster:
  nodes: [n1, n2, n3]
  resources:
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}, options: {migration-threshold: 1, resource-stickiness: 100}}
    - {primitive: pdu, agent: "stonith:fence_xvm"}
steps:
  - when: []
  - when: [fails: {resource: web, operation: monitor, on: n1, code: 7}]
---
scenario: stop-fails-without-fencing
# why web: web has failed on n1: its stop on n1 failed (error occurred), and it is blocked, because fencing is disabled (fencing-enabled=false).
cluster:
  options: {fencing-enabled: false}
  nodes: [n1, n2]
  resources:
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
steps:
  - when: []
  - when: [fails: {resource: web, operation: stop, on: n1, times: always}, standby: n1]
---
scenario: disk-is-full
# why web: web runs on n2: n1 is unhealthy (#health-disk=red).
cluster:
  options: {node-health-strategy: migrate-on-red}
  nodes: [n1, n2]
  resources:
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: pdu, agent: "stonith:fence_xvm"}
steps:
  - when: []
  - when: [reports: {node: n1, name: "#health-disk", value: red}]
---
scenario: node-is-lost-in-maintenance-mode
# why web: web is in an unknown state: it may still run on n1, which is lost and is not fenced: the cluster is in maintenance (maintenance-mode=true).
# why n1: n1 has to be fenced, because it does not answer, but is not fenced: the cluster is in maintenance (maintenance-mode=true).
cluster:
  nodes: [n1, n2]
  resources:
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: pdu, agent: "stonith:fence_xvm"}
steps:
  - when: []
  - when: [enters-maintenance: cluster]
  - when: [loses-power: n1]
---
scenario: failure-puts-node-into-standby
# why n1: n1 is in standby, because the monitor of web failed there (error occurred; on-fail=standby).
# why web: web runs on n2: n1 is in standby, because the monitor of web failed there (error occurred; on-fail=standby).
cluster:
  nodes: [n1, n2]
  resources:
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: {interval: 10s, on-fail: standby}}}
    - {primitive: pdu, agent: "stonith:fence_xvm"}
steps:
  - when: []
  - when: [fails: {resource: web, operation: monitor, on: n1, code: 1}]
---
scenario: clone-fails-on-one-node
# why locks: locks runs on n1 and n3, but not on n2: its start on n2 failed (not installed).
cluster:
  nodes: [n1, n2, n3]
  resources:
    - {clone: locks, of: {primitive: dlm, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}}
    - {primitive: pdu, agent: "stonith:fence_xvm"}
steps:
  - when: []
  - when: [fails: {resource: dlm, operation: start, on: n2, code: 5, times: always}, fails: {resource: dlm, operation: monitor, on: n2, code: 7}]
---
scenario: mount-of-group-is-disabled
# why app: app does not run: nfs, which must start first, does not run: it is disabled (target-role=Stopped).
cluster:
  nodes: [n1, n2]
  resources:
    - {group: site, members: [{primitive: ip, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}, {primitive: app, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}]}
    - {primitive: nfs, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}, options: {target-role: Stopped}}
    - {primitive: pdu, agent: "stonith:fence_xvm"}
  constraints:
    - {order: [nfs, ip]}
steps:
  - when: []
---
scenario: too-few-instances
# why proxy: proxy does not run: galera must start first with at least 3 instances, but has 2 (clone-min=3).
cluster:
  nodes: [n1, n2, n3]
  resources:
    - {clone: galera, options: {clone-min: 3}, of: {primitive: sql, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}}
    - {primitive: proxy, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: pdu, agent: "stonith:fence_xvm"}
  constraints:
    - {order: [galera, proxy]}
steps:
  - when: []
  - when: [standby: n3]
---
scenario: promotion-fails
# why db: pg does not run: n1 is in standby, and its promote on n2 failed (error occurred; migration-threshold=1).
cluster:
  nodes: {n1: {attributes: {master-pg: 20}}, n2: {attributes: {master-pg: 10}}}
  resources:
    - {clone: db, options: {promotable: true}, of: {primitive: pg, agent: "ocf:pacemaker:Stateful", operations: [{operation: monitor, interval: 9s, role: Promoted}]}}
    - {primitive: pdu, agent: "stonith:fence_xvm"}
steps:
  - when: []
  - when: [fails: {resource: pg, operation: promote, on: n2, code: 1, times: always}, resource-options: {resource: db, values: {migration-threshold: 1}}, standby: n1]
---
scenario: fencing-device-was-disabled
# why web: web may still run: no fencing device can fence n1 (pdu is disabled by target-role=Stopped), which has to be fenced first.
cluster:
  options: {fencing-max-attempts: 2}
  nodes: [n1, n2]
  resources:
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: pdu, agent: "stonith:fence_xvm", options: {target-role: Stopped}}
steps:
  - when: []
  - when: [loses-power: n1]
---
scenario: promoted-by-agent-score
# why db: db is promoted on n1: its promotion score there is the highest, because of the agent's `master-pg`.
# why vip: vip runs on n1: it scores highest there together with the promoted instance of db, because of the agent's `master-pg`.
# why pg:1: pg:1 runs unpromoted on n2: the promoted role goes to n1 (promoted-max=1).
cluster:
  nodes: {n1: {attributes: {master-pg: 20}}, n2: {attributes: {master-pg: 10}}}
  resources:
    - {clone: db, options: {promotable: true}, of: {primitive: pg, agent: "ocf:pacemaker:Stateful", operations: [{operation: monitor, interval: 9s, role: Promoted}]}}
    - {primitive: vip, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: pdu, agent: "stonith:fence_xvm"}
  constraints:
    - {colocate: vip, with: db, with-role: Promoted, score: INFINITY}
    - {order: [promote db, start vip]}
steps:
  - when: []
---
scenario: promoted-by-constraint
# why db: db is promoted on n2: its promotion score there is the highest, because of the constraint `main-site`, despite the agent's `master-pg`.
cluster:
  nodes: {n1: {attributes: {master-pg: 20}}, n2: {attributes: {master-pg: 10}}}
  resources:
    - {clone: db, options: {promotable: true}, of: {primitive: pg, agent: "ocf:pacemaker:Stateful", operations: [{operation: monitor, interval: 9s, role: Promoted}]}}
    - {primitive: pdu, agent: "stonith:fence_xvm"}
  constraints:
    - {id: main-site, locate: db, role: Promoted, on: n2, score: 50}
steps:
  - when: []
---
scenario: promoted-by-stickiness-of-dependent
# why db: db is promoted on n1: its promotion score there is the highest, because of the `resource-stickiness` of vip, despite the agent's `master-pg`.
cluster:
  nodes: {n1: {attributes: {master-pg: 20}}, n2: {attributes: {master-pg: 10}}}
  resources:
    - {clone: db, options: {promotable: true}, of: {primitive: pg, agent: "ocf:pacemaker:Stateful", operations: [{operation: monitor, interval: 9s, role: Promoted}]}}
    - {primitive: vip, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}, options: {resource-stickiness: 100}}
    - {primitive: pdu, agent: "stonith:fence_xvm"}
  constraints:
    - {colocate: vip, with: db, with-role: Promoted, score: INFINITY}
    - {order: [promote db, start vip]}
steps:
  - when: []
  - when: [node-attributes: {node: n2, values: {master-pg: 30}}]
---
scenario: promoted-by-colocation
# why db: db is promoted on n2: its promotion score there is the highest, because of the colocation `near-app` with app, despite the agent's `master-pg`.
cluster:
  nodes: {n1: {attributes: {master-pg: 20}}, n2: {attributes: {master-pg: 10}}}
  resources:
    - {clone: db, options: {promotable: true}, of: {primitive: pg, agent: "ocf:pacemaker:Stateful", operations: [{operation: monitor, interval: 9s, role: Promoted}]}}
    - {primitive: app, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: pdu, agent: "stonith:fence_xvm"}
  constraints:
    - {id: near-app, colocate: db, role: Promoted, with: app, score: 50}
    - {locate: app, on: n2, score: 500}
steps:
  - when: []
---
scenario: promoted-role-stays-after-standby
# why db: db is promoted on n2: it moved there at 2026-01-01 00:00:07Z, after n1 was put into standby.
cluster:
  nodes: {n1: {attributes: {master-pg: 10}}, n2: {attributes: {master-pg: 10}}}
  resources:
    - {clone: db, options: {promotable: true}, of: {primitive: pg, agent: "ocf:pacemaker:Stateful", operations: [{operation: monitor, interval: 9s, role: Promoted}]}}
    - {primitive: pdu, agent: "stonith:fence_xvm"}
steps:
  - when: []
  - when: [standby: n1]
  - when: [unstandby: n1]
---
scenario: no-promotion-score
# why db: db is not promoted: no node has a promotion score, because its agent has not set `master-pg` on n1 and n2.
# why vip: vip does not run: it needs db, which is not promoted: no node has a promotion score, because its agent has not set `master-pg` on n1 and n2.
cluster:
  nodes: [n1, n2]
  resources:
    - {clone: db, options: {promotable: true}, of: {primitive: pg, agent: "ocf:pacemaker:Stateful", operations: [{operation: monitor, interval: 9s, role: Promoted}]}}
    - {primitive: vip, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: pdu, agent: "stonith:fence_xvm"}
  constraints:
    - {colocate: vip, with: db, with-role: Promoted, score: INFINITY}
    - {order: [promote db, start vip]}
steps:
  - when: []
---
scenario: negative-promotion-score
# why db: db is not promoted: its agent has set a negative promotion score on n1 (master-pg=-INFINITY), and its agent has set no promotion score on n2 (`master-pg`).
cluster:
  nodes: {n1: {attributes: {master-pg: -INFINITY}}, n2: }
  resources:
    - {clone: db, options: {promotable: true}, of: {primitive: pg, agent: "ocf:pacemaker:Stateful", operations: [{operation: monitor, interval: 9s, role: Promoted}]}}
    - {primitive: pdu, agent: "stonith:fence_xvm"}
steps:
  - when: []
---
scenario: replica-is-too-far-behind
# why db: db is not promoted: the constraint `stale` bans its promotion on n2 (lag=90, more than 5), and n1 was fenced at 2026-01-01 00:00:07Z, because it did not answer.
# why vip: vip does not run: db is not promoted: the constraint `stale` bans its promotion on n2 (lag=90, more than 5), and n1 was fenced at 2026-01-01 00:00:07Z.
cluster:
  nodes: {n1: {attributes: {master-pg: 20}}, n2: {attributes: {master-pg: 10}}}
  resources:
    - {clone: db, options: {promotable: true}, of: {primitive: pg, agent: "ocf:pacemaker:Stateful", operations: [{operation: monitor, interval: 9s, role: Promoted}]}}
    - {primitive: vip, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: pdu, agent: "stonith:fence_xvm"}
  constraints:
    - {colocate: vip, with: db, with-role: Promoted, score: INFINITY}
    - {order: [promote db, start vip]}
    - {id: stale, locate: db, role: Promoted, where: {attribute: lag, more-than: 5}, score: -INFINITY}
steps:
  - when: []
  - when: [reports: {node: n2, name: lag, value: 90}]
  - when: [loses-power: n1]
---
scenario: promotion-is-disabled
# why db: db is not promoted: its promotion is disabled (target-role=Unpromoted).
cluster:
  nodes: {n1: {attributes: {master-pg: 20}}, n2: {attributes: {master-pg: 10}}}
  resources:
    - {clone: db, options: {promotable: true, target-role: Unpromoted}, of: {primitive: pg, agent: "ocf:pacemaker:Stateful", operations: [{operation: monitor, interval: 9s, role: Promoted}]}}
    - {primitive: pdu, agent: "stonith:fence_xvm"}
steps:
  - when: []
---
scenario: promoted-max-is-zero
# why db: db is not promoted: no instance may be promoted (promoted-max=0).
cluster:
  nodes: {n1: {attributes: {master-pg: 20}}, n2: {attributes: {master-pg: 10}}}
  resources:
    - {clone: db, options: {promotable: true, promoted-max: 0}, of: {primitive: pg, agent: "ocf:pacemaker:Stateful", operations: [{operation: monitor, interval: 9s, role: Promoted}]}}
    - {primitive: pdu, agent: "stonith:fence_xvm"}
steps:
  - when: []
---
scenario: promotion-lacks-ticket
# why db: db is not promoted: the ticket `site-a` is not granted.
cluster:
  nodes: {n1: {attributes: {master-pg: 20}}, n2: {attributes: {master-pg: 10}}}
  resources:
    - {clone: db, options: {promotable: true}, of: {primitive: pg, agent: "ocf:pacemaker:Stateful", operations: [{operation: monitor, interval: 9s, role: Promoted}]}}
    - {primitive: pdu, agent: "stonith:fence_xvm"}
  constraints:
    - {ticket: site-a, resource: db, role: Promoted, loss-policy: demote}
steps:
  - when: []
---
scenario: promotion-lacks-quorum
# why db: db is not promoted: the cluster has no quorum (no-quorum-policy=demote).
cluster:
  options: {no-quorum-policy: demote}
  nodes: {n1: {attributes: {master-pg: 20}}, n2: {attributes: {master-pg: 10}}}
  resources:
    - {clone: db, options: {promotable: true}, of: {primitive: pg, agent: "ocf:pacemaker:Stateful", operations: [{operation: monitor, interval: 9s, role: Promoted}]}}
    - {primitive: pdu, agent: "stonith:fence_xvm"}
steps:
  - when: []
  - when: [quorum: lost]
---
scenario: promotion-waits-for-order
# why db: db is not promoted: san, which must start first, does not run: it is disabled (target-role=Stopped).
cluster:
  nodes: {n1: {attributes: {master-pg: 20}}, n2: {attributes: {master-pg: 10}}}
  resources:
    - {clone: db, options: {promotable: true}, of: {primitive: pg, agent: "ocf:pacemaker:Stateful", operations: [{operation: monitor, interval: 9s, role: Promoted}]}}
    - {primitive: san, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}, options: {target-role: Stopped}}
    - {primitive: pdu, agent: "stonith:fence_xvm"}
  constraints:
    - {order: [start san, promote db]}
steps:
  - when: []
---
scenario: promotion-follows-other-clone
# why db: db is not promoted: it needs disk, which is not promoted: no node has a promotion score, because its agent has not set `master-drbd` on n1 and n2.
cluster:
  nodes: {n1: {attributes: {master-pg: 20}}, n2: {attributes: {master-pg: 10}}}
  resources:
    - {clone: db, options: {promotable: true}, of: {primitive: pg, agent: "ocf:pacemaker:Stateful", operations: [{operation: monitor, interval: 9s, role: Promoted}]}}
    - {clone: disk, options: {promotable: true}, of: {primitive: drbd, agent: "ocf:pacemaker:Stateful", operations: [{operation: monitor, interval: 9s, role: Promoted}]}}
    - {primitive: pdu, agent: "stonith:fence_xvm"}
  constraints:
    - {colocate: db, role: Promoted, with: disk, with-role: Promoted, score: INFINITY}
steps:
  - when: []
---
scenario: promotion-waits-for-fencing
# why db: db may still be promoted: n1 has to be fenced first, because it does not answer, but 2 attempts with pdu have failed.
# why vip: vip may still run: n1 has to be fenced first, because it does not answer, but 2 attempts with pdu have failed.
cluster:
  options: {fencing-max-attempts: 2}
  nodes: {n1: {attributes: {master-pg: 20}}, n2: {attributes: {master-pg: 10}}}
  resources:
    - {clone: db, options: {promotable: true}, of: {primitive: pg, agent: "ocf:pacemaker:Stateful", operations: [{operation: monitor, interval: 9s, role: Promoted}]}}
    - {primitive: vip, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: pdu, agent: "stonith:fence_xvm"}
  constraints:
    - {colocate: vip, with: db, with-role: Promoted, score: INFINITY}
    - {order: [promote db, start vip]}
steps:
  - when: []
  - when: [fence-device-fails: pdu, loses-power: n1]
---
scenario: third-node-has-history-of-clone
# why db: db is promoted on n1: its promotion score there is the highest, because of the agent's `master-pg`.
cluster:
  nodes: {n1: {attributes: {master-pg: 20}}, n2: {attributes: {master-pg: 10}}, n3: }
  resources:
    - {clone: db, options: {promotable: true, clone-max: 2}, of: {primitive: pg, agent: "ocf:pacemaker:Stateful", operations: [{operation: monitor, interval: 9s, role: Promoted}]}}
    - {primitive: pdu, agent: "stonith:fence_xvm"}
  constraints:
    - {id: only-votes, locate: db, on: n3, score: -INFINITY}
steps:
  - when: []
  - when: [fails: {resource: pg, operation: probe, on: n3, code: 2, times: always}, cleaned-up: everything]
---
scenario: slow-stop-fences-node
# why web: web runs on n2: n1 was fenced at 2026-01-01 00:00:25Z, because web failed there (stop of web: timed out).
# why n1: n1 was fenced at 2026-01-01 00:00:25Z, because web failed there (stop of web: timed out).
cluster:
  nodes: [n1, n2]
  resources:
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: pdu, agent: "stonith:fence_xvm"}
steps:
  - when: []
  - when: [hangs: {resource: web, operation: stop, on: n1}, fails: {resource: web, operation: monitor, on: n1}]
---
scenario: move-waits-for-fencing
# why web: web waits for the fencing of n1 before it moves to n2: n1 has to be fenced after a failed stop, but 2 attempts with pdu have failed.
# why n1: n1 has to be fenced, because the stop of web failed there (error occurred), but 2 attempts with pdu have failed.
cluster:
  options: {fencing-max-attempts: 2}
  nodes: [n1, n2]
  resources:
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: pdu, agent: "stonith:fence_xvm"}
steps:
  - when: []
  - when: [fence-device-fails: pdu, fails: {resource: web, operation: stop, on: n1, times: always}, fails: {resource: web, operation: monitor, on: n1}]
---
scenario: device-lists-other-names
# why web: web may still run: no fencing device can fence n1 (`pcmk_host_list` of pdu lists only host1 and host2), which has to be fenced first.
cluster:
  options: {fencing-max-attempts: 2}
  nodes: [n1, n2]
  resources:
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: pdu, agent: "stonith:fence_xvm", parameters: {pcmk_host_list: "host1 host2"}}
steps:
  - when: []
  - when: [loses-power: n1]
---
scenario: fencing-is-disabled
# why web: web runs on n2: n1 was lost and not fenced, because fencing is disabled (fencing-enabled=false).
# why n1: n1 was lost and not fenced, because fencing is disabled (fencing-enabled=false).
cluster:
  options: {fencing-enabled: false}
  nodes: [n1, n2]
  resources:
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
steps:
  - when: []
  - when: [loses-power: n1]
---
scenario: fencing-lacks-quorum
# why web: web is in an unknown state: it may still run on n1, which is lost and is not fenced: the cluster has no quorum (no-quorum-policy=stop).
# why n1: n1 has to be fenced, because it does not answer, but is not fenced: the cluster has no quorum (no-quorum-policy=stop).
cluster:
  nodes: [n1, n2, n3]
  resources:
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: pdu, agent: "stonith:fence_xvm"}
steps:
  - when: []
  - when: [loses-power: n1, quorum: lost]
---
scenario: shut-down-after-earlier-fencing
# why n1: n1 is offline: it was shut down or fenced.
cluster:
  nodes: [n1, n2, n3]
  resources:
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: pdu, agent: "stonith:fence_xvm"}
steps:
  - when: []
  - when: [loses-power: n1]
  - when: [comes-up: n1]
  - when: [shuts-down: n1]
---
scenario: moved-by-command
# why web: web runs on n2: it moved there at 2026-01-01 00:00:05Z, after an operator moved it from n1; it stays because of an operator's move.
cluster:
  nodes: [n1, n2]
  resources:
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}, options: {resource-stickiness: 100}}
    - {primitive: pdu, agent: "stonith:fence_xvm"}
steps:
  - when: []
  - when: [add-constraint: {id: cli-prefer-web, locate: web, on: n2, score: INFINITY}]
---
scenario: equal-scores
# why web: web runs on n1: n2 has the same score of 0, and it runs on n1 already.
# why app: app runs on n2: n1 has the same score of 0, and fewer resources were placed on n2 (placement-strategy=default).
cluster:
  defaults: {resource: {resource-stickiness: 0}}
  nodes: [n1, n2]
  resources:
    - {primitive: web, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: app, agent: "ocf:pacemaker:Dummy", operations: {monitor: 10s}}
    - {primitive: pdu, agent: "stonith:fence_xvm"}
steps:
  - when: []
---
scenario: drbd-has-banned-promotion
# why db: db is not promoted: the constraint `drbd-fence-by-handler-r0` bans its promotion on n2 (set by DRBD's fence-peer handler, because the data there may be outdated), and n1 is in standby.
# why vip: vip runs on n2: n1 is in standby; it is beside an unpromoted instance of db, because the colocation `near` is optional (score 4000).
cluster:
  nodes: [n1, n2]
  resources:
    - {clone: db, options: {promotable: true}, of: {primitive: pg, agent: "ocf:pacemaker:Stateful"}}
    - {primitive: vip, agent: "ocf:pacemaker:Dummy"}
    - {primitive: pdu, agent: "stonith:fence_xvm"}
  constraints:
    - {id: near, colocate: vip, with: db, with-role: Promoted, score: 4000}
    - {id: drbd-fence-by-handler-r0, locate: db, role: Promoted, where: {attribute: "#uname", is-not: n1}, score: -INFINITY}
steps:
  - when: [reports: {node: n1, name: master-pg, value: 10}, reports: {node: n2, name: master-pg, value: 10}]
  - when: [standby: n1]
---
scenario: idle-node-is-fenced
# why web: web runs on n1: it has been there since 2026-01-01 00:00:03Z, and no other node is possible now: n2 was fenced at 2026-01-01 00:00:05Z, because it did not answer.
cluster:
  nodes: [n1, n2]
  resources:
    - {primitive: web, agent: "ocf:pacemaker:Dummy"}
    - {primitive: pdu, agent: "stonith:fence_xvm"}
steps:
  - when: []
  - when: [loses-power: n2]
---
scenario: operator-confirms-that-node-is-off
# why n1: n1 was confirmed to be off by an operator at 2026-01-01 00:01:28Z.
cluster:
  nodes: [n1, n2]
  resources:
    - {primitive: web, agent: "ocf:pacemaker:Dummy"}
    - {primitive: pdu, agent: "stonith:fence_xvm", parameters: {pcmk_host_list: n2}}
steps:
  - when: []
  - when: [loses-power: n1]
  - when: [confirmed-down: n1]
---
scenario: each-node-is-alone
# why n1: n1 runs nothing: vm2 does not run, because it may still run on n2, which is lost and is not fenced: the cluster has no quorum (no-quorum-policy=stop).
cluster:
  options: {fencing-watchdog-timeout: -1}
  nodes: {n1: {watchdog: 60s}, n2: {watchdog: 60s}, n3: {watchdog: 60s}}
  resources:
    - {primitive: vm1, agent: "systemd:vm1"}
    - {primitive: vm2, agent: "systemd:vm2"}
steps:
  - when: []
  - when: [{network: {splits: [[n1], [n2], [n3]]}}]
---
scenario: one-failed-start
# why db: db runs on n2: its start on n1 failed (error occurred; start-failure-is-fatal=true).
cluster:
  options: {fencing-enabled: false}
  defaults: {resource: {migration-threshold: 5000}}
  nodes: [n1, n2]
  resources: [{primitive: db, agent: "systemd:db"}]
steps:
  - when: [{fails: {resource: db, operation: start, on: n1, times: 1}}]
---
scenario: address-does-not-stop
# why export: export does not run: n1 is in standby, and addr, which must be on the same node, cannot move: its stop on n1 failed (error occurred).
cluster:
  options: {fencing-enabled: false}
  nodes: [n1, n2]
  resources:
    - group: share
      members:
        - {primitive: addr, agent: "ocf:pacemaker:Dummy"}
        - {primitive: export, agent: "systemd:export"}
steps:
  - when: []
  - when: [{fails: {resource: addr, operation: stop, times: always}}, {standby: n1}]
---
scenario: unfencing-fails
# why store: store does not run yet: n1 has to be unfenced first, which has failed.
# why n1: n1 is to run store, which has not started there yet: n1 has to be unfenced first, which has failed.
cluster:
  nodes: [n1, n2]
  resources:
    - {primitive: store, agent: "systemd:store"}
    - {primitive: san, agent: "stonith:fence_scsi", options: {provides: unfencing}, parameters: {pcmk_host_list: "n1 n2"}}
steps:
  - when: [{fence-device-fails: san}]
---
scenario: check-fails-on-all-nodes
# why app: app runs on n2: it keeps restarting, last at 2026-01-01 00:18:20Z, because its check `up` fails on n1 and n2.
cluster:
  nodes: [n1, n2]
  defaults: {resource: {resource-stickiness: 100, migration-threshold: 2}}
  resources:
    - {primitive: app, agent: "systemd:app", checks: {up: {tcp: "127.0.0.1:80"}}}
    - {primitive: pdu, agent: "stonith:fence_xvm"}
steps:
  - when: []
  - when: [{check: {name: up, fails: true}}, {time-passes: 20min}]
---
scenario: check-passes-again
# why app: app runs on n2: it moved there at 2026-01-01 00:01:48Z, after its check `up` failed on n1; it stays because of its `resource-stickiness`.
cluster:
  nodes: [n1, n2]
  defaults: {resource: {resource-stickiness: 100, migration-threshold: 2}}
  resources:
    - {primitive: app, agent: "systemd:app", checks: {up: {tcp: "127.0.0.1:80"}}}
    - {primitive: pdu, agent: "stonith:fence_xvm"}
steps:
  - when: []
  - when: [{check: {name: up, fails: true}}, {time-passes: 20min}]
  - when: [{check: {name: up}}, {time-passes: 2min}]
---
scenario: check-of-a-member-fails-on-all-nodes
# why site: site runs on n2: app keeps restarting, last at 2026-01-01 00:18:23Z, because its check `up` fails on n1 and n2.
# why ip: ip runs on n2: it moved there at 2026-01-01 00:01:50Z, after the check `up` of app failed on n1.
cluster:
  nodes: [n1, n2]
  defaults: {resource: {resource-stickiness: 100, migration-threshold: 2}}
  resources:
    - {group: site, members: [{primitive: ip, agent: "ocf:pacemaker:Dummy"}, {primitive: app, agent: "systemd:app", checks: {up: {tcp: "127.0.0.1:80"}}}]}
    - {primitive: pdu, agent: "stonith:fence_xvm"}
steps:
  - when: []
  - when: [{check: {name: up, fails: true}}, {time-passes: 20min}]
---
scenario: check-of-a-clone-fails-on-all-nodes
# why apps: apps runs on n1 and n2: app keeps restarting, last at 2026-01-01 00:16:57Z, because its check `up` fails on n1 and n2.
cluster:
  nodes: [n1, n2]
  defaults: {resource: {resource-stickiness: 100, migration-threshold: 2}}
  resources:
    - {clone: apps, of: {primitive: app, agent: "systemd:app", checks: {up: {tcp: "127.0.0.1:80"}}}}
    - {primitive: pdu, agent: "stonith:fence_xvm"}
steps:
  - when: []
  - when: [{check: {name: up, fails: true}}, {time-passes: 20min}]
---
scenario: check-of-one-instance-keeps-failing
# why apps: apps runs on n1 and n2: app keeps restarting, last at 2026-01-01 00:16:57Z, because a check fails on n1 (check `up` failed: no response).
cluster:
  nodes: [n1, n2]
  defaults: {resource: {resource-stickiness: 100}}
  resources:
    - {clone: apps, of: {primitive: app, agent: "systemd:app", checks: {up: {tcp: "127.0.0.1:80"}, admin: {tcp: "127.0.0.1:81"}}}}
    - {primitive: pdu, agent: "stonith:fence_xvm"}
steps:
  - when: []
  - when: [{check: {name: up, fails: true, on: n1}}, {time-passes: 20min}]
---
scenario: check-of-one-instance-has-failed-once
# why apps: apps runs on n1 and n2: app was restarted at 2026-01-01 00:00:25Z, after a check failed on n1 (check `up` failed: no response), and has not passed since.
cluster:
  nodes: [n1, n2]
  defaults: {resource: {resource-stickiness: 100}}
  resources:
    - {clone: apps, of: {primitive: app, agent: "systemd:app", checks: {up: {tcp: "127.0.0.1:80"}}}}
    - {primitive: pdu, agent: "stonith:fence_xvm"}
steps:
  - when: []
  - when: [{check: {name: up, fails: true, on: n1}}, {time-passes: 100s}]
---
scenario: check-of-one-instance-passes-again
# why apps: apps runs on n1 and n2: all its instances run (clone-max=2).
cluster:
  nodes: [n1, n2]
  defaults: {resource: {resource-stickiness: 100}}
  resources:
    - {clone: apps, of: {primitive: app, agent: "systemd:app", checks: {up: {tcp: "127.0.0.1:80"}}}}
    - {primitive: pdu, agent: "stonith:fence_xvm"}
steps:
  - when: []
  - when: [{check: {name: up, fails: true, on: n1}}, {time-passes: 20min}]
  - when: [{check: {name: up, on: n1}}, {time-passes: 2min}]
---
scenario: separation-cancels-a-preference
# why vm1: vm1 runs on n1: its score there is the highest, because of its separation from vm2 (colocation `apart`) and its `resource-stickiness`, despite the constraint `not-n1`.
cluster:
  nodes: [n1, n2, n3]
  defaults: {resource: {resource-stickiness: 1}}
  resources:
    - {primitive: vm1, agent: "ocf:pacemaker:Dummy"}
    - {primitive: vm2, agent: "ocf:pacemaker:Dummy"}
    - {primitive: pdu, agent: "stonith:fence_xvm"}
  constraints:
    - {id: apart, colocate: vm2, with: vm1, score: -INFINITY}
    - {id: not-n1, locate-pattern: "vm.*", where: {attribute: "#uname", is-not: n1}, score: 100}
steps:
  - when: []
---
scenario: separation-outweighs-a-preference
# why db: db runs on n2: its score there is the highest, because of its separation from web (colocation `apart`), despite the constraint `near`.
cluster:
  nodes: [n1, n2]
  resources:
    - {primitive: db, agent: "ocf:pacemaker:Dummy"}
    - {primitive: web, agent: "ocf:pacemaker:Dummy"}
    - {primitive: pdu, agent: "stonith:fence_xvm"}
  constraints:
    - {id: apart, colocate: web, with: db, score: -INFINITY}
    - {id: home, locate: web, on: n1, score: 200}
    - {id: near, locate: db, on: n1, score: 50}
steps:
  - when: []
---
scenario: cloned-group-is-named
# why stack-clone: app, a member of stack-clone, does not run: it is disabled (target-role=Stopped).
cluster:
  options: {fencing-enabled: false}
  nodes: [n1, n2]
  resources:
    - {clone: stack-clone, of: {group: stack, members: [{primitive: fs, agent: "ocf:pacemaker:Dummy"}, {primitive: app, agent: "ocf:pacemaker:Dummy", options: {target-role: Stopped}}]}}
steps:
  - when: []
