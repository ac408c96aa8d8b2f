package dev.drover.model.problem;

import java.util.Collection;

/**
 * Words each remedy: its advice, and its command. Either may be empty. In both, {@code %1$s} stands
 * for the subject of the {@link Remedy}, and {@code %2$s} for its detail.
 */
public enum RemedyKind {
  NONE("", ""),

  /** The subject is a whole command line, which a rule or a node has supplied. */
  RUN_COMMAND("", "%1$s"),

  // Looking closer
  ASK_WHY("", "drover why %1$s"),
  REMOVE_CAUSE("remove that cause, or wait until it has ended", "drover why %1$s"),
  SHOW_FULL_STATUS("", "drover status --full"),
  SHOW_QUORUM("", "drover quorum status"),
  SHOW_ATTRIBUTES("", "drover attribute show %1$s"),
  VERIFY("", "drover cluster verify"),
  READ_LOG("", "ssh %1$s journalctl -u drover"),
  READ_OWN_LOG("", "journalctl -u drover"),

  // The clients' network
  REPAIR_NETWORK("check the cable and the switch port of %1$s, and the router", ""),
  REPAIR_NETWORK_OR_MOVE(
      "check the cable and the switch port of %1$s, and the router; if another node has the network, `drover resource move` takes a service there",
      ""),

  // Failed resources. Each cleanup names the repair that must come first.
  REPAIR_AND_CLEAN_UP(
      "fix the cause, and then clean up the failures of %1$s", "drover resource cleanup %1$s"),
  REPAIR_JOB(
      "fix the cause, run the job again or use `systemctl reset-failed` on %2$s, and then clean up %1$s",
      "drover resource cleanup %1$s"),
  REPAIR_AND_CLEAN_UP_NODE(
      "fix the cause, and then clean up that service", "drover resource cleanup RESOURCE"),
  REPAIR_BLOCKED(
      "repair %1$s on %2$s or stop it there yourself, and then clean it up; a cleanup alone does not restart a service that still runs",
      "drover resource cleanup %1$s"),
  STOP_AND_CLEAN_UP(
      "make sure that %1$s has stopped, fix the cause, and then clean up its failures",
      "drover resource cleanup %1$s"),
  STOP_OTHER_SIGNER("find and stop the other signer first", "drover resource cleanup %1$s"),
  EXPOSE_LOADED_KEY(
      "let the server of the block-time check answer /admin/system on ICON, or /status on CometBFT",
      ""),
  KEEP_ONE_SIGNER("make sure that only one client runs with the validator's key", ""),
  REPLACE_FOLLOWER_KEY(
      "first fix %1$s on every node: it needs a key of its own", "drover resource cleanup %1$s"),
  CORRECT_SIGNER_KEY(
      "correct x-drover-validator-address, or the client's key file before a restart",
      "drover resource restart %1$s"),
  NAME_SHARED_KEY(
      "if a remote signer keeps the record, set x-drover-remote-signer=true; otherwise name the address, which stops that follower",
      "drover resource meta %1$s x-drover-validator-address=%2$s"),
  CORRECT_FOLLOWER_DATABASE(
      "correct x-drover-data-directory; or give %1$s the signer's directory, and restart it",
      "drover resource restart %1$s"),
  CORRECT_SIGNER_DATABASE(
      "correct x-drover-data-directory; or move %1$s to another node before you change its directory, because its record of votes is in the present one",
      ""),
  CONFIRM_SIGNER_DATABASE(
      "fix the directory of %1$s on %2$s, and then clean it up", "drover resource cleanup %1$s"),
  COMPARE_DATABASES("make sure yourself that signer and follower use that directory on %1$s", ""),
  ADD_HANDOVER(
      "add the handover to the cluster file as docs/validator.md shows; if %1$s signs nothing, give it x-suppress-signer-without-handover with that reason",
      "drover config apply cluster.yaml"),
  ADD_KEY_OPTIONS(
      "name the address and the follower's key file; if a remote signer keeps the record, set x-drover-remote-signer=true instead",
      "drover resource meta %1$s x-drover-validator-address=KEY_ADDRESS x-drover-follower-key-file=FILE"),
  ADD_FOLLOWER_KEY_FILE(
      "name the follower's own key file, by its path on the nodes",
      "drover resource meta %1$s x-drover-follower-key-file=FILE"),
  ADD_DATA_DIRECTORY(
      "name goloop's --node_dir, or the directory that contains CometBFT's blockstore.db, by its path on the nodes",
      "drover resource meta %1$s x-drover-data-directory=DIRECTORY"),
  ADD_WATERMARK(
      "let its unit write a watermark as docs/ethereum.md shows, and name that program; if a remote signer keeps the record, set x-drover-remote-signer=true instead",
      "drover resource meta %1$s x-drover-watermark-program=FILE"),
  RESTART_OR_DISABLE_MONITOR(
      "if it should exit, give it `monitor: {interval: 10s, enabled: false}`; otherwise repair and restart it",
      "drover resource restart %1$s"),
  FIND_FOREIGN_START(
      "find out what started it and prevent that, and then clean it up",
      "drover resource cleanup %1$s"),
  RELEASE_CLAIM(
      "if this lasts, end the maintenance there if there is one; or stop it there yourself, and then clean it up",
      "drover resource cleanup %1$s"),
  RELEASE_FORMER_CLAIM(
      "make sure that %1$s has stopped on every node before you clean it up, because nothing checks that afterwards",
      "drover resource cleanup %1$s"),
  REVIEW_FAILURE_RESPONSE(
      "if %1$s should recover without an operator, change its `on-fail` or `migration-threshold`",
      "drover resource config %1$s"),
  AWAIT_ATTEMPT("fix the cause; the next attempt to start %1$s is due at %2$s", ""),
  RUN_CHECKS("repair the service, or correct its check", "drover resource check %1$s"),
  REPAIR_FAILED_CHECK("fix the cause of the failed check", "drover why %1$s"),
  REPAIR_CHECKED_SERVICE(
      "repair %1$s, or correct its check; if it only needs longer to answer after a start, raise the check's `startup`",
      ""),
  REPAIR_NODE(
      "repair what the failing health check of %1$s tests; the check resets its attribute when it passes again",
      ""),
  CHECK_AGENT(
      "check the replication and the log of the agent of %1$s: it sets `%2$s` where an instance is fit for promotion",
      ""),

