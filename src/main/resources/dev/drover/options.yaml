# Every option that Drover knows: scope, then name.
#   type     boolean, integer, score, duration, signed-duration, percentage, port, text, version, instant or choice
#   values   the allowed values of a choice
#   default  the value if none is configured; omitted if it depends on something else, which the meaning explains
#   was      former names that still work
#   meaning  what it does, in full sentences, for the manual and for editors
#   applies  where in its scope the option has an effect, if not everywhere: a constant of OptionUse.Target
#   needs    a cluster option without which it has no effect, followed by the values that suffice; without them, any but false and 0
#   instead  what to do in place of setting it where it has no effect
#   protects true if it keeps a service from running or signing twice, so that `status` reports its absence
# Names are Pacemaker's. This file is the only list of them: readers, JSON Schemas and the reference page use it.
# After a change, run src/test/manual/generate.

cluster:
  cluster-name:
    type: text
    meaning: "The name of the cluster; conditions read it as `#cluster-name`."
  no-quorum-policy:
    type: choice
    values: [stop, freeze, ignore, demote, fence, suicide]
    default: stop
    meaning: |-
      What happens to resources without quorum; `suicide` is the former name of `fence`. The members of a pair do not apply
      it when they lose each other, nor does a worker node that is cut off from the leader.

      - `stop`: resources stop and do not start, except those with `requires: nothing`.
      - `freeze`: active resources continue, but are not promoted; stopped resources do not start, except those with
        `requires: nothing`.
      - `demote`: promoted instances are demoted, and the active instances of promotable clones continue unpromoted; all
        other resources behave as with `stop`.
      - `ignore`: resources behave as with quorum. However, a running cluster cannot fence another node without quorum. So a
        member without quorum starts resources that require fencing only if it was online when all other nodes were shut
        down or fenced.
      - `fence`: in a running cluster, this value acts like `stop`, and is reported by `cluster verify`: a member does not
        fence itself for the loss of quorum. The members without quorum fence themselves only in the simulation of a CIB
        with `no-quorum-panic`, if `fencing-enabled` is on.
  symmetric-cluster:
    type: boolean
    default: "true"
    meaning: "Whether a resource may run on nodes that no constraint names. With `false` it needs a location constraint."
  maintenance-mode:
    type: boolean
    default: "false"
    meaning: "The cluster does not start, stop or move any resource, and cancels monitors."
  stop-all-resources:
    type: boolean
    default: "false"
    meaning: "Stop all resources that the cluster manages."
  start-failure-is-fatal:
    type: boolean
    default: "true"
    meaning: >-
      A failed start sets the fail count to INFINITY. With the default `on-fail`, the resource then leaves the node at once,
      unless its `migration-threshold` is `0`.
  enable-startup-probes:
    type: boolean
    default: "true"
    meaning: "Probe for active resources on a node before any resource starts there."
  fencing-enabled:
    type: boolean
    default: "true"
    was: [stonith-enabled]
    meaning: "Fence nodes whose state is uncertain. With `false`, a service can run twice."
  fencing-action:
    type: choice
    values: [reboot, "off"]
    default: reboot
    was: [stonith-action]
    meaning: "What the fencing device does to an unclean node."
  fencing-timeout:
    type: duration
    default: 60s
    was: [stonith-timeout]
    meaning: "How long fencing may take, if the device has no timeout of its own."
  fencing-max-attempts:
    type: score
    default: "10"
    was: [stonith-max-attempts]
    meaning: >-
      After the fencing of a node has failed this many times in a row, Drover warns of it, and retries only once a minute.
  fencing-reaction:
    type: choice
    values: [stop, panic]
    default: stop
    was: [fence-reaction]
    applies: nowhere
    meaning: "In Pacemaker: what a node does when it learns of its own fencing; Drover ignores it."
  fencing-watchdog-timeout:
    type: signed-duration
    default: "0"
    was: [stonith-watchdog-timeout]
    meaning: >-
      How long fencing waits for the watchdog of a node without a device, or with a `watchdog` level. With `0`, fencing does
      not rely on watchdogs. With `-1`, it waits as long as the node's watchdog needs.
  have-watchdog:
    type: boolean
    default: "false"
    meaning: >-
      Pacemaker sets this option if it uses SBD. With `true`, Drover manages resources and attempts fencing even if no
      fencing device is configured. The option does not turn on watchdog fencing: use `fencing-watchdog-timeout` for that.
  startup-fencing:
    type: boolean
    default: "true"
    needs: [fencing-enabled]
    meaning: >-
      With `true`, a node that has never reported its state is fenced, because services may run there. The option has no
      effect if `fencing-enabled` is off.
  concurrent-fencing:
    type: boolean
    default: "true"
    meaning: "With `false`, nodes are fenced one after the other."
  fence-remote-without-quorum:
    type: boolean
    default: "false"
    applies: nowhere
    meaning: "In Pacemaker: whether remote nodes are fenced without quorum; Drover ignores it."
  priority-fencing-delay:
    type: duration
    default: "0"
    meaning: >-
      How long the fencing of a lost member is delayed if the priorities of its active resources have the highest sum, so
      that this member wins a network split. There is no delay if more than half of the members are online, or if all
      members have the same sum. Worker nodes other than remote and guest nodes count as members here. A pair does not
      need this option, and takes it as the least time that its second member waits.
  priority-fencing-power-check:
    type: boolean
    default: "false"
    needs: [priority-fencing-delay]
    meaning: "Skip the rest of `priority-fencing-delay` once the fencing devices report that the node is off."
  node-timeout:
    type: duration
    default: "0"
    meaning: >-
      How long a node may be silent before it counts as lost. With `0`, the timeouts in the site file apply, but at least 10 s
      for a node whose fencing device is a hypervisor. The maximum is 10 minutes.
  node-pending-timeout:
    type: duration
    default: "0"
    applies: simulated-cib
    instead: "set `grace-periods` in the site files"
    meaning: >-
      How long a joining member may be in the membership while its daemon does not answer. After that, it is fenced if
      fencing is enabled; `0` for no limit. Only a simulated CIB can have a member in that state; a running cluster uses its
      grace periods, so the option is reported by `cluster verify`.
  node-return-timeout:
    type: duration
    default: 5s
    meaning: >-
      How long a node that left with running services may take to return before it is fenced. The time starts when the
      cluster may act on these services again. If the option is not set, daemons use `restart` of `grace-periods` in their
      `site.yaml`.
  pacemaker-migration:
    type: choice
    values: [none, started, finished]
    default: none
    meaning: "The phase of a migration; while it is `started`, the cluster neither manages nor fences."
  shutdown-lock:
    type: boolean
    default: "false"
    meaning: >-
      With `true`, the resources of a node that is shut down normally stay stopped until it returns, instead of moving.
      Fencing devices and connections to remote nodes still move.
  shutdown-lock-limit:
    type: duration
    default: "0"
    needs: [shutdown-lock]
    meaning: "How long resources wait because of `shutdown-lock`; `0` for no limit."
  stop-removed-resources:
    type: boolean
    default: "true"
    was: [stop-orphan-resources]
    meaning: "Stop active resources that were removed from the configuration. With `false` they continue unmanaged."
  cancel-removed-actions:
    type: boolean
    default: "true"
    was: [stop-orphan-actions]
    meaning: "Cancel recurring operations that were removed from the configuration or disabled."
  placement-strategy:
    type: choice
    values: [default, utilization, minimal, balanced]
    default: default
    meaning: >-
      Whether the capacity of nodes counts, and which of several equal nodes comes first. Every strategy except `default`
      uses only nodes with enough capacity. Among nodes with equal scores, `default` and `utilization` choose the one with
      the fewest resources, `balanced` the one with the most free capacity, and `minimal` the first one by name.
  batch-limit:
    type: integer
    default: "0"
    meaning: "How many actions of resource agents may run at the same time in the cluster; `0` for no limit."
  migration-limit:
    type: integer
    default: "-1"
    meaning: >-
      How many `migrate_to` and `migrate_from` operations of live migrations may run on a node at the same time; `0` or less
      for no limit. A `migrate_to` counts only for the source, and a `migrate_from` only for the target.
  node-action-limit:
    type: integer
    default: "0"
    meaning: >-
      How many actions of resource agents may run at the same time on a node; `0` for no limit. `max-concurrent` in the
      node's `site.yaml` is a further limit.
  load-threshold:
    type: percentage
    default: "80%"
    applies: nowhere
    meaning: "In Pacemaker: the load of nodes above which recovery slows down; Drover ignores it."
  cluster-delay:
    type: duration
    default: 60s
    applies: nowhere
    meaning: "In Pacemaker: how much later than its timeout a result may arrive; Drover ignores it."
  transition-delay:
    type: duration
    default: 0s
    applies: nowhere
    meaning: "In Pacemaker: how long to wait for more events before acting; Drover ignores it."
  cluster-recheck-interval:
    type: duration
    default: 15min
    meaning: >-
      The time without an event after which the cluster decides again, because failures expire and rules may depend on the
      date. A running cluster uses one minute if the value is `0` or longer than a minute, as the default is. Such a setting
      is reported by `cluster verify`.
  dc-deadtime:
    type: duration
    default: 20s
    applies: nowhere
    instead: "set `grace-periods` in the site files"
    meaning: "In Pacemaker: how long to wait for other nodes at the start; Drover ignores it."
  election-timeout:
    type: duration
    default: 2min
    applies: nowhere
    meaning: "In Pacemaker: how long the election of a leader may take; in Drover, the replicated log elects the leader."
  join-integration-timeout:
    type: duration
    default: 3min
    applies: nowhere
    meaning: "In Pacemaker: how long nodes may take to answer a request to join; Drover ignores it."
  join-finalization-timeout:
    type: duration
    default: 30min
    applies: nowhere
    meaning: "In Pacemaker: how long nodes may take to finish joining; Drover ignores it."
  shutdown-escalation:
    type: duration
    default: 20min
    applies: nowhere
    meaning: "In Pacemaker: how long a node waits for its shutdown before it leaves anyway; Drover ignores it."
  node-health-strategy:
    type: choice
    values: [none, migrate-on-red, only-green, progressive, custom]
    default: none
    meaning: >-
      How node attributes whose names start with `#health` influence placement. `migrate-on-red` scores `red` as -INFINITY,
      and `only-green` scores both `red` and `yellow` so. `progressive` and `custom` use `node-health-red`,
      `node-health-yellow` and `node-health-green`. If the value of an attribute is a number, that is its score.
  node-health-base:
    type: score
    default: "0"
    needs: [node-health-strategy, progressive]
    meaning: "With `node-health-strategy: progressive`, this score is added to the health score of every node."
  node-health-green:
    type: score
    default: "0"
    needs: [node-health-strategy, progressive, custom]
    meaning: >-
      The score that a node gets for each health attribute that is `green`, if `node-health-strategy` is `progressive` or
      `custom`.
  node-health-yellow:
    type: score
    default: "0"
    needs: [node-health-strategy, progressive, custom]
    meaning: >-
      The score that a node gets for each health attribute that is `yellow`, if `node-health-strategy` is `progressive` or
      `custom`.
  node-health-red:
    type: score
    default: "-INFINITY"
    needs: [node-health-strategy, progressive, custom]
    meaning: >-
      The score that a node gets for each health attribute that is `red`, if `node-health-strategy` is `progressive` or
      `custom`.
  enable-acl:
    type: boolean
    default: "false"
    applies: nowhere
    instead: "give each operator a certificate with a role"
    meaning: "In Pacemaker: whether access control lists apply; Drover uses the role in the certificate."
  pe-error-series-max:
    type: integer
    default: "-1"
    applies: nowhere
    meaning: "In Pacemaker: how many scheduler inputs with errors are kept; Drover ignores it."
  pe-warn-series-max:
    type: integer
    default: "5000"
    applies: nowhere
    meaning: "In Pacemaker: how many scheduler inputs with warnings are kept; Drover ignores it."
  pe-input-series-max:
    type: integer
    default: "4000"
    applies: nowhere
    meaning: "In Pacemaker: how many other scheduler inputs are kept; Drover ignores it."
  dc-version:
    type: version
    applies: nowhere
    meaning: "In Pacemaker: the version of the leader; set by the cluster; Drover ignores it."
  cluster-infrastructure:
    type: text
    applies: nowhere
    meaning: "In Pacemaker: the membership layer; set by the cluster; Drover ignores it."
  cluster-ipc-limit:
    type: integer
    applies: nowhere
    meaning: "Without effect, in Pacemaker too."

