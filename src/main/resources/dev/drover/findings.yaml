# Explains the findings of `cluster verify`: by topic, then by id.
# `drover explain ID` prints an entry. After a change, run src/test/manual/generate.
#   text      what it means and what to do; printed as it is, so break lines before 80 characters of text
#   see       a page of the manual that says more
#   severity  those that its rules can give it, unless that is only `warning`

Split brain:
  fencing-disabled:
    severity: [danger]
    see: docs/two-members.md
    text: |-
      `fencing-enabled` is `false` in a cluster of several nodes. After a split,
      or when a node hangs, a service can run twice. If the cluster is known to be
      a pair, it gets the finding `pair-never-fails-over` instead. A pair that is
      set up to fail over without fencing gets neither finding.
  pair-never-fails-over:
    severity: [danger, broken]
    see: docs/two-members.md
    text: |-
      A pair has `fencing-enabled: false`, or its first fencing level leaves
      the power on. When a member is lost, the other one waits for
      `drover stonith confirm`. If two nodes have a witness, state it in the file
      with `witnesses: [NAME]`, or in a CIB with the cluster option
      `x-drover-witnesses`. If services are marked as safe to run twice, the
      finding says what still prevents a failover: a service without that mark, a
      site file without `reach`, or a worker, remote or guest node.
  mark-needs-pair:
    see: docs/two-members.md
    text: |-
      Fencing is disabled, and a service is marked as safe to run twice, but the
      cluster has a witness or a third member. The mark works only in a pair.
  quorum-ignored:
    severity: [danger, warning]
    see: docs/two-members.md
    text: |-
      `no-quorum-policy` is `ignore`, so a node that is cut off keeps its
      services, while the other nodes take them over. A pair does not follow this
      setting.
  startup-fencing-disabled:
    severity: [danger]
    text: |-
      `startup-fencing` is `false`, so a node that has never reported counts as
      off, whatever runs there.
  startup-probes-disabled:
    severity: [danger]
    text: |-
      `enable-startup-probes` is `false`, so a service that starts at boot or by
      hand is not found, and may start a second time.
  fencing-not-awaited:
    severity: [danger]
    text: |-
      A resource that runs on one node, or is promotable, has `requires: quorum`
      or `nothing`. It starts elsewhere before a lost node is fenced.
  failed-stop-blocks:
    text: |-
      Fencing is disabled, or a stop has `on-fail: block`. After a stop that fails
      or hangs, the resource is blocked, and cannot move to another node. That is
      intended for a helper with `critical: false` that is colocated with another
      service, so it is reported only if a constraint makes others wait for it.
  failed-stop-ignored:
    severity: [danger]
    text: |-
      A stop has `on-fail: ignore`, so the resource starts elsewhere although it
      may still run.
  failed-stop-expires:
    severity: [danger]
    see: docs/two-members.md
    text: |-
      Without fencing, `failure-timeout` also makes the cluster forget a failed
      stop. The resource then counts as active, and is stopped again before it
      starts elsewhere. Enable fencing, or give the stop `on-fail: block`. This is
      not reported if all services are safe to run twice.

