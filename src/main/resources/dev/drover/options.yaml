# Every option that Drover knows: scope, then name.
#   type     boolean, integer, score, duration, signed-duration, percentage, port, text, version, instant or choice
#   values   the allowed values of a choice
#   default  the value if none is configured; omitted if it depends on something else, which the meaning explains
#   was      former names that still work
#   meaning  one sentence
#   applies  where in its scope the option has an effect, if not everywhere: a constant of OptionUse.Target
#   needs    a cluster option without which it has no effect, followed by the values that suffice; without them, any but false and 0
#   instead  what to do in place of setting it where it has no effect
#   protects true if it keeps a service from running or signing twice, so that `status` reports its absence
# Names are Pacemaker's. This file is the only list of them: readers, JSON Schemas and the reference page use it.

cluster:
  cluster-name: {type: text, meaning: "The name of the cluster; rules can read it as #cluster-name."}
  no-quorum-policy:
    type: choice
    values: [stop, freeze, ignore, demote, fence, suicide]
    default: stop
    meaning: "What happens to resources in a partition without quorum; suicide is the former name of fence."
  symmetric-cluster: {type: boolean, default: "true", meaning: "Whether resources may run on any node unless a constraint says otherwise."}
  maintenance-mode: {type: boolean, default: "false", meaning: "Leave every resource alone: start, stop and monitor nothing."}
  stop-all-resources: {type: boolean, default: "false", meaning: "Stop every resource in the cluster."}
  start-failure-is-fatal: {type: boolean, default: "true", meaning: "Ban a resource from a node after one failed start there, without counting up to migration-threshold."}
  enable-startup-probes: {type: boolean, default: "true", meaning: "Probe for active resources on a node before any resource starts there."}
  fencing-enabled: {type: boolean, default: "true", was: [stonith-enabled], meaning: "Fence lost nodes to be sure of their state; if false, lost nodes count as harmless."}
  fencing-action: {type: choice, values: [reboot, "off"], default: reboot, was: [stonith-action], meaning: "What a fencing device does to a node."}
  fencing-timeout: {type: duration, default: 60s, was: [stonith-timeout], meaning: "How long a fencing device may take."}
  fencing-max-attempts: {type: score, default: "10", was: [stonith-max-attempts], meaning: "How often fencing a node may fail before it is no longer tried again at once."}
  fencing-reaction: {type: choice, values: [stop, panic], default: stop, was: [fence-reaction], applies: nowhere, meaning: "In Pacemaker: what a node does when it learns of its own fencing; Drover ignores it."}
  fencing-watchdog-timeout: {type: signed-duration, default: "0", was: [stonith-watchdog-timeout], meaning: "How long fencing waits for the watchdog of a node that no device can fence; 0 not to rely on watchdogs, negative for as long as the node and the leader need."}
  have-watchdog: {type: boolean, default: "false", meaning: "Whether watchdogs count as a means of fencing regardless of what nodes report; for configurations from Pacemaker."}
  startup-fencing: {type: boolean, default: "true", needs: [fencing-enabled], meaning: "Fence nodes that have never been seen since the cluster came up."}
  concurrent-fencing: {type: boolean, default: "true", meaning: "Fence several nodes at the same time."}
  fence-remote-without-quorum: {type: boolean, default: "false", applies: nowhere, meaning: "In Pacemaker: whether remote nodes are fenced without quorum; Drover ignores it."}
  priority-fencing-delay: {type: duration, default: "0", meaning: "How long to wait before fencing the node whose resources have the highest priority, so that it wins when the cluster splits."}
  priority-fencing-power-check: {type: boolean, default: "false", needs: [priority-fencing-delay], meaning: "Ask the fencing devices for the power status during priority-fencing-delay, and skip the rest of that delay if the node is off."}
  node-timeout: {type: duration, default: "0", meaning: "How long a node may be silent before it is lost, at most 10 minutes; 0 for the periods of the site file."}
  node-pending-timeout: {type: duration, default: "0", applies: simulated-cib, instead: "set `grace-periods` in the site files", meaning: "How long a node may take from joining the membership to being ready before it is fenced; 0 for no limit."}
  node-return-timeout: {type: duration, default: 5s, meaning: "How long a node that left with running services may take to return, once the cluster may act on them again, before it is fenced; daemons use restart of grace-periods in their site file instead."}
  pacemaker-migration: {type: choice, values: [none, started, finished], default: none, meaning: "The phase of a migration from or to Pacemaker; the cluster manages nothing while it is started, or while Pacemaker runs after it."}
  shutdown-lock: {type: boolean, default: "false", meaning: "Keep the resources of a node that was shut down cleanly for its return."}
  shutdown-lock-limit: {type: duration, default: "0", needs: [shutdown-lock], meaning: "How long resources are kept for a node that was shut down; 0 for no limit."}
  stop-removed-resources: {type: boolean, default: "true", was: [stop-orphan-resources], meaning: "Stop a resource that is active but no longer configured."}
  cancel-removed-actions: {type: boolean, default: "true", was: [stop-orphan-actions], meaning: "Cancel a recurring monitor that is no longer configured."}
  placement-strategy: {type: choice, values: [default, utilization, minimal, balanced], default: default, meaning: "Whether and how the capacity of nodes counts in placement."}
  batch-limit: {type: integer, default: "0", meaning: "How many actions of resource agents may run at the same time in the whole cluster; 0 for no limit."}
  migration-limit: {type: integer, default: "-1", meaning: "How many live migrations to or from a node may run at the same time; 0 or less for no limit."}
  node-action-limit: {type: integer, default: "0", meaning: "How many actions of resource agents may run at the same time on a node; 0 for no limit."}
  load-threshold: {type: percentage, default: 80%, applies: nowhere, meaning: "In Pacemaker: the load of nodes above which recovery slows down; Drover ignores it."}
  cluster-delay: {type: duration, default: 60s, applies: nowhere, meaning: "In Pacemaker: how much later than its timeout a result may arrive; Drover ignores it."}
  transition-delay: {type: duration, default: 0s, applies: nowhere, meaning: "In Pacemaker: how long to wait for more events before acting; Drover ignores it."}
  cluster-recheck-interval: {type: duration, default: 15min, meaning: "The time without any event after which the cluster decides again, for rules that depend on the time; a running cluster waits at most one minute."}
  dc-deadtime: {type: duration, default: 20s, applies: nowhere, instead: "set `grace-periods` in the site files", meaning: "In Pacemaker: how long to wait for other nodes at the start; Drover ignores it."}
  election-timeout: {type: duration, default: 2min, applies: nowhere, meaning: "In Pacemaker: how long the election of a leader may take; in Drover, the replicated log elects the leader."}
  join-integration-timeout: {type: duration, default: 3min, applies: nowhere, meaning: "In Pacemaker: how long nodes may take to answer a request to join; Drover ignores it."}
  join-finalization-timeout: {type: duration, default: 30min, applies: nowhere, meaning: "In Pacemaker: how long nodes may take to finish joining; Drover ignores it."}
  shutdown-escalation: {type: duration, default: 20min, applies: nowhere, meaning: "In Pacemaker: how long a node waits for its shutdown before it leaves anyway; Drover ignores it."}
  node-health-strategy: {type: choice, values: [none, migrate-on-red, only-green, progressive, custom], default: none, meaning: "How node attributes whose names start with #health influence placement."}
  node-health-base: {type: score, default: "0", needs: [node-health-strategy, progressive], meaning: "The score every node starts from, with the strategy progressive."}
  node-health-green: {type: score, default: "0", needs: [node-health-strategy, progressive, custom], meaning: "The score for green, with the strategies progressive and custom."}
  node-health-yellow: {type: score, default: "0", needs: [node-health-strategy, progressive, custom], meaning: "The score for yellow, with the strategies progressive and custom."}
  node-health-red: {type: score, default: "-INFINITY", needs: [node-health-strategy, progressive, custom], meaning: "The score for red, with the strategies progressive and custom."}
  enable-acl: {type: boolean, default: "false", applies: nowhere, instead: "give each operator a certificate with a role", meaning: "In Pacemaker: whether access control lists apply; Drover uses the role in the certificate."}
  pe-error-series-max: {type: integer, default: "-1", applies: nowhere, meaning: "In Pacemaker: how many scheduler inputs with errors are kept; Drover ignores it."}
  pe-warn-series-max: {type: integer, default: "5000", applies: nowhere, meaning: "In Pacemaker: how many scheduler inputs with warnings are kept; Drover ignores it."}
  pe-input-series-max: {type: integer, default: "4000", applies: nowhere, meaning: "In Pacemaker: how many other scheduler inputs are kept; Drover ignores it."}
  dc-version: {type: version, applies: nowhere, meaning: "In Pacemaker: the version of the leader; set by the cluster; Drover ignores it."}
  cluster-infrastructure: {type: text, applies: nowhere, meaning: "In Pacemaker: the membership layer; set by the cluster; Drover ignores it."}
  cluster-ipc-limit: {type: integer, applies: nowhere, meaning: "Without effect, in Pacemaker too."}