resource:
  priority:
    type: score
    default: "0"
    meaning: >-
      If not all resources can run, those with a higher priority get a node first. A pair and `priority-fencing-delay` also
      use the priorities, to choose the member that survives a network split.
  critical:
    type: boolean
    meaning: >-
      With `false`, the resource does not move healthy resources that come before it in a group, or that it is colocated
      with, unless the colocation has `influence: true`. Also, no healthy resource of equal priority moves to free capacity
      for it. The default is `true`, except for the sidecar of a signer in a cluster file.
  target-role:
    type: choice
    values: [Stopped, Started, Unpromoted, Promoted]
    default: Started
    meaning: >-
      `Stopped` keeps the resource stopped. `Unpromoted` keeps the instances of a promotable clone from being promoted.
      `Started` and `Promoted` both let the resource run, and let instances be promoted.
  is-managed:
    type: boolean
    default: "true"
    meaning: "With `false`, the cluster only monitors the resource."
  maintenance:
    type: boolean
    default: "false"
    meaning: "With `true`, the cluster leaves the resource alone, and does not monitor it."
  resource-stickiness:
    type: score
    meaning: >-
      The score that a running resource gets for its present node, so that it stays there. The default is 1; in a CIB, it is
      0 outside clones. A negative value has no effect.
  requires:
    type: choice
    values: [nothing, quorum, fencing, unfencing]
    meaning: |-
      What the resource needs before it starts.

      The default of `requires` is:

      - `quorum` for fencing devices and for connections to remote and guest nodes
      - for other resources while `fencing-enabled` is off: `quorum`, or `nothing` if `no-quorum-policy` is `ignore`
      - otherwise `fencing`, or `unfencing` if any resource requires unfencing or any device provides it

      With `requires: fencing`, a resource starts only after all necessary fencing has succeeded. It also needs quorum,
      unless `no-quorum-policy` allows the start. With `unfencing`, its node must also have been unfenced. `unfencing` acts
      like `quorum` without `fencing-enabled`, and for a fencing device. If you set `quorum` or `nothing`, an instance of an
      anonymous clone does not count towards `clone-max` while its node is lost, unless that is a guest node. A node without
      an instance can then start one at once.
  migration-threshold:
    type: score
    meaning: >-
      The number of failures on a node after which the resource may not run there. With `0`, no fail count bans it, not even
      that of a failed start. The default is 3. It is `INFINITY` in a CIB, for fencing devices, bundles, connections and hosts of
      guest nodes, and for a clone that is promotable or with which no other resource must run.
  failure-timeout:
    type: duration
    default: "0"
    meaning: >-
      The time after which failures on a node expire; `0` for never. A failure with `on-fail: block` is kept until a
      cleanup, and one that requires fencing until the node is fenced. One that leaves the role in doubt is kept until a
      later operation has succeeded, and the loss of a remote node until it is fenced or connected again. Meanwhile, no
      other failure of the resource expires on that node. The failures of a start or monitor are also cleared when the
      parameters change.
  x-drover-retry-after:
    type: duration
    meaning: >-
      The first pause after which a service is tried again if its failures have left it no node; `0` for never. The pause
      doubles with each retry, five times at most. The default is `10s`. It is `0` in a CIB, and for fencing devices, bundles and
      connections.
  x-drover-other-signer-exit-codes:
    type: text
    applies: unit
    protects: true
    instead: "run the service as a systemd unit, and set the option there"
    meaning: >-
      For a systemd unit: the exit codes, separated by commas, with which its process says that it has detected another
      signer. It then signs nowhere until a cleanup.
  multiple-active:
    type: choice
    values: [block, stop_only, stop_start, stop_unexpected]
    default: stop_start
    meaning: |-
      What happens if the resource is found active on several nodes.

      - `block`: the cluster leaves the resource alone until an operator has stopped the extra copies and cleaned it up; a
        group with this option is blocked as a whole.
      - `stop_only`: the resource is stopped everywhere, and stays stopped until you run `drover resource cleanup` with its
        name.
      - `stop_start`: the resource is stopped everywhere, and then started on one node.
      - `stop_unexpected`: the resource keeps running on the node that the cluster chooses for it, and is stopped on all
        others.

      If the option is not set, a systemd unit that was started outside the cluster while it runs on another node is stopped
      only on the node of that start.
  x-drover-handover-margin:
    type: duration
    applies: service
    protects: true
    meaning: >-
      Turns on the handover of a signer. It then starts, or is promoted, on another node only when that node has a block
      that was produced at least this long after the previous signer stopped. The margin must be more than 0, and at most a
      day.
  x-drover-handover-attribute:
    type: text
    applies: signer
    protects: true
    instead: "set `x-drover-handover-margin` too, which turns the handover on"
    meaning: >-
      For a signer in a cluster with several chains: the node attribute with the time of a node's newest block. Unless it is
      set, that of the signer's own `block-time` check applies, or else `block-time`.
  x-drover-validator-address:
    type: text
    applies: signer
    protects: true
    instead: "set it on the signer, beside `x-drover-handover-margin`"
    meaning: >-
      For a signer of ICON or CometBFT: the public address of its key. Each node asks its client which key it has loaded, at
      the server of the `block-time` check. A follower that has this key is stopped until a cleanup.
  x-drover-follower-key-file:
    type: text
    applies: signer
    protects: true
    instead: "set it on the signer, beside `x-drover-handover-margin`"
    meaning: >-
      For a signer with `x-drover-validator-address`: the absolute path of its follower's key file. The follower does not
      start while that file is missing or empty, or contains the address.
  x-drover-remote-signer:
    type: boolean
    default: "false"
    applies: signer
    instead: "set it on the signer, beside `x-drover-handover-margin`"
    meaning: >-
      For a signer: states that a remote signer holds its key, and keeps one record of signatures for all machines. It then
      needs no address, key file or watermark, and its follower may report the same key.
  x-drover-watermark-program:
    type: text
    applies: signer
    protects: true
    instead: "set it on the signer, beside `x-drover-handover-margin`"
    meaning: >-
      For a signer of Ethereum: the absolute path of the program with which its unit writes the watermark. A node whose unit
      does not run that program is not ready for the signer.
  x-drover-data-directory:
    type: text
    applies: signer
    protects: true
    instead: "set it on the signer, beside `x-drover-handover-margin`"
    meaning: >-
      For a signer of ICON or CometBFT: the directory of its database, by its path on the nodes. That is goloop's `--node_dir`,
      or the directory that contains CometBFT's `blockstore.db`. A follower's blocks count only while it has that database open.
  x-drover-answers-at:
    type: text
    meaning: >-
      Where clients reach the service: `HOST:PORT`, or a URL. Other nodes ask there before and after a switchover. If the
      service has answered before, and no longer does, it returns.
  x-drover-examine:
    type: choice
    values: [auto, never, idle, always]
    default: auto
    meaning: "Which built-in examinations run: none, or also the agent's `validate-all` on idle nodes or on all nodes."
  x-drover-refuse-foreign-starts:
    type: boolean
    applies: unit
    protects: true
    instead: "run the service as a systemd unit, and set the option there"
    meaning: >-
      For a systemd unit: with `true`, systemd on every node refuses each start that does not come from Drover, and with
      `false` none. Without the option, a signer is guarded as with `true`, and any other unit that may run only once can
      be started only on the node that runs it. The containers of a guarded unit lose their restart policy, and are
      monitored.
  x-drover-safe-to-run-twice:
    type: boolean
    default: "false"
    applies: service
    needs: [fencing-enabled, "false"]
    meaning: >-
      With `true`, a primitive may run on both members of a pair while they cannot reach each other. A pair can fail over
      without fencing only if all its services have this option. Never set it for a service that signs or stores data.
  allow-migrate:
    type: boolean
    applies: ocf-agent
    meaning: >-
      With `true`, a healthy resource moves by live migration instead of a stop and a start. Its agent must support that. By
      default, only connections migrate live: those to remote nodes, and those to guest nodes whose machine may migrate.
  allow-unhealthy-nodes:
    type: boolean
    default: "false"
    meaning: >-
      With `true`, a negative health score of a node does not count; a positive one still does. The option has no effect on
      a resource inside a group or clone: set it on the outermost resource.
  container:
    type: text
    meaning: >-
      The resource inside which this one runs. The outer resource starts first, and failures of the inner resource count
      against both.
  container-attribute-target:
    type: choice
    values: [host]
    meaning: >-
      With `host`, a resource on a guest node uses the attributes of that node's host for its promotion score, and for the
      `node-attribute` of a colocation. Conditions still read the attributes of the guest node.
  remote-node:
    type: text
    applies: single-primitive
    meaning: "The name of the guest node that runs inside the resource."
  remote-addr:
    type: text
    applies: nowhere
    meaning: "With `remote-node`: the address of the guest node. In a running cluster, it has no effect."
  remote-port:
    type: port
    default: "3121"
    applies: nowhere
    meaning: "With `remote-node`: the port of the guest node. In a running cluster, it has no effect."
  remote-connect-timeout:
    type: duration
    default: 60s
    applies: guest-machine
    meaning: "With `remote-node`: how long the cluster waits for the connection to the guest node to start."
  remote-monitor-interval:
    type: duration
    default: 30s
    applies: guest-machine
    meaning: "With `remote-node`: the time between two checks of the connection to the guest node."
  remote-allow-migrate:
    type: boolean
    default: "true"
    applies: guest-machine
    meaning: >-
      With `remote-node`: whether the connection to the guest node may move to another member without being restarted. In a
      running cluster, `false` has no effect if the machine has `allow-migrate: true`.
  provides:
    type: choice
    values: [unfencing]
    applies: fence-device
    meaning: >-
      Set this on a fencing device that cuts off storage. The device must then *unfence* each node, that is, give it access,
      before the node runs services.
  x-drover-allow-leftover-processes:
    type: boolean
    default: "false"
    applies: unit-or-script
    meaning: "With `true`, a unit counts as stopped while processes that its `KillMode` spares still run."
  x-drover-allow-unconfirmed-stop:
    type: boolean
    default: "false"
    applies: unit-or-script
    meaning: >-
      With `true`, a unit counts as stopped although its stop commands fail, or its container engine does not answer.

