# Explains the problems of `status`, which ProblemId lists: by topic, then by id.
# `drover explain ID` prints an entry. After a change, run src/test/manual/generate.
#   text      what it means and what to do; printed as it is, so break lines before 80 characters of text
#   see       a page of the manual that says more

Resources:
  resource-failed:
    see: docs/troubleshooting.md
    text: |-
      An operation of a resource has failed, and has not been cleaned up. The
      service may run again, but its failures count towards `migration-threshold`.
      Fix the cause, and then run `drover resource cleanup RESOURCE`.
  resource-blocked:
    see: docs/troubleshooting.md
    text: |-
      The cluster leaves a resource alone after a failure, and does not start it
      elsewhere, because it may still run. Repair or stop the service yourself,
      and then run `drover resource cleanup RESOURCE`.
  resource-unhealthy:
    see: docs/health-checks.md
    text: |-
      The health checks of a resource have failed, and have not passed since.
      `drover resource check RESOURCE` runs them now, and shows the response.
      Repair the service, or correct its check.
  check-failed:
    see: docs/health-checks.md#only-report-a-failure
    text: |-
      A health check with `on-fail: report` has failed, which restarts and moves
      nothing. `drover resource check RESOURCE` runs it now, and shows the response.
  resource-stopped:
    see: docs/troubleshooting.md
    text: |-
      A resource should run, but does not. `drover why RESOURCE` names the cause,
      and the changes that would start it.
  resource-not-promoted:
    see: docs/troubleshooting.md
    text: |-
      A promotable clone has no promoted instance. `drover why RESOURCE` says why.
      Check the data before you force a promotion: an agent withholds its
      promotion score from an outdated replica, or marks its node with the
      attribute `ineligible-RESOURCE`.
  single-copy:
    see: docs/troubleshooting.md
    text: |-
      The primary has marked all other nodes with `ineligible-RESOURCE`, because
      they may lack its latest data. If it fails now, the service waits for it.
      The primary removes a mark when that node has caught up. If you remove it
      yourself, a failover can lose data.
  resource-not-serving:
    see: docs/monitoring.md
    text: |-
      A service runs, but its agent reports that it does not serve, such as a
      database whose commits wait for a standby. The cluster moves nothing because
      of that. Remove the cause that `status` names, or end such a wait with
      `drover resource continue-alone`.
  resource-progress:
    see: docs/monitoring.md
    text: |-
      An agent reports what its instance is doing or waiting for, such as a long
      recovery. The report says whether you need to act.
  resource-unmanaged:
    see: docs/maintenance.md
    text: |-
      `is-managed` or `maintenance` keeps the cluster from recovering a resource.
      When your work is done, run `drover resource manage RESOURCE`, or end the
      maintenance.
  resource-unstable:
    text: |-
      Within 15 minutes, a resource has moved six times because of scores or
      failures, or one operation has failed six times on a node. The cluster does
      not slow this down. Repair the service, or give it a stickiness that exceeds
      the changing score.
  resource-pinned:
    see: docs/maintenance.md
    text: |-
      The constraint of a move is still in force, so the service returns to that
      node after each failover. Run `drover resource clear RESOURCE`.
  resource-banned:
    see: docs/maintenance.md
    text: |-
      The constraint of a ban is still in force, so the service cannot fail over
      to that node. Run `drover resource clear RESOURCE` when the node may run it
      again.
  removed-resource-active:
    text: |-
      A resource is no longer configured, but could not be stopped. Stop the
      service yourself, and then run `drover resource cleanup RESOURCE`.
  start-waiting:
    see: docs/troubleshooting.md
    text: |-
      The start of a resource waits for a probe, a guest node or other actions.
      `drover why RESOURCE` says for which.
  operation-overdue:
    text: |-
      An operation has no result after its timeout. Its node or disk may hang.
      Read the log on that node with `journalctl -u drover`.
  request-held:
    see: docs/writing-rules.md
    text: |-
      A command such as a standby or a move has not taken effect, because the
      resource is unmanaged, blocked, or held in place by a policy. The command is
      stored, and takes effect when that hold ends.
  gate-refusal:
    see: docs/guarantees.md
    text: |-
      The safety gate refuses a start or promotion, because the service may still
      be active on another node. Make sure that it has stopped there, and then run
      `drover resource cleanup RESOURCE`.
  double-run:
    text: |-
      A resource was active on several nodes, and `multiple-active` keeps it
      stopped. Find out what started the extra copy and prevent that, and then run
      `drover resource cleanup RESOURCE`.
  never-seen-running:
    see: docs/services.md
    text: |-
      A service has been started, but its default monitor has never found it
      running. It may be a job that should exit, so Drover leaves it alone.
      Restart it, or disable the monitor of such a job.
  job-failed:
    see: docs/services.md
    text: |-
      The unit that a timer starts has failed. The timer keeps running, and this
      counts as no failure of its resource. `drover why RESOURCE` shows the job's
      journal. After a run has succeeded, or after `systemctl reset-failed JOB`,
      run `drover resource cleanup RESOURCE`.
  foreign-start:
    see: docs/services.md
    text: |-
      Something other than the cluster has started a Compose project or an
      unguarded unit, which can make it run twice. Find out what did.
  start-guard-failed:
    see: docs/services.md
    text: |-
      A node cannot install the guard with which systemd refuses starts from
      outside the cluster, or cannot make sure that no engine starts the
      containers of a unit or project. The service can then run twice. Fix the
      cause that `status` names.
  starts-at-boot:
    see: docs/services.md
    text: |-
      A node starts a service at boot, even while it runs on another node, and
      no guard prevents that. Turn it off, for a unit or an init script with
      `systemctl disable NAME`: only the cluster may start it.
  protection-absent:
    text: |-
      An option that should protect a service has no effect, or a unit that
      signs has no guard. `drover cluster verify` shows the place and the remedy.