resource:
  priority: {type: score, default: "0", meaning: "If not all resources can run, those with lower priority are stopped."}
  critical: {type: boolean, default: "true", meaning: "Whether this resource may influence the placement of the resources it is colocated with; the default for influence."}
  target-role:
    type: choice
    values: [Stopped, Started, Unpromoted, Promoted]
    default: Started
    meaning: "The role the cluster tries to keep the resource in, and the highest it may have."
  is-managed: {type: boolean, default: "true", meaning: "Whether the cluster may start, stop, promote and demote the resource."}
  maintenance: {type: boolean, default: "false", meaning: "Leave the resource alone: no action and no monitor."}
  resource-stickiness: {type: score, meaning: "The score for staying on the node where the resource is active; by default 1 for clone instances and 0 for others."}
  requires: {type: choice, values: [nothing, quorum, fencing, unfencing], meaning: "What the resource needs before it may start; by default fencing if fencing is enabled, and quorum otherwise and for fencing devices."}
  migration-threshold: {type: score, default: INFINITY, meaning: "After how many failures on a node the resource may no longer run there; 0 for never."}
  failure-timeout: {type: duration, default: "0", meaning: "After how long a failure is forgotten; 0 for never."}
  x-drover-retry-after: {type: duration, default: "0", meaning: "The first pause after which a cleanly stopped service is tried again if its failures have left it no node; it doubles with each retry, and 0 means never."}
  x-drover-other-signer-exit-codes: {type: text, applies: unit, protects: true, instead: "run the service as a systemd unit, and set the option there", meaning: "For a systemd unit: the exit codes, separated by commas, with which its process says that it has detected another signer; it then signs nowhere until a cleanup."}
  multiple-active: {type: choice, values: [block, stop_only, stop_start, stop_unexpected], default: stop_start, meaning: "What to do with a resource that is found active on more than one node."}
  x-drover-handover-margin: {type: duration, applies: service, protects: true, meaning: "For a signer: it starts, or is promoted, on a node only when that node holds a block that was made this long after its end on all other nodes."}
  x-drover-handover-attribute: {type: text, applies: signer, protects: true, instead: "set `x-drover-handover-margin` too, which turns the handover on", meaning: "For a signer: the node attribute with the time of a node's newest block; that of its own block-time check, or block-time, unless it is set."}
  x-drover-validator-address: {type: text, applies: signer, protects: true, instead: "set it on the signer, beside `x-drover-handover-margin`", meaning: "For a signer of ICON or CometBFT: the public address of its key; a follower that answers with this key is stopped until a cleanup."}
  x-drover-follower-key-file: {type: text, applies: signer, protects: true, instead: "set it on the signer, beside `x-drover-handover-margin`", meaning: "For a signer with x-drover-validator-address: the absolute path of its follower's key file; the follower does not start while that file is missing, or contains the address."}
  x-drover-examine: {type: choice, values: [auto, never, idle, always], default: auto, meaning: "Which built-in examinations run: none, or also the agent's validate-all on idle nodes or on all nodes."}
  x-drover-refuse-foreign-starts: {type: boolean, default: "false", applies: unit, protects: true, instead: "run the service as a systemd unit, and set the option there", meaning: "For a systemd unit: whether systemd refuses each start that does not come from Drover, on every node."}
  x-drover-safe-to-run-twice: {type: boolean, default: "false", applies: service, needs: [fencing-enabled, "false"], meaning: "For a primitive: whether it may run on both members of a pair while they are apart, which a signer or a service with data never may; if all services have it, a pair fails over without fencing."}
  allow-migrate: {type: boolean, applies: ocf-agent, meaning: "Whether the resource is migrated live where it has to move; true for connections to remote nodes, false for others unless it is set."}
  allow-unhealthy-nodes: {type: boolean, default: "false", meaning: "Whether the resource may run on a node whose health would keep it away."}
  container: {type: text, meaning: "The resource that this one runs inside; that one starts first, and failures count against both."}
  container-attribute-target: {type: choice, values: [host], meaning: "With host, the node attributes of a container's host count instead of the container's own."}
  remote-node: {type: text, applies: single-primitive, meaning: "The name of the guest node that this resource makes available."}
  remote-addr: {type: text, applies: nowhere, meaning: "The address of the guest node; its name unless it is set."}
  remote-port: {type: port, default: "3121", applies: nowhere, meaning: "The port of the guest node."}
  remote-connect-timeout: {type: duration, default: 60s, applies: guest-machine, meaning: "How long connecting to the guest node may take."}
  remote-monitor-interval: {type: duration, default: 30s, applies: guest-machine, meaning: "How often the connection to the guest node is checked."}
  remote-allow-migrate: {type: boolean, default: "true", applies: guest-machine, meaning: "Whether the connection to the guest node may be migrated live."}
  provides: {type: choice, values: [unfencing], applies: fence-device, meaning: "For a fencing device: whether it must unfence nodes before they may run anything."}
  x-drover-allow-leftover-processes: {type: boolean, default: "false", applies: unit-or-script, meaning: "For a systemd unit: whether it counts as stopped while processes that its KillMode spares still run."}
  x-drover-allow-unconfirmed-stop: {type: boolean, default: "false", applies: unit-or-script, meaning: "For a systemd unit: whether it counts as stopped although its stop commands fail, or its container engine does not answer."}