clone:
  clone-max:
    type: integer
    applies: clone
    instead: "set `replicas` of the container"
    meaning: "The maximum number of instances in the cluster; by default the number of nodes."
  clone-node-max:
    type: integer
    default: "1"
    applies: clone
    instead: "set `replicas-per-host` of the container"
    meaning: "How many instances may be active on a node; only for globally unique clones."
  clone-min:
    type: integer
    default: "0"
    applies: cloned-resource
    meaning: >-
      How many instances must be able to run before resources with a mandatory order after the clone may start; with `0`,
      one is enough.
  globally-unique:
    type: boolean
    applies: clone
    meaning: >-
      With `true`, the instances differ by their numbers, and several can share a node. With `false`, the clone is
      *anonymous*: its instances are interchangeable. The default is `true` only if `clone-node-max` is above 1. Clones of
      other agents than OCF agents and fencing devices are always anonymous, so `true` is reported by `cluster verify`
      there.
  interleave:
    type: boolean
    default: "false"
    meaning: >-
      With `true`, if this clone is ordered after another clone, each instance needs and restarts with only the other
      clone's instance on its own node. That does not apply if the other clone has a `clone-min`, or the order has
      `require-all: false`.
  ordered:
    type: boolean
    default: "false"
    applies: clone
    meaning: "Instances start one after the other, and stop in reverse order."
  notify:
    type: boolean
    default: "false"
    applies: ocf-agent
    meaning: "Instances are notified before and after others start, stop, are promoted or demoted."
  promotable:
    type: boolean
    default: "false"
    applies: cloned-resource
    meaning: "Instances have two active roles: unpromoted and promoted."
  promoted-max:
    type: integer
    default: "1"
    was: [master-max]
    applies: promotable-clone
    meaning: "How many instances may be promoted; only with `promotable`."
  promoted-node-max:
    type: integer
    default: "1"
    was: [master-node-max]
    applies: promotable-clone
    meaning: "How many instances may be promoted on a node."