Signers:
  other-signer:
    see: docs/validator.md
    text: |-
      A signer has detected another one with its key, or the key answers on a node
      that may not sign. The signer now signs nowhere, but a key that answers in
      maintenance is only reported. Find and stop the other signer before you run
      `drover resource cleanup RESOURCE`.
  follower-has-key:
    see: docs/validator.md
    text: |-
      A follower had loaded the validator's key, and may have signed. It is stopped,
      so the signer cannot fail over to its node. Give it a key of its own on every
      node, and then run `drover resource cleanup RESOURCE`.
  signer-lacks-key:
    see: docs/validator.md
    text: |-
      The signer's client reports another key than `x-drover-validator-address`.
      Either the validator is not signing, or that option is wrong, and protects
      nothing.
  follower-shares-key:
    see: docs/validator.md
    text: |-
      A follower reports the same key as its signer, so both may be signing. Nothing
      is stopped until `x-drover-validator-address` names that key. If a remote
      signer keeps the record of signatures, set `x-drover-remote-signer: true`.
  follower-database-differs:
    see: docs/validator.md
    text: |-
      A follower does not have the database in `x-drover-data-directory` open. Its
      blocks end no wait, so the signer cannot move to its node. Correct the option,
      or the follower's directory.
  signer-database-differs:
    see: docs/validator.md
    text: |-
      A signer runs with a database outside `x-drover-data-directory`, which no
      follower keeps current. Correct the option. If the signer's own directory is
      wrong, first move it away, because that directory has its record of votes.
      It then returns to that node only after a cleanup.
  database-unconfirmed:
    see: docs/validator.md
    text: |-
      A node cannot look at the open files of a signer or follower, for example
      because the client runs in a virtual machine. Its blocks still count, so make
      sure yourself that both clients use `x-drover-data-directory`.
  signer-without-handover:
    see: docs/validator.md
    text: |-
      A resource looks like a signer, but has no handover, so it can sign twice
      after a move. Add the handover, or suppress the finding of the same name if
      the resource signs nothing.
  signer-without-key-check:
    see: docs/validator.md
    text: |-
      A signer of ICON or CometBFT does not name its address and its follower's key
      file, or a remote signer. It still runs and fails over, but a follower with a
      copy of its key would sign too. Adding the options restarts nothing.
  signer-without-data-directory:
    see: docs/validator.md
    text: |-
      A signer of ICON or CometBFT does not name the directory of its database. It
      still runs and fails over, but a block in another database would end its
      wait. Adding the option restarts nothing.
  signer-without-watermark:
    see: docs/ethereum.md
    text: |-
      A signer of Ethereum names neither the program that writes its watermark nor a
      remote signer. It still runs and fails over, but without a watermark a vote
      can surround an earlier one. Adding the option restarts nothing.
  handover-waiting:
    see: docs/validator.md
    text: |-
      A signer waits until its node has a block that was produced after the
      previous signer stopped. This is part of every move, and ends by itself
      while the chain advances.
  handover-stalled:
    see: docs/validator.md
    text: |-
      A signer cannot take over, because the chain has halted, or its new node
      does not follow it. Check both. Without a new block, the signer can safely
      resume only on the node that signed last, and only if that has not rebooted.
      If the chain is merely idle, send a transaction. A wrong clock or block time
      can also put the previous signer's end into the future; the problem then
      names it.
  block-time-ahead:
    see: docs/validator.md
    text: |-
      A node reports a block time in the future. The handover compares block times
      with clocks, so correct the clocks, or the `block-time` of the check. Such a
      block ends no wait. Until ten minutes after it was replaced, it also makes a
      handover wait for a later one.
  clocks-differ:
    see: docs/validator.md
    text: |-
      The clocks of two nodes differ by more than the margin of a signer. Its next
      handover can then take much longer. Synchronize the clocks.