Fencing devices:
  no-fencing-device:
    severity: [danger]
    text: |-
      No fencing device lists the node's name, or all that do are disabled or
      banned from all other nodes. Its watchdog does not fence it either:
      `fencing-watchdog-timeout` is not set, or the node has levels that do not
      end with `watchdog`. When the node fails, its services start nowhere.
  fencing-level-fails:
    severity: [danger]
    text: |-
      A level names a device that does not list the node, so the level always
      fails.
  fencing-same-target:
    severity: [danger]
    text: |-
      Two nodes are fenced through the same management controller, outlet or
      virtual machine, so fencing one of them turns the wrong machine off. The
      usual causes are a copied `ip`, a repeated port in `pcmk_host_map`, a fixed
      `plug` for several nodes, and a controller whose `pcmk_host_list` is missing
      or names several nodes. Addresses are compared as text; host names are not
      resolved.
  fencing-address-missing:
    severity: [danger]
    text: |-
      A device for a management controller has no `ip`, so it can fence no node.
  fencing-address-invalid:
    severity: [danger]
    text: |-
      The `ip` of a fencing device is malformed, as in `192.0.2.333`, or includes
      a prefix length. Host names are not looked up.
  fencing-device-omitted:
    text: |-
      A node has fencing levels, and a device that could fence it is in none of
      them. That device is never tried.
  fencing-cuts-one-supply:
    severity: [danger]
    text: |-
      Two power switches list a node, but are not in the same level. One of them
      then suffices for a fencing, although the node keeps running on its other
      power supply. Put both into one level.
  fencing-only-observes:
    severity: [danger]
    text: |-
      A device that only observes, such as `fence_heuristics_ping`, shares no
      level with one that fences, so it is never used. Or a node depends on
      `fence_kdump` alone, which succeeds only after a crash of its kernel.
  fencing-leaves-services:
    severity: [danger]
    see: docs/fencing.md
    text: |-
      A device such as `fence_scsi` leaves a node running, and no device in its
      level cuts the power. An address or another service without a disk can then
      run twice. A signer with a handover starts nowhere else until the node
      returns, or you run `drover stonith confirm`. Suppress this finding if you
      accept that wait, and each other service that it names is harmless without
      the storage or network that the device cuts off.
  fencing-needs-host:
    severity: [danger]
    see: docs/fencing.md
    text: |-
      Every way of fencing a virtual machine needs its hypervisor, as `fence_pve`
      and `fence_virsh` do. When the host fails, nothing can confirm that its
      guest is off. Add a device that turns the host off. Without a signer, you can
      instead add a witness, and make `watchdog` the last level.
  signer-needs-virtual-watchdog:
    severity: [danger]
    see: docs/guarantees.md
    text: |-
      The cluster has a signer, and a virtual machine whose last fencing level is
      `watchdog`. That watchdog stands still while the machine is paused, even if
      the hypervisor emulates it, so the signer can run twice afterwards. Prefer
      a device that turns the host off.
  fencing-shares-power:
    severity: [danger]
    text: |-
      Every way of fencing the node needs its management controller (IPMI, iLO,
      iDRAC, Redfish and the like) or `fence_kdump`. When the machine's power
      supply fails, fencing fails too. Make the controller level 1, and a switched
      outlet level 2.
  watchdog-is-no-fallback:
    severity: [danger]
    see: docs/fencing.md
    text: |-
      The node can be fenced only by its management controller, as in
      `fencing-shares-power`. `fencing-watchdog-timeout` is set, but that alone
      does not make the watchdog fence a node that has a device. Add a `watchdog`
      level, or a switched outlet.
  watchdog-level-fails:
    severity: [danger]
    see: docs/fencing.md
    text: |-
      A fencing level names `watchdog`, but cannot succeed. Such a level must be
      the last one, and needs `fencing-watchdog-timeout` and at least three votes.
  watchdog-unknown:
    text: |-
      A running node has a `watchdog` level, or no device, but takes no leases.
      Set `watchdog` in its site file, and load a driver without "magic close" with
      `nowayout=1`. A cluster file that states its witnesses can get this finding
      too; give the node the key `watchdog` there.
  fencing-method-cycle:
    severity: [danger]
    text: |-
      A device reboots with `method=cycle`, which reports success before the node
      is off. Use `onoff`.
  node-warning:
    text: |-
      This finding repeats any other warning of `drover status` about a node,
      including those of your own rules.

Pairs and voters:
  no-nodes:
    text: |-
      The configuration has resources, but no nodes. Nothing can run, and most
      other checks need nodes, so they report nothing.
  node-timeout-unstated:
    see: docs/fencing.md
    text: |-
      The site files have a node timeout, from `cluster init --node-timeout`, but
      the option `node-timeout` is not set. A simulation of the cluster file
      cannot know that time, so its outages are too short. Set the option too.
  no-reach:
    see: docs/two-members.md
    text: |-
      A member of a running pair has no `reach` in its site file, so only the
      fencing devices tell it whether it has a network.
  no-priority:
    text: |-
      `priority-fencing-delay` is set, but no resource has a `priority`, or only
      clones that run on several nodes and are not promotable have one. The delay
      favours no node when the cluster splits into halves.
  watchdog-in-pair:
    severity: [danger]
    text: |-
      A member of a pair can be fenced only by its watchdog, which needs a third
      vote, so the other member cannot take over. A file gets this finding only if
      it states `witnesses: []`. Add a witness or a device.
  witness-as-node:
    text: |-
      A witness of a running cluster is listed under `nodes`, although it never
      reports a state.
  voter-is-probed:
    text: |-
      In a cluster of three or more members, one member only votes: it is in
      standby from the start, or no service may run there. But a resource is still
      probed there. If the resource's software is not installed there, the probe
      and the following stop can fail, which gets the node fenced or blocks the
      resource. Make it a witness, or add a ban with `discovery: never`.