clone:
  clone-max: {type: integer, applies: clone, instead: "set `replicas` of the container", meaning: "How many instances there are; one for each node unless it is set."}
  clone-node-max: {type: integer, default: "1", applies: clone, instead: "set `replicas-per-host` of the container", meaning: "How many instances may be active on one node, if the clone is globally unique."}
  clone-min: {type: integer, default: "0", applies: cloned-resource, meaning: "How many instances must be able to run before resources that depend on the clone may start; with 0, one is enough."}
  globally-unique: {type: boolean, applies: clone, meaning: "Whether each instance has a task of its own; by default true if clone-node-max is above 1."}
  interleave: {type: boolean, default: "false", meaning: "Whether instances wait only for the instance on their own node, and not for all instances, of a clone that they follow."}
  ordered: {type: boolean, default: "false", applies: clone, meaning: "Whether instances start one after the other."}
  notify: {type: boolean, default: "false", applies: ocf-agent, meaning: "Whether active instances are notified before and after others start, stop, are promoted or demoted."}
  promotable: {type: boolean, default: "false", applies: cloned-resource, meaning: "Whether instances have two active roles, unpromoted and promoted."}
  promoted-max: {type: integer, default: "1", was: [master-max], applies: promotable-clone, meaning: "How many instances may be promoted."}
  promoted-node-max: {type: integer, default: "1", was: [master-node-max], applies: promotable-clone, meaning: "How many instances may be promoted on one node."}