  // Settings
  APPLY_CONFIGURATION("", "drover config apply FILE"),
  SET_CLUSTER_OPTION("", "drover property set %1$s=%2$s"),
  UNSET_CLUSTER_OPTION("", "drover property unset %1$s"),
  ENABLE_RESOURCE_OPTION("", "drover resource meta %1$s %2$s=true"),
  DISABLE_RESOURCE_OPTION("", "drover resource meta %1$s %2$s=false"),
  UNSET_RESOURCE_OPTION("", "drover resource meta %1$s %2$s="),
  UNSET_RESOURCE_DEFAULT("", "drover resource defaults %1$s="),
  DISABLE_ATTRIBUTE("", "drover attribute set %1$s %2$s false"),
  UNSET_ATTRIBUTE("", "drover node attribute %1$s %2$s="),
  UNSET_TRANSIENT_ATTRIBUTE("", "drover attribute unset --transient %1$s %2$s"),
  ENABLE_RESOURCE("", "drover resource enable %1$s"),
  MANAGE_RESOURCE(
      "remove an option `maintenance` with `drover resource meta`", "drover resource manage %1$s"),
  END_RESOURCE_MAINTENANCE(
      "unless `drover resource defaults` sets that", "drover resource meta %1$s maintenance="),
  END_UNMANAGED_MODE("unless `drover resource defaults` sets that", "drover resource manage %1$s"),
  END_STANDBY("", "drover node unstandby %1$s"),
  END_NODE_MAINTENANCE("", "drover node maintenance --off %1$s"),
  END_CLUSTER_MAINTENANCE("", "drover property unset maintenance-mode"),
  FINISH_MIGRATION("", "drover migrate finish"),
  GRANT_TICKET("", "drover ticket grant %1$s"),
  APPLY_POLICY("", "drover policy apply DIR"),
  REPLACE_UNLOADABLE_RULES(
      "upgrade no further node until you have applied rules that it can load",
      "drover policy apply DIR"),
  RESTORE_SAFETY_RULE(
      "to use the built-in rule, remove its entry from `policy.yaml`", "drover policy apply DIR"),
  REVIEW_REPLACED_RULE(
      "review the change that `drover rules check` shows for your policy, add the comment `%2$s` inside your rule, and apply the policy",
      "drover rules show %1$s"),
  UPGRADE_POLICY("", "drover policy upgrade"),