Bans:
  single-node:
    text: |-
      Bans, `symmetric-cluster: false` or exclusive discovery leave a service one
      node, so it cannot fail over. If the service has such a restriction of its
      own, the bans of the resources that it must run with count too. Bans that
      depend on a changing attribute, such as that of a ping resource, do not
      count. A node in standby does not count as a possible node.
  no-node:
    text: |-
      Bans, `symmetric-cluster: false` or exclusive discovery leave a service no
      node, or only nodes in standby, so it stays stopped.
  single-node-to-promote:
    see: docs/drbd.md
    text: |-
      Bans leave a clone only one node for its promoted role, so that role cannot
      fail over. Nodes in standby do not count. Check that the data on another
      node is current, and then remove the ban of the promoted role from that
      node. DRBD's handler lifts its own ban (`drbd-fence-by-handler-…`) after the
      resynchronization.
  no-node-to-promote:
    text: |-
      Bans leave a clone no node for its promoted role, or only nodes in standby,
      so no instance is promoted. Check the data before you remove a ban, as for
      `single-node-to-promote`.
  negative-score:
    text: |-
      The location scores of a service for a node add up to less than 0. That acts
      as a ban: the service does not start there, even if no other node is left.
      To make the node the last resort, give the other nodes a positive score
      instead. This is not reported if a colocation, or the score of a group's
      member, could outweigh the negative score.
  move-not-cleared:
    text: |-
      A constraint that a move or ban command of Drover or Pacemaker has created
      is still in force. A ban prevents a failover to its node, and a move makes
      the service return after a failover. Run `drover resource clear`.

Placement:
  colocated-with-any-instance:
    text: |-
      A resource is colocated with a promotable clone without a role, so it can
      run beside a replica. Add `with-role: Promoted`.
  moves-important-service:
    text: |-
      A resource must run with a service that has a higher `priority`, or must
      stay apart from it, or is a member of its group. If the resource keeps
      failing, the healthy service is moved for its sake. Set `influence: false`
      in the colocation, or `critical: false` on the resource. The failing
      resource then stays stopped instead.

      A mandatory colocation with a role of a promotable clone, or with the
      address of its promoted instance, moves the promoted role in the same way.
      Addresses and the users of a DRBD device are not reported, because the role
      is of no use without them.
  groups-share-node:
    severity: [advice]
    text: |-
      The cluster has as many members as groups that may run on every node, no
      colocation names a group, and `placement-strategy` is `default`. A failover
      puts two groups on one node. Add a colocation with `-INFINITY` if that must
      not happen.
  no-stickiness:
    severity: [advice]
    text: |-
      A service that can move has a `resource-stickiness` of 0, the default in a
      CIB. When a failed node returns, the service may be interrupted a second
      time, only to move back.
  moves-back:
    severity: [advice]
    text: |-
      The location score of a service for one node exceeds its score for another
      node by more than its stickiness. After a failover, the service is stopped
      again as soon as its preferred node returns. Of clones, only those with role
      commands are reported: their own stickiness does not keep the promoted role
      in place against a score for `role: Promoted`. Only the stickiness of a
      resource that is colocated with that role does.
  no-migration-threshold:
    severity: [advice]
    text: |-
      A monitored service has no `migration-threshold`, as in a CIB. However often
      its monitor fails on a node, it restarts there, if the start succeeds. A
      clone that is not promotable is reported only if a mandatory colocation ties
      it to a service that can move. A group is not reported if one of its members
      has a threshold. A monitor of the unpromoted role does not count.
  failures-never-expire:
    text: |-
      A monitored service has a `migration-threshold`, but neither a
      `failure-timeout` nor retries. Failures that are months apart add up, and ban
      it from one node after the other. In the end it stays stopped until
      `drover resource cleanup`. Set `failure-timeout`, or accept the finding if an
      operator must inspect a node before the service returns to it.
  moves-back-and-forth:
    text: |-
      `migration-threshold` is at most 3, `failure-timeout` at most 30 minutes,
      and the stickiness is 0 or below a location score. The service can return to
      a faulty node whenever its failures there expire. Raise the stickiness.
  no-order-after-promotion:
    text: |-
      A resource must run with a promoted instance, but no order, direct or
      indirect, makes it wait for the promotion. A file system on DRBD then fails
      to mount, or prevents the demotion. Add
      `order: [promote CLONE, start RESOURCE]`. IP addresses, optional colocations
      and resources that are ordered before the clone are not reported.
  order-action-omitted:
    text: |-
      An order omits its second action, which is then the same as the first. So
      `order: [stop db, web]` does not delay the start of `web`. Write
      `start web`, or name the other action if you mean it. In a CIB, set
      `then-action`, also after `promote` and `demote`.
  location-option-ignored:
    text: |-
      A location has both `role` and `rules`, or it uses `where` or `rules` and
      one of its sets has a `role` or `score`. Drover ignores these options, and
      uses the role and score of each rule. As a result, a ban that should only
      prevent a promotion stops the instance. Move the options to the entry that
      contains `where`, or to each `<rule>` in a CIB. If sets need different
      values, give each set its own location.