group:
  ordered: {type: boolean, default: "true", meaning: "Whether members start one after the other; to switch this off is discouraged."}
  collocated: {type: boolean, default: "true", meaning: "Whether members run on the same node; to switch this off is discouraged."}

operation:
  timeout: {type: duration, default: 20s, meaning: "How long the agent may take before the operation counts as failed."}
  on-fail:
    type: choice
    values: [ignore, block, stop, demote, restart, migrate, standby, fence, restart-container]
    meaning: "The reaction to a failure; by default restart, but after a failed stop fence if fencing is enabled and block otherwise."
  enabled: {type: boolean, default: "true", applies: recurring-operation, meaning: "Whether this definition applies; false pauses a recurring monitor."}
  role: {type: choice, values: [Stopped, Started, Unpromoted, Promoted], applies: recurring-operation, meaning: "In which role a recurring monitor runs."}
  start-delay: {type: duration, default: "0", meaning: "How long to wait before the operation runs."}
  interval-origin: {type: instant, applies: recurring-operation, meaning: "The time from which recurring runs are counted."}
  record-pending: {type: boolean, default: "true", applies: nowhere, meaning: "Whether the operation is recorded as soon as it begins."}

node:
  standby: {type: boolean, default: "false", meaning: "The node stays a member, but runs nothing."}
  maintenance: {type: boolean, default: "false", meaning: "Leave the resources on this node alone."}
  resource-discovery-enabled: {type: boolean, default: "true", applies: remote-node, instead: "use a location constraint with `discovery: never`", meaning: "Whether to look for active resources on a remote node when it appears."}
  site-name: {type: text, meaning: "Where the node is; rules can read it as #site-name."}
  terminate: {type: text, meaning: "Fence the node; set by tools."}