Nodes and fencing:
  node-unreachable:
    see: docs/troubleshooting.md
    text: |-
      A node's daemon does not answer. Check its machine and network, and read its
      log with `journalctl -u drover`. While the node still has time to return, the
      problem says when that ends.
  node-shut-down:
    text: |-
      A node was shut down normally, and can take nothing over. Run
      `systemctl start drover` there to bring it back.
  node-fenced:
    see: docs/troubleshooting.md
    text: |-
      A node was fenced, and has not returned. `drover why NODE` gives the reason.
      Fix the cause, power the machine on, and start its daemon.
  node-unfenced:
    see: docs/troubleshooting.md
    text: |-
      A node is gone without fencing, and services may still run there. Bring the
      node back, or power it off and then run
      `drover stonith confirm --it-is-off NODE`. A false confirmation can run its
      services twice.
  node-standby:
    see: docs/maintenance.md
    text: |-
      A node is in standby, so no service can fail over to it.
      `drover node unstandby NODE` ends that, unless one of your rules causes it.
  node-standby-after-failure:
    text: |-
      A failure with `on-fail: standby` has put a node in standby. Fix the cause,
      and then run `drover resource cleanup RESOURCE`.
  node-maintenance:
    see: docs/maintenance.md
    text: |-
      A node is in maintenance, so its services are not recovered.
      `drover node maintenance --off NODE` ends that.
  node-unhealthy:
    see: docs/health-checks.md
    text: |-
      A node's health is red or yellow. `drover attribute show NODE` lists its
      `#health` attributes. Repair what the failing check tests; the attribute is
      reset when the check passes.
  client-network-lost:
    see: docs/install.md#two-networks
    text: |-
      A member has no carrier on an interface for clients, or its `reach`
      addresses no longer answer. Its services move only to a member that has kept
      that network and is ready for them. If they stay although another member has
      the network by now, move them with `drover resource move`.
  node-silent:
    text: |-
      A node is reachable, but does not report its operations to the leader. Read
      its log with `journalctl -u drover`. If fencing is enabled, the node is
      fenced after another minute.
  node-changing:
    see: docs/maintenance.md
    text: |-
      A node is being added, replaced or removed. Complete that change, or run
      `drover cluster node cancel`.
  node-warning:
    text: |-
      A rule warns of a node, by a `NodeWarning` without an id of its own. The
      sentence in `status` comes from that rule.
  node-unsupported:
    see: docs/upgrade.md
    text: |-
      A node runs a release that is too old for this cluster. It may lack safeguards
      that the other nodes rely on, so changes are refused. Upgrade that node.
  fencing-pending:
    see: docs/fencing.md
    text: |-
      A node has to be fenced. Its services start elsewhere only after that has
      succeeded.
  fencing-failed:
    see: docs/troubleshooting.md
    text: |-
      The fencing of a node has failed. Its services cannot start elsewhere, and
      the cluster keeps trying. Repair the device. Or power the node off yourself,
      and only then run `drover stonith confirm --it-is-off NODE`.
  fencing-device-missing:
    see: docs/fencing.md
    text: |-
      No usable device can fence a node. If the node fails, its services stay
      down. Configure an enabled device that lists it in `pcmk_host_list` or
      `pcmk_host_map`.
  fencing-device-failed:
    see: docs/fencing.md
    text: |-
      A device that a failover needs has failed. Repair it, try it with
      `drover stonith test`, and clean up its failures.
  pair-without-fencing:
    see: docs/two-members.md
    text: |-
      A member of a pair cannot cut the power of the other one. It therefore waits
      for an operator instead of taking over. Enable fencing with a device that
      cuts the power, or add a witness.
  reach-lost:
    see: docs/two-members.md
    text: |-
      None of a member's `reach` addresses answers. The member takes its own
      network for broken, and does not fence the other one. Repair the network, or
      correct `reach` in its site file.
  signer-with-restart-policy:
    see: docs/validator.md
    text: |-
      A signer's Compose file has a restart policy. Drover removes it from the
      container, but each `compose up` brings it back for some seconds, and a loss of
      power in that time starts a second signer at boot. Remove the line.
  mount-depends-on-shell:
    see: docs/services.md
    text: |-
      A mount of a Compose project uses `~`, `HOME` or `PWD`, so it can differ from
      the one that you get in a shell. `status` names the path that Drover mounts.
      Write that path into the file, and the service keeps its data.
  disk-mounted-at-boot:
    see: docs/quick-start.md
    text: |-
      A node's `/etc/fstab` mounts the disk of a resource, which corrupts it if
      another node uses it then. Remove the entry.
  drbd-without-fencing:
    see: docs/drbd.md
    text: |-
      A DRBD resource lacks the settings that keep an outdated disk from being
      promoted, so a failover can lose writes. Add them.
  examination-failed:
    see: docs/monitoring.md
    text: |-
      A node has examined what it would need in a failover, and could not run a
      service, or could not fence another node. Repair what `status` names; the
      next examination notices the repair.
  examination-notice:
    see: docs/monitoring.md
    text: |-
      A check or agent reports something that needs attention, but does not
      prevent a failover.
  switchover-obstacle:
    see: docs/monitoring.md
    text: |-
      An agent reports that a switchover away from its instance would take long, or
      would leave the service impaired. Drover refuses switchovers meanwhile, but a
      failover is not affected. Remove the cause, or wait until it has ended.
  daemon-not-enabled:
    text: |-
      A node runs Drover, but systemd would not start it at the next boot. The
      node would stay out of the cluster after a reboot or a fencing. Run
      `systemctl enable drover` there.
  daemon-restarting:
    text: |-
      A daemon has had three unplanned restarts in five minutes. If it keeps
      exiting soon after its start, its node counts as lost. Read its log with
      `journalctl -u drover`.
  link-down:
    text: |-
      One of the links to a node is down. The cluster uses the others. Repair it,
      because the node is lost when its last link fails.
  node-timeout-tight:
    see: docs/fencing.md
    text: |-
      Nodes were almost lost several times. A slightly longer pause would get a
      healthy node fenced. Remove the cause of the pauses, or raise
      `node-timeout`.
  disk-space-low:
    text: |-
      A node has less than 500 MB left for its data. Free some space: a member
      with a full disk cannot store the cluster state.
  disk-failed:
    see: docs/reference/behaviour.md
    text: |-
      A member cannot write the cluster state. It keeps its services, but its vote
      does not work. Check whether its disk is full, read-only or hanging.
  disk-slow:
    see: docs/reference/behaviour.md
    text: |-
      Most syncs of a member take 250 ms or more, which delays elections and
      actions. Reduce the load on that disk, or give the data directory a disk of
      its own.