Disks and addresses:
  disk-not-colocated:
    text: |-
      No group or mandatory colocation, direct or indirect, keeps a service on the
      node of its disk. An order alone does not choose a node.

      A disk is a `Filesystem`, a mount unit, or a volume such as `LVM-activate`
      or DRBD. A resource counts as its user if:

      - one of its parameters names a path on the disk, or the disk is mounted at
        `/var/lib/NAME` or `/srv/NAME` of its unit or agent;
      - it is ordered after the disk itself; or
      - it must run with a file system for which no other application waits.
  disk-not-ordered:
    text: |-
      A service does not wait for its disk, or its group lists the disk after it.
      It starts on an empty directory, and keeps the disk busy when that must
      stop.
  disk-without-service:
    text: |-
      A writable file system that can move is tied to no application, and some
      application has no file system. Put both into a group.
  disk-in-clone:
    severity: [broken]
    text: |-
      A clone mounts a file system such as ext4 or XFS, which only one node may
      mount. The agent refuses that.
  disk-mounted-twice:
    severity: [danger]
    text: |-
      Two resources mount the same `device` with such a file system, and can run
      on different nodes. That corrupts a shared disk.
  disk-mounted-at-boot:
    severity: [danger]
    text: |-
      A node's `/etc/fstab` mounts such a file system, so a node that boots
      corrupts it. Remove the entry, or give it the option `noauto`.
  drbd-without-fencing:
    severity: [danger]
    see: docs/drbd.md
    text: |-
      A DRBD resource lacks `fencing resource-and-stonith` or the handler
      `fence-peer`, and has no `quorum`. A failover can then lose writes.
  address-invalid:
    severity: [broken]
    text: |-
      The address of an `IPaddr2`, `IPaddr` or `IPv6addr` resource is malformed or
      includes a prefix length, as in `192.0.2.10/24`, or its `cidr_netmask` does
      not fit an IPv4 address.
  address-reserved:
    text: |-
      An IPv4 address is the network or broadcast address of the subnet that its
      `cidr_netmask` gives.
  address-of-fencing-device:
    severity: [danger]
    text: |-
      A resource adds the address of a management controller or power switch, so
      requests to fence no longer reach that device.
  address-duplicate:
    text: |-
      Two enabled resources add the same address. Link-local IPv6 addresses, and
      those with `nic: lo`, are not reported.
  address-not-colocated:
    text: |-
      An address is ordered before or after a service, or after a promotion, but is
      colocated with none. Clients can then reach a node without the service, or an
      unpromoted instance.