  // Findings of `verify` that several checks share
  ADD_FENCING("add a fencing device for each node, and enable fencing", ""),
  CUT_POWER("use a device that cuts the power, instead of this one or in the same level", ""),
  ADD_REACH(
      "add `reach: [ADDRESS]` with the address of a router to site.yaml on both members, and restart one daemon after the other",
      ""),
  ADD_WITNESS_OR_FENCING("add a witness, or a fencing device", ""),
  ALLOW_MORE_NODES(
      "allow it on more nodes; `drover resource clear` removes the bans of a move, and `drover constraint delete` others",
      ""),
  CHECK_DATA_AND_ALLOW_NODES(
      "check first that the data on the other nodes is current, because a ban may protect it; then `drover resource clear` removes the bans of a move, and `drover constraint delete` others",
      ""),
  COLOCATE_WITH_PROMOTED("", "drover constraint colocation add %1$s with Promoted %2$s"),
  TIE_TO_PROMOTED(
      "nothing ties %1$s to the promoted instance of %2$s, so colocate them",
      "drover constraint colocation add %1$s with Promoted %2$s"),
  CONFIGURE_WATCHDOG("set watchdog in its site file; if it is set, see the daemon's log", ""),
  LIMIT_FAILURES("", "drover resource meta %1$s migration-threshold=3 failure-timeout=%2$s"),
  PREFER_HEALTHY_NODES(
      "",
      "drover property set node-health-strategy=progressive node-health-red=%1$s node-health-base=%2$s"),
  REMOVE_INFLUENCE(
      "set `influence: false` in the constraint %1$s, or make the resource uncritical", ""),
  REMOVE_ROLE("remove the role, or make the resource a promotable clone", ""),
  REPLACE_AGENT("use another agent, or a systemd unit", ""),
  SET_FAILURE_TIMEOUT("", "drover resource meta %1$s failure-timeout=%2$s"),
  SET_PARAMETER("", "drover resource update %1$s %2$s"),
  SET_PRIORITY("", "drover resource meta RESOURCE priority=10"),
  SET_STICKINESS("", "drover resource meta %1$s resource-stickiness=%2$s"),
  SET_STOP_FAILURE_RESPONSE("", "drover resource update %1$s op stop on-fail=%2$s"),
  SET_STOP_TIMEOUT("", "drover resource update %1$s op stop timeout=%2$s"),

  // Placement
  CLEAR_MOVES(
      "clear the moves and bans of %1$s when they are no longer needed",
      "drover resource clear %1$s"),
  AWAIT_CONDITION(
      "wait until the condition of `%1$s` no longer holds on %2$s, or fix its cause; the ban may protect data",
      ""),
  CHECK_DATA(
      "before you remove `%1$s`, check that the data on the banned node is current: promoting outdated data loses writes",
      ""),
  AWAIT_DRBD(
      "do not remove `%1$s` unless you have checked that the data on the banned node is current: DRBD's handler lifts the ban after the resynchronization, and promoting outdated data loses writes",
      ""),
  FREE_CAPACITY(
      "raise the capacity of a node, lower what %1$s needs, or give it a higher `priority` than the resources that use the capacity",
      ""),
  ADD_CAPACITY("raise the capacity of a node, or lower what %1$s needs", ""),
  BREAK_CYCLE(
      "remove or reverse one of the orders between the actions that wait for each other", ""),

  // Nodes that are not eligible for promotion
  AWAIT_ELIGIBILITY("let %1$s run and catch up; the primary then restores the eligibility", ""),
  RETURN_PRIMARY("bring the last primary of %1$s back, because it has all data", ""),
  FIND_LATEST_DATA("start all servers, which then compare their data", ""),
  ACCEPT_LOST_DATA(
      "only if no node with later data can return, accept the loss of what %1$s lacks",
      "drover resource accept-data %2$s %1$s"),
  CONTINUE_ALONE(
      "bring a standby back, or let commits continue with one copy",
      "drover resource continue-alone %1$s"),

  // Signers
  AWAIT_BLOCK(
      "check that the chain advances, and that %2$s follows it; an idle chain needs a transaction; `resource move` takes the wait to another node; without a new block, %1$s can safely resume only on the node that signed last, unless that has rebooted",
      ""),
  AWAIT_CHAIN(
      "leave the signer on its node until the chain resumes; if the chain is only idle, send a transaction",
      "drover status --full"),
  REPAIR_FOLLOWER(
      "let %1$s catch up, or repair its follower or the check of its block time",
      "drover status --full"),
  CORRECT_CLOCKS("correct the clocks, or the check's `block-time`", "drover resource check %1$s"),
  SYNCHRONIZE_CLOCKS("synchronize the clocks, for example with NTP", ""),