group:
  ordered:
    type: boolean
    default: "true"
    meaning: "With `false`, members start and stop in any order."
  collocated:
    type: boolean
    default: "true"
    meaning: "With `false`, members may run on different nodes."

operation:
  timeout:
    type: duration
    meaning: >-
      How long the agent may take before the operation has failed. By default, each node allows what the unit, the Compose
      project or the OCF agent's metadata need, and at least 20 s.
  on-fail:
    type: choice
    values: [ignore, block, stop, demote, restart, migrate, standby, fence, restart-container]
    meaning: |-
      The reaction to a failure. The default is `restart`, with the exceptions below.

      - `ignore`: the operation counts as successful. However, a missing agent, and some results of role commands, still
        count as failures.
      - `demote`: the instance is demoted without a stop, and may then be promoted again. However, a service with role
        commands that has exited is restarted. This value is valid only for a promotion, and for a monitor with
        `role: Promoted`.
      - `restart`: the resource is stopped, and started again on the same node or another one.
      - `migrate`: the resource is stopped, and may no longer run on the node where it failed.
      - `restart-container`: the resource inside which this one runs is restarted. This value is valid only for a resource
        that runs inside another one.
      - `block`: the cluster leaves the resource alone until the failure is cleaned up.
      - `stop`: the resource is stopped, and stays stopped until the failure is cleaned up or expires. This value is not
        valid for a stop.
      - `standby`: the node is in standby until the failure is cleaned up or expires. This value is not valid for a stop.
      - `fence`: the node is fenced. If `fencing-enabled` is off, this value acts like `stop`, and is reported by
        `cluster verify`.

      A value that is not valid for its operation is reported by `cluster verify`, and the default applies. In these cases,
      the default is not `restart`:

      - For a stop, the default is `fence`, or `block` if `fencing-enabled` is off.
      - For a demotion, the default is the `on-fail` of the enabled monitor with `role: Promoted`, if that is set and is not
        `demote`.
      - For a resource inside another one, the default is `restart-container`, even for a stop.
      - If the managed connection to a remote node is lost, that node is fenced if `fencing-enabled` is on.

      If several failures on one node call for different recoveries, the first of these applies: fence, block, restart the
      container, stop, demote. In addition, `migrate`, `stop` and `standby` restrict where the resource may run, until the
      failure is cleaned up or expires. In an anonymous clone, `stop` only keeps instances off the node where one has
      failed.
  enabled:
    type: boolean
    default: "true"
    applies: recurring-operation
    meaning: >-
      With `false`, a recurring operation does not run. A disabled monitor of the promoted role also no longer provides the
      default `on-fail` for demotions.
  role:
    type: choice
    values: [Stopped, Started, Unpromoted, Promoted]
    applies: recurring-operation
    meaning: >-
      The role in which the operation recurs; by default every active role except promoted. In a promotable clone, an
      operation with `Started` never runs: use `Unpromoted`. `Stopped` monitors the nodes where the resource should not run,
      and is reported by `cluster verify` in an anonymous clone, where it never runs.
  start-delay:
    type: duration
    default: "0"
    meaning: "How long to wait before the operation runs. A recurring operation waits only before its first run."
  interval-origin:
    type: instant
    applies: recurring-operation
    meaning: >-
      A recurring operation first runs when a whole number of intervals has passed since this time. For example, an origin
      at 02:00 and an interval of `24h` give a first run at 02:00. A `start-delay` above 0 takes precedence, which is
      reported by `cluster verify`.
  record-pending:
    type: boolean
    default: "true"
    applies: nowhere
    meaning: "This option has no effect. In Pacemaker, it decides whether an operation is recorded as soon as it begins."