Health:
  health-below-stickiness:
    text: |-
      A score that should move a service away from an unhealthy node does not
      exceed the service's stickiness plus the lead of its preferred node in
      location scores, so the service stays there. The score is that of a location
      with a condition on a node attribute, that of a ping resource, or
      `node-health-red`. A group's stickiness is the sum over its members. Give
      the unhealthy node a lower score, or raise the `multiplier` of the ping
      resource.
  health-ignored:
    text: |-
      There are `#health` attributes, node checks or health agents, but
      `node-health-strategy` is `none`, so no service leaves an unhealthy node.
      Set a strategy, as described for `all-nodes-red`. This is not reported if a
      location constraint tests a `#health` attribute.
  all-nodes-red:
    see: docs/health-checks.md
    text: |-
      A node check or health agent runs on every node of a service, and a red node
      may not run that service. A fault that all nodes share, such as a dead
      router, then stops it everywhere. With `node-health-strategy: progressive`,
      `node-health-red: -10000` and a `node-health-base` of 10000 times the number
      of node checks, services leave a red node only for a better one. Do not set
      `node-health-base` with `symmetric-cluster: false`, because its positive
      score would allow every service on every node. Accept the finding if a
      service does harm on a red node.
  ping-bans-all-nodes:
    text: |-
      A location bans a node as soon as one target of a ping resource does not
      answer. When that target fails, the service stops everywhere. List several
      targets and ban only a node that reaches none, or use the attribute as a
      `score-attribute`.
  check-never-runs:
    severity: [broken]
    text: |-
      A health check has `role: Promoted`, but its resource is in no promotable
      clone.
  check-asks-floating-address:
    text: |-
      A health check of a clone connects to an address that the cluster moves. A
      broken backup then passes, and a failure of the active instance restarts all
      of them. Let each instance check itself, on `127.0.0.1`.
  check-failures-expire:
    text: |-
      `failure-timeout` is so short that a failure can expire before the health
      check of the restarted service fails again. A service that hangs after each
      start then never reaches its `migration-threshold`. The time that a check
      needs to fail again is the longer one of `startup` and `advances-within`,
      plus `failures` times the sum of `interval` and `timeout`.
  progress-not-compared:
    severity: [advice]
    see: docs/health-checks.md
    text: |-
      A health check has `advances-within`, but no other node publishes a value to
      compare with, because no clone or second resource sets the check's
      `attribute`. The check then fails whenever the value stops, so a halted
      chain restarts and moves a healthy validator. Accept the finding for a
      counter that cannot be compared between nodes.
  health-exemption-ignored:
    text: |-
      `allow-unhealthy-nodes` is set inside a clone or group, where it has no
      effect. A health agent then stops on the node whose recovery it should
      report. Set the option on the outermost resource.
  roles-unused:
    severity: [broken]
    see: docs/validator.md
    text: |-
      A resource has role commands, but is in no promotable clone, so it is never
      promoted.