The cluster:
  cluster-maintenance:
    see: docs/maintenance.md
    text: |-
      The whole cluster is in maintenance. No service is recovered until you run
      `drover property unset maintenance-mode`.
  cluster-stopped:
    text: |-
      `stop-all-resources` is set. All managed services stay stopped until you
      unset that option.
  migration-unfinished:
    see: docs/pacemaker.md
    text: |-
      A migration from or to Pacemaker is in progress. Drover neither manages nor
      fences meanwhile, so complete it soon.
  pacemaker-conflict:
    see: docs/pacemaker.md
    text: |-
      Pacemaker runs on a node, or could run there. Two cluster managers could
      each start the same service. Stop and mask Pacemaker and Corosync on that
      node.
  no-leader:
    see: docs/troubleshooting.md
    text: |-
      Enough members reach each other, but none leads. Nothing is recovered
      without a leader. If this lasts, check the disks, and whether a firewall
      blocks the replication port, by default 7801.
  no-quorum:
    see: docs/disaster-recovery.md
    text: |-
      Too few votes are present, or would remain. No service is started, moved or
      recovered without quorum. `drover quorum status` shows which members you
      have to bring back.
  quorum-at-risk:
    text: |-
      The loss of one more vote would end the quorum. Bring the missing members
      back before you stop another one.
  vote-missing:
    text: |-
      A member has no working vote. It regains its vote by itself once it is back,
      can write to its disk, and receives the log.
  vote-unlisted:
    text: |-
      A voter is missing from the site file. Add it there, or remove its vote with
      the command that `status` shows if it is permanently off.
  state-awaited:
    see: docs/disaster-recovery.md
    text: |-
      A member waits for another one, which may have a newer cluster state. Start
      that member. If it is lost for good, `status` shows how to continue without
      the changes that only it has. If every service is safe to run twice, a
      member of a pair continues by itself after some seconds.
  state-lost:
    see: docs/disaster-recovery.md
    text: |-
      A member of a pair has lost its copy of the cluster state. It fetches a new
      copy from the other member, so make sure that this one runs.
  state-damaged:
    see: docs/reference/behaviour.md
    text: |-
      A member's copy of the cluster state is damaged. Check its disk. The member
      fetches a new copy if another member has one; otherwise `status` shows how
      to continue from the readable part.
  state-diverged:
    see: docs/disaster-recovery.md
    text: |-
      Members have copies of the cluster state that do not come from the same
      cluster. On the member with the wrong one, stop Drover, move the directory
      that `status` names aside, and start Drover.
  state-not-stored:
    see: docs/reference/behaviour.md
    text: |-
      Too few members can store the cluster state. The leader sends no operation
      that a majority has not stored, so repair their disks or network.
  replication-address-unavailable:
    text: |-
      A member cannot listen at its replication address. Check that the machine
      has this address, and with `ss -ltnp` that no other program uses the port.
  rules-failed:
    see: docs/writing-rules.md
    text: |-
      The cluster's rules fail, or a member cannot load them. The waits and bans
      of your policy do not apply meanwhile, and a policy that fails closed starts
      nothing that it covers. A leader that cannot load the rules starts, promotes
      and moves no service, unless the manifest says `fail-closed: false`. Upgrade
      no further node. Apply a corrected policy, or run
      `drover policy apply --built-in`.
  rules-outdated:
    see: docs/upgrade.md
    text: |-
      The stored rules do not fit this release. Save them with
      `drover policy export`, correct them, and apply them again.
  safety-rule-disabled:
    see: docs/writing-rules.md
    text: |-
      The policy disables a rule that keeps a service from running twice, or where
      it must not. Remove its entry from `policy.yaml`, and apply the policy
      again.
  replaced-rule-changed:
    see: docs/writing-rules.md
    text: |-
      A built-in rule that the policy replaces has changed since it was copied.
      `drover rules check DIR` shows the change; `drover policy export DIR` saves
      the cluster's policy for that. Carry the change over if you need it, add the
      comment that the warning names to your rule, and apply the policy again.
  rule-gap:
    see: docs/writing-rules.md
    text: |-
      Your rules do not conclude a fact that Drover needs, usually because a
      replaced or disabled rule no longer covers a case. A failure without a
      response gets a fallback, which never asks for fencing; other gaps are only
      reported. Apply a policy that covers the case.

Only in predictions:
  no-recovery:
    see: docs/monitoring.md
    text: |-
      A setting such as `on-fail` would leave the service down after a failure.
      Change that setting if the service should recover without an operator.
  no-place:
    see: docs/monitoring.md
    text: |-
      No other node could take the service over. The sentence in `status` names
      the obstacle, such as a ban or a lack of capacity.