fence-device:
  pcmk_host_list: {type: text, meaning: "The nodes that the device can fence, with commas between them."}
  pcmk_host_map: {type: text, meaning: "What the device calls each node, such as node1:1;node2:2,3."}
  pcmk_host_check: {type: choice, values: [static-list, dynamic-list, status, none], meaning: "How to learn which nodes the device can fence; by default from the list or map if there is one, and otherwise by asking the device."}
  pcmk_host_argument: {type: text, meaning: "Which of the agent's parameters names the node; none for no parameter."}
  pcmk_delay_base: {type: text, default: 0s, meaning: "How long to wait before fencing, for every node or as a map such as node1:1s;node2:5s; if two sides fence each other, the one that waits longer loses."}
  pcmk_delay_max: {type: duration, default: 0s, meaning: "The maximum delay, including its random part."}
  pcmk_action_limit: {type: integer, default: "1", meaning: "How many actions the device carries out at the same time; -1 for no limit."}
  pcmk_reboot_action: {type: text, default: reboot, meaning: "What the agent calls reboot."}
  pcmk_reboot_timeout: {type: duration, meaning: "How long reboot may take, instead of fencing-timeout."}
  pcmk_reboot_retries: {type: integer, default: "2", meaning: "How often reboot is tried within its timeout."}
  pcmk_off_action: {type: text, default: "off", meaning: "What the agent calls off."}
  pcmk_off_timeout: {type: duration, meaning: "How long off may take, instead of fencing-timeout."}
  pcmk_off_retries: {type: integer, default: "2", meaning: "How often off is tried within its timeout."}
  pcmk_on_action: {type: text, default: "on", meaning: "What the agent calls on."}
  pcmk_on_timeout: {type: duration, meaning: "How long on may take, instead of fencing-timeout."}
  pcmk_on_retries: {type: integer, default: "2", meaning: "How often on is tried within its timeout."}
  pcmk_list_action: {type: text, default: list, meaning: "What the agent calls list."}
  pcmk_list_timeout: {type: duration, meaning: "How long list may take, instead of fencing-timeout."}
  pcmk_list_retries: {type: integer, default: "2", meaning: "How often list is tried within its timeout."}
  pcmk_monitor_action: {type: text, default: monitor, meaning: "What the agent calls monitor."}
  pcmk_monitor_timeout: {type: duration, meaning: "How long monitor may take, instead of the operation's own timeout."}
  pcmk_monitor_retries: {type: integer, default: "2", meaning: "How often monitor is tried within its timeout."}
  pcmk_status_action: {type: text, default: status, meaning: "What the agent calls status."}
  pcmk_status_timeout: {type: duration, meaning: "How long status may take, instead of fencing-timeout."}
  pcmk_status_retries: {type: integer, default: "2", meaning: "How often status is tried within its timeout."}

alert:
  enabled: {type: boolean, default: "true", meaning: "Whether the program is called."}
  timeout: {type: duration, default: 30s, meaning: "How long the program may take before it is killed."}
  timestamp-format: {type: text, default: "%H:%M:%S.%06N", meaning: "The format of CRM_alert_timestamp, as for date(1)."}