Handover:
  signer-without-handover:
    severity: [danger]
    see: docs/validator.md
    text: |-
      A resource looks like the signer of a blockchain, but has no handover, so it
      can sign twice after a move. Its name or unit has a word such as
      `validator`, `signer` or `peer`; it has an option of signers, such as
      `x-drover-data-directory`; or it has a `block-time` check, and a resource
      with such a check must avoid it. Suppress this finding if the resource
      signs nothing, or if all machines use one record of signatures, such as that
      of a remote signer.
  signer-without-key-check:
    severity: [danger]
    see: docs/validator.md
    text: |-
      A signer of ICON or CometBFT lacks `x-drover-validator-address` or
      `x-drover-follower-key-file`, so a follower with a copy of its key can sign
      beside it. Set both, or `x-drover-remote-signer: true` if a remote signer
      keeps the record of signatures.
  signer-without-data-directory:
    severity: [danger]
    see: docs/validator.md
    text: |-
      A signer of ICON or CometBFT lacks `x-drover-data-directory`, so nothing shows
      that its follower keeps the signer's database current. On an old database, it
      signs old heights again. Set the option. Role commands do not need it.
  signer-without-watermark:
    severity: [danger]
    see: docs/ethereum.md
    text: |-
      A signer of Ethereum lacks `x-drover-watermark-program`, and only a watermark
      prevents a vote that surrounds an earlier one. Add it to the unit and set the
      option, or set `x-drover-remote-signer: true` if a remote signer keeps the
      record of signatures.
  watermark-not-in-unit:
    severity: [danger]
    see: docs/ethereum.md
    text: |-
      No start command of a signer's unit names its `x-drover-watermark-program`.
      Correct the unit on each node. If a script runs that program, name the script.
  signer-with-restart-policy:
    severity: [danger]
    see: docs/validator.md
    text: |-
      A signer's Compose file has a restart policy, with which the engine can start a
      second signer when a fenced machine boots. Remove the line on each node.
  mount-depends-on-shell:
    severity: [danger]
    see: docs/services.md
    text: |-
      A mount of a Compose project uses `~`, `HOME` or `PWD`. Drover runs Compose
      without them, so the service would not find its data. Write an absolute path,
      or one that begins with `./`.
  handover-margin-invalid:
    severity: [broken]
    see: docs/validator.md
    text: |-
      The margin of a handover is 0, longer than a day, or no duration. No block
      then ends the signer's wait. A running cluster rejects such a margin.
  handover-without-follower:
    severity: [broken]
    text: |-
      No `block-time` check sets the signer's attribute while it waits, so it
      never begins on another node. A check does not run during the wait if it has
      `role: Promoted`, or belongs to a signer that is not promotable, or to a
      later member of that signer's group. The members of a group inherit its
      options, so set the margin on the signer itself.
  handover-in-clone:
    severity: [broken]
    text: |-
      A signer with a handover is in a clone that lets several instances sign. All
      but one of them would wait for ever.
  handover-attribute-shared:
    severity: [danger]
    see: docs/validator.md
    text: |-
      Several followers set the attribute for which a signer waits. A block that
      the signer's own database lacks can then end the wait. Give each follower
      its own attribute.
  handover-margin-too-short:
    severity: [danger]
    text: |-
      A signer waits for block times of Ethereum, and its margin does not exceed
      32 slots. It can then vote twice in one epoch. Suppress this finding on a
      network with shorter epochs.

Maintenance:
  maintenance-on:
    see: docs/maintenance.md
    text: |-
      The cluster, a node or a resource is in maintenance, a resource is
      unmanaged, or `stop-all-resources` is on. The affected resources are neither
      restarted nor moved after a failure.
  standby-prevents-failover:
    text: |-
      A node is in standby, and at most one node is not, so services have no node
      to fail over to.

Operations:
  no-monitor:
    text: |-
      A resource of a CIB, or its unpromoted role, has no enabled recurring monitor,
      so its death goes unnoticed. Fencing devices and connections to remote nodes
      are not reported. A monitor that never runs does not count, even in a cluster
      file: one with `role: Started` in a promotable clone, or with
      `role: Unpromoted` outside of one.
  no-promoted-monitor:
    text: |-
      A promotable resource has no monitor with `role: Promoted`. Add one with an
      interval of its own.
  stop-timeout-too-short:
    see: docs/services.md
    text: |-
      The stated timeout of a stop is below the one that the agent recommends,
      or below `TimeoutStopSec` of its unit on a node. A stop that exceeds its
      timeout fails, which gets the node fenced or blocks the resource. For a unit
      that only launches its service, set both to the time that its stop commands
      need: the stop fails after either, because systemd cannot kill that service.
  timeout-too-short:
    severity: [advice]
    text: |-
      The stated timeout of a start, monitor, promotion or demotion is below the
      one that the agent recommends. Under load, the operation can time out, and
      a healthy resource then counts as failed.
  failure-timeout-too-short:
    severity: [advice]
    text: |-
      `failure-timeout` is shorter than the timeout of an operation, so failures
      can expire during the recovery. The resource may then never reach its
      `migration-threshold`, and keep restarting on a faulty node. Raise
      `failure-timeout`, for example to ten times the longest timeout.