  // Fencing
  CONFIRM_FENCING(
      "if you have checked that %1$s is powered off, confirm it; otherwise its services could run twice",
      "drover stonith confirm --it-is-off %1$s"),
  RESTORE_QUORUM("first bring back %1$s or another voter: nothing starts without quorum", ""),
  RETURN_OR_CONFIRM(
      "bring %1$s back, or turn it off and confirm that",
      "drover stonith confirm --it-is-off %1$s"),
  RECONNECT_OR_CONFIRM(
      "repair the network, or turn %1$s off and confirm that",
      "drover stonith confirm --it-is-off %1$s"),
  LIST_OR_REMOVE_VOTER(
      "add it there, or remove its vote if it is permanently off",
      "drover stonith confirm --it-is-off %1$s"),
  CONFIRM_DATA_LOSS(
      "if %1$s is off and will never return, you can continue without the changes that only it has",
      "drover stonith confirm --it-is-off --accept-data-loss %1$s"),
  CONFIRM_AFTER_LEADING_ALONE(
      "bring %1$s back, or check that it is off and confirm that. Nothing is lost, unless someone has confirmed on %1$s that %2$s is off, or the disk of %2$s was restored from a backup",
      "drover stonith confirm --it-is-off --accept-data-loss %1$s"),
  CONFIRM_LOST_STATE(
      "if the copy of %1$s is lost for good, you can continue without the changes that %2$s lacks: power %1$s off, and confirm that on %2$s",
      "drover stonith confirm --it-is-off --accept-data-loss %1$s"),
  CONFIRM_OUTDATED_MEMBER(
      "to continue from the readable part of that copy, power %1$s off, and confirm that on %2$s",
      "drover stonith confirm --it-is-off --accept-data-loss %1$s"),
  START_OR_POWER_OFF(
      "start Drover there, or power it off and check the status again",
      "ssh %1$s systemctl start drover"),
  EXAMINE_OR_POWER_OFF(
      "find out why its daemon is silent, or power it off and check the status again",
      "ssh %1$s journalctl -u drover"),
  CONFIGURE_DEVICE(
      "configure a device that can fence %1$s: it must be enabled, and list this name in `pcmk_host_list` or `pcmk_host_map`",
      "drover stonith config"),
  ENABLE_DEVICE("enable a device, and allow it on another node", "drover stonith config"),
  ADD_POWER_FENCING(
      "enable fencing with a device that cuts the power of %1$s, or add a witness",
      "drover stonith config"),
  REPAIR_DEVICE(
      "repair the fencing device or the network path to it, or correct its password on every member; the cluster keeps trying",
      "drover stonith test %1$s"),
  REPAIR_FAILED_DEVICE(
      "repair the device, or correct its password on every member; then test it, and clean up its failures",
      "drover stonith test %1$s && drover resource cleanup %1$s"),
  PERMIT_UNFENCED_TAKEOVER(
      "every service must be safe to run twice; both members need `reach` and this release, and there must be no other node",
      "drover cluster verify"),

  TRY_SWITCHOVER(
      "to find out whether that works, switch over when a short interruption is acceptable",
      "drover resource switchover %1$s %2$s"),