node:
  standby:
    type: boolean
    default: "false"
    meaning: "With `true`, the node's managed resources move away or stop, and none starts there."
  maintenance:
    type: boolean
    default: "false"
    meaning: "With `true`, the cluster leaves everything on the node as it is."
  resource-discovery-enabled:
    type: boolean
    default: "true"
    applies: remote-node
    instead: "use a location constraint with `discovery: never`"
    meaning: >-
      With `false`, resources are not probed on this guest or remote node. For a remote node, that takes effect only with
      `fencing-enabled`.
  site-name:
    type: text
    meaning: >-
      The name of the node's site, such as its data centre. Conditions read it as `#site-name`. If it is not set, they get
      the option `cluster-name`.
  terminate:
    type: text
    meaning: >-
      `true` or a positive number makes the cluster fence this member, unless the member is shutting down or fencing is
      disabled.

fence-device:
  pcmk_host_list:
    type: text
    meaning: "The nodes that the device can fence, separated by commas."
  pcmk_host_map:
    type: text
    meaning: >-
      The names or outlets by which the device knows the nodes. With `node1:1;node2:2,3`, `node1` is on outlet 1, and
      `node2` on outlets 2 and 3.
  pcmk_host_check:
    type: choice
    values: [static-list, dynamic-list, status, none]
    meaning: |-
      How to find out which nodes the device can fence. By default Drover uses `pcmk_host_list` and `pcmk_host_map` if one
      is set, and otherwise the agent's action `list` or `status`. If the agent has neither action, the device counts as
      able to fence every node.

      In the answer to `list`, Drover looks for the device's name for the node, without regard to case. That name must be a
      whole word, or a whole field between commas, semicolons or line ends. Drover reads up to 10,000 names.
  pcmk_host_argument:
    type: text
    meaning: |-
      The parameter of the agent that gets the name of the node to be fenced; with `none`, only `nodename` is passed. The
      default is `plug` or `port`, if the agent's metadata lists one.

      If the configuration of the device sets `plug` or `port`, that value stays; if the agent treats both as names of one
      parameter, the other name is omitted. Such a device always switches the same outlet, so name only that outlet's node
      in `pcmk_host_list`. If the configured value is `dynamic`, Drover replaces it with the device's name for the node to
      be fenced.
  pcmk_delay_base:
    type: text
    default: 0s
    meaning: >-
      How long to wait before fencing: one duration for all nodes, or one for each node to be fenced, as in
      `node1:1s;node2:5s`. After a loss in a pair, the longest delay of a device is instead the least time that the
      second member waits.
  pcmk_delay_max:
    type: duration
    default: 0s
    meaning: >-
      With this parameter, the wait before fencing is a random time between `pcmk_delay_base` and this value. If
      `pcmk_delay_base` is greater, the wait is this value. With `0s`, the wait is `pcmk_delay_base`.
  pcmk_action_limit:
    type: integer
    default: "1"
    meaning: >-
      How many actions one member runs on the device at the same time; a negative number allows the maximum of 1,000.
  pcmk_reboot_action:
    type: text
    default: reboot
    meaning: "The action that the agent gets in place of `reboot`. With `\"off\"`, a fenced node stays off."
  pcmk_reboot_timeout:
    type: duration
    meaning: "How long reboot may take, instead of fencing-timeout."
  pcmk_reboot_retries:
    type: integer
    default: "2"
    meaning: "How often reboot is tried within its timeout, from 1 to 100."
  pcmk_off_action:
    type: text
    default: "off"
    meaning: "What the agent calls off."
  pcmk_off_timeout:
    type: duration
    meaning: "How long off may take, instead of fencing-timeout."
  pcmk_off_retries:
    type: integer
    default: "2"
    meaning: "How often off is tried within its timeout, from 1 to 100."
  pcmk_on_action:
    type: text
    default: "on"
    meaning: "What the agent calls on."
  pcmk_on_timeout:
    type: duration
    meaning: "How long on may take, instead of fencing-timeout."
  pcmk_on_retries:
    type: integer
    default: "2"
    meaning: "How often on is tried within its timeout, from 1 to 100."
  pcmk_list_action:
    type: text
    default: list
    meaning: "What the agent calls list."
  pcmk_list_timeout:
    type: duration
    meaning: "How long list may take, instead of fencing-timeout."
  pcmk_list_retries:
    type: integer
    default: "2"
    meaning: "How often list is tried within its timeout, from 1 to 100."
  pcmk_monitor_action:
    type: text
    default: monitor
    meaning: "What the agent calls monitor."
  pcmk_monitor_timeout:
    type: duration
    meaning: "How long monitor may take, instead of the operation's own timeout."
  pcmk_monitor_retries:
    type: integer
    default: "2"
    meaning: "How often monitor is tried within its timeout, from 1 to 100."
  pcmk_status_action:
    type: text
    default: status
    meaning: "What the agent calls status."
  pcmk_status_timeout:
    type: duration
    meaning: >-
      How long all attempts of `status` may take together, instead of `fencing-timeout`, or of 10 s for a query of the power
      status.
  pcmk_status_retries:
    type: integer
    default: "2"
    meaning: "How often status is tried within its timeout, from 1 to 100."

alert:
  enabled:
    type: boolean
    default: "true"
    meaning: >-
      With `false`, the alert's program is not called. If you set it on a recipient, only that recipient is skipped.
  timeout:
    type: duration
    default: 30s
    meaning: "How long the program may take before it is killed."
  timestamp-format:
    type: text
    default: "%H:%M:%S.%06N"
    meaning: "The format of `CRM_alert_timestamp`, as for GNU `date` in the C locale."