Agents and units:
  agent-missing:
    severity: [blocks-change, broken]
    text: |-
      A node that may run the resource lacks its agent. When a file is checked,
      the finding means that this machine lacks the agent, but has other agents of
      the same provider, or one with a similar name. If a unit is masked, run
      `systemctl unmask` for it.
  parameter-unknown:
    severity: [blocks-change]
    text: |-
      The resource sets a parameter that its agent's metadata do not list, for
      example because the name is misspelt. For a fence agent, a dash may stand
      for an underscore.
  parameter-missing:
    severity: [blocks-change]
    text: |-
      A parameter that the agent requires is not set.
  parameter-invalid:
    severity: [blocks-change, broken]
    text: |-
      A value is not among those that the agent's metadata list. For a fence
      agent and Drover's PostgreSQL agent, numbers and booleans are checked too:
      a `delay` must be `10`, not `10s`.
  starts-at-boot:
    severity: [danger]
    text: |-
      A node starts a service at boot, even while it runs on another node. No
      guard prevents that for an init script, for a unit whose guard is turned
      off or whose service runs in other units, or for a project whose restart
      policy Podman cannot remove.
  stop-undone-by-trigger:
    see: docs/services.md
    text: |-
      A socket, timer or path unit can start a cloned unit again after its stop,
      or make that stop fail. Set `x-drover-refuse-foreign-starts`, or disable and
      stop the other unit.
  unit-hides-containers:
    see: docs/services.md
    text: |-
      A unit with `Type=oneshot` or `RemainAfterExit=yes` starts or stops
      containers. It stays active when they die. Use a Compose resource, or
      guard a unit that names its containers in its own commands.
  unit-stop-unconfirmed:
    severity: [danger]
    see: docs/services.md
    text: |-
      A unit with `Type=oneshot` or `RemainAfterExit=yes` has no stop command, or
      only ones with the prefix `-`. Its stop succeeds even if the service that it
      has launched still runs.
  unit-abandons-container:
    severity: [danger]
    see: docs/services.md
    text: |-
      The `ExecStart` of a unit is the client of a container engine, and the unit
      has no stop command that can fail. If the client dies, the container keeps
      running. Drover then depends on the engine, and a node that runs an earlier
      release of Drover does not notice the container at all. Name the container,
      and stop it in `ExecStop`.
  unit-leaves-processes:
    see: docs/services.md
    text: |-
      A unit has `KillMode=process` or `none`, as Debian's `cron`, `ssh` and
      `docker` do. If a process of the unit, such as a job or session, survives
      the stop, Drover counts the stop as failed. Change `KillMode`, or allow such
      processes.
  unit-stop-waived:
    severity: [danger]
    text: |-
      A resource has `x-drover-allow-unconfirmed-stop`, so its service may run on
      two nodes after a failed stop command.
  unit-is-target:
    severity: [danger]
    see: docs/services.md
    text: |-
      The unit is a target. It stays active when a unit behind it fails, and its
      stop ends only the units with `PartOf=`. Drover refuses foreign starts
      only of the target itself, not of its services. Make each unit a resource,
      and put them into a group.
  unit-changes-cluster:
    text: |-
      A start or stop command of a unit changes the cluster with `pcs`, `crm`,
      `crm_resource`, `drover` or the like. Use a constraint instead. Scripts that
      the unit calls are not read.
  secret-file-missing:
    severity: [broken]
    text: |-
      A node cannot read the file that a `secret-file:` names, or the file does
      not have exactly one line. That node cannot use the fencing device, probe
      and run the resource, or pass the health check.