  // Members and their machines
  START_DAEMON("", "ssh %1$s systemctl start drover"),
  POWER_ON("power it on if it is off, or else start its daemon", "ssh %1$s systemctl start drover"),
  ENABLE_DAEMON("", "ssh %1$s systemctl enable %2$s"),
  START_AFTER_SHUTDOWN("start its daemon", "ssh %1$s systemctl start drover"),
  REPLACE_IF_REINSTALLED(
      "if it was reinstalled, give it new files with `drover cluster node replace` instead", ""),
  RECOVER_FENCED_NODE(
      "fix the cause, power it on if it is off, and start its daemon", "drover why %1$s"),
  INSTALL_NODE(
      "copy its directory to /etc/drover on that machine, and start Drover there",
      "ssh %1$s systemctl enable --now drover"),
  DISABLE_REMOVED_NODE(
      "run `drover cluster node list` on another member; if %1$s is not listed there, turn Drover off here",
      "systemctl disable --now drover"),
  CANCEL_NODE_CHANGE("to cancel the change, run `drover cluster node cancel`", ""),
  UPGRADE_NODE("upgrade it", "ssh %1$s drover --version"),
  ADD_VOTER("add a member or a witness", "drover cluster node list"),
  RESTORE_VOTES(
      "bring back each member that is away or has a fault; it regains its vote by itself",
      "drover cluster wait --ready"),
  RECOVER_FROM_DISASTER("if they are lost, see docs/disaster-recovery.md", ""),
  SALVAGE_STATE(
      "check the disk; you can then continue from the readable part, which may lack the latest changes",
      "drover cluster salvage --accept-data-loss"),
  DISCARD_STATE(
      "on the node with the wrong one, stop Drover, move the directory aside, and start Drover",
      "mv %1$s %1$s.wrong"),
  CHECK_FIREWALL(
      "if this persists, check whether a firewall blocks the replication port %2$s of %1$s",
      "nc -zv %1$s %2$s"),
  TEST_LINK("", "ping %1$s"),
  REMOVE_RESTART_POLICY("remove that line on %1$s; that restarts nothing", ""),
  STATE_MOUNTED_PATH(
      "write that absolute path in its place on %1$s, unless the data that you want is elsewhere",
      ""),
  REMOVE_FSTAB_ENTRY("remove that entry on %1$s, or give it the option `noauto`", ""),
  ADD_DRBD_FENCING("add that on %1$s as the manual shows, and run `drbdadm adjust` there", ""),
  REPAIR_EXAMINED(
      "repair that on %1$s; the next examination notices the repair",
      "drover cluster wait --ready 30s"),
  REMOVE_SWITCHOVER_OBSTACLE(
      "remove that cause, or wait until it has ended; it does not prevent a failover",
      "drover cluster wait --ready 30s"),
  REPAIR_EXAMINED_DEVICE(
      "repair the device or the way to it, or correct its password and other settings, and then test it",
      "drover stonith test %1$s"),
  REPAIR_REACH(
      "repair the network; or, if you have checked that %2$s is powered off, run `drover stonith confirm --it-is-off %2$s`",
      "ping %1$s"),
  SHOW_PORTS("", "ssh %1$s ss -ltnp"),
  SHOW_FREE_SPACE("", "ssh %1$s df -h %2$s"),
  SHOW_MOUNT("", "ssh %1$s findmnt -o +AVAIL -T %2$s"),
  READ_KERNEL_LOG("", "ssh %1$s dmesg"),
  SHOW_DISK_LOAD("", "ssh %1$s vmstat -d 1 5");

  private final String advice;
  private final String command;

  RemedyKind(String advice, String command) {
    this.advice = advice;
    this.command = command;
  }

  public Remedy of() {
    return of("");
  }

  public Remedy of(String subject) {
    return of(subject, "");
  }

  public Remedy of(String subject, String detail) {
    return new Remedy(this, subject, detail, null);
  }

  /** Returns one step for each subject, in the order of their names. */
  public Remedy ofEach(Collection<?> subjects, String detail) {
    return subjects.stream()
        .map(String::valueOf)
        .sorted()
        .map(subject -> of(subject, detail))
        .reduce(Remedy::followedBy)
        .orElse(Remedy.NONE);
  }

  /** Whether the command logs in at the subject. The advice of such a kind never names that. */
  public boolean runsOnSubject() {
    return command.startsWith("ssh %1$s ");
  }

  /** Whether the command tells the cluster that the subject has no power. */
  public boolean confirmsPowerOff() {
    return switch (this) {
      case CONFIRM_FENCING,
          RETURN_OR_CONFIRM,
          RECONNECT_OR_CONFIRM,
          LIST_OR_REMOVE_VOTER,
          CONFIRM_DATA_LOSS,
          CONFIRM_AFTER_LEADING_ALONE,
          CONFIRM_LOST_STATE,
          CONFIRM_OUTDATED_MEMBER ->
          true;
      default -> false;
    };
  }

  /** Whether the command also lets a member continue with a state that may be outdated. */
  public boolean acceptsDataLoss() {
    return confirmsPowerOff() && command.contains("--accept-data-loss");
  }

  /** Returns the command with the word {@code NODE} as its subject. */
  public String commandForNode() {
    return command.formatted("NODE", "");
  }

  String advice() {
    return advice;
  }

  String command() {
    return command;
  }
}