Settings without effect:
  protection-absent:
    severity: [danger]
    see: docs/validator.md
    text: |-
      A service lacks a protection. A unit that signs needs role commands or
      `x-drover-refuse-foreign-starts`, and no engine may be able to start its
      containers at boot.

      More often, an option is set, but does not act. This concerns
      `x-drover-refuse-foreign-starts`, `x-drover-other-signer-exit-codes`, the
      options of the handover, and the options `x-wait-after-fencing`,
      `x-max-lag`, `x-quarantine` and `x-failover-interval` of shipped policies.
      The finding names one of these causes:

      - The name is misspelt, or the value is invalid.
      - The option stands in the wrong place, such as `parameters`, or on a
        resource that cannot use it, such as a guard on a Compose project.
      - No loaded rule reads it. Apply the policy that the finding names. To check
        a file with its policy, add `--rules DIR`.
      - A node cannot write a guard, or an assertion of the unit bypasses the
        guard.

      `config apply` and commands such as `resource meta` show the finding when
      they add it. `drover status` shows it until you correct or suppress it.
  retry-after-expiry:
    see: docs/services.md
    text: |-
      `x-drover-retry-after` is longer than `failure-timeout`, so the failures
      expire before the first retry.
  retry-prevented:
    text: |-
      A service has `x-drover-retry-after`, but its start and all its monitors
      have `on-fail: stop`, after which it is not retried.
  setting-without-effect:
    severity: [broken, warning, advice]
    text: |-
      Any other setting does nothing, or something else than it says. The finding
      gives the position, the cause, and what to write instead. It is `advice` if
      the setting is harmless, like the options that only Pacemaker reads, and
      `broken` if a resource cannot start.

      These are the kinds of such settings, with examples:

      - a misspelt name: an unknown `x-drover-` option, the attribute `stanby`, a
        key of a bundle, a parameter of a Compose project, a node or attribute in a
        condition or colocation
      - the wrong place: `target-role` under `parameters`, any parameter of a
        systemd unit, `action` of a fencing device, `secret-file:` in a command
      - a missing prerequisite: `promoted-max` without `promotable`,
        `node-health-red` without its strategy, an option of a shipped policy
        without that policy, `utilization` without a `placement-strategy`
      - a value that is not followed: `on-fail: standby` for a stop,
        `no-quorum-policy` in a pair, a negative stickiness, a duration of 50 days
      - a condition: a node attribute in `options`, an agent in a location, `9.5`
        with `type: integer`, a set that another one always hides
      - a constraint: a colocation of two tags, a mandatory order after an
        optional one, a pattern that matches only a member of a group
      - a fencing level: a pattern that matches no node

      Your own `x-` options are reported only if no rule reads them, and their
      name is almost that of a known option. Among node attributes, capacities and
      the parameters of agents, a single word such as `timeout` is not taken for a
      misplaced option.
  cannot-promote:
    severity: [broken]
    see: docs/validator.md
    text: |-
      A promotable clone contains a systemd unit, init script or Compose project
      without role commands. The service runs in full on every node of the clone,
      and each promotion fails. A simulation does not show that, because its
      agents succeed at every action.

Parts that need Pacemaker:
  needs-dlm:
    severity: [blocks-migration]
    see: docs/pacemaker.md
    text: |-
      The resource needs DLM and Corosync: `controld`, `lvmlockd`, `clvm`, a GFS2
      or OCFS2 file system, or a shared volume group. It does not work under
      Drover, and blocks a migration from Pacemaker. Use the storage from one node
      at a time.
  needs-sbd:
    severity: [blocks-migration]
    see: docs/fencing.md
    text: |-
      A fencing device needs SBD, or `have-watchdog` shows that Pacemaker has used
      it. SBD runs only with Corosync, and blocks a migration from Pacemaker. Use
      another device, or watchdogs.
  agent-needs-pacemaker:
    severity: [broken]
    text: |-
      The resource fails without Pacemaker or Corosync: a fencing plugin of
      cluster-glue such as `external/ec2`, `fence_scsi` without a `key`,
      `booth-site`, an external agent of `ClusterMon`, or a parameter that
      `cibsecret` keeps. `drover migrate` also reports the handlers of DRBD and
      SAP HANA, and agents that call unsupported tools.
  bundle-with-resource:
    severity: [broken]
    text: |-
      A bundle has a resource inside, which works only in the simulator. Let the
      container start the service itself.

Suppressions:
  invalid-suppression:
    see: docs/simulate.md
    text: |-
      A suppression names no existing check, or gives no reason. It has no effect.
  unused-suppression:
    text: |-
      A suppression matches no finding, and would hide a later mistake. Remove it.
      A suppression for a check of agents or units is reported only if all agents
      and units could be checked.
