package dev.drover.daemon.simulation;

import dev.drover.protocol.ClusterMessage;
import dev.drover.protocol.MessageCodec;
import dev.drover.transport.Frame;
import dev.drover.virtual.RandomStream;
import dev.drover.virtual.VirtualTime;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;

/** Carries out the steps of a story at their times, or when their triggers occur. */
public final class FaultInjector {
  private static final int ASSIGNMENT =
      MessageCodec.kindOf(new ClusterMessage.OperationAssignmentMessage(null));
  private static final Set<String> CHANGING_TASKS = Set.of("start", "stop", "promote", "demote");

  /** The source of the lines of the trace that describe steps. */
  static final String SOURCE = "story";

  record DroppedStep(Step step, String reason) {
    @Override
    public String toString() {
      return "the step `%s` was dropped, because %s".formatted(step, reason);
    }
  }

  /** Ends a step that has no lasting effect. */
  private static final Runnable NOTHING = () -> {};

  private final SimulatedCluster cluster;
  private final VirtualTime time;
  private final SimulatedNetwork network;
  private final Operator operator;
  private final List<Step> waitingSteps = new ArrayList<>();
  private final List<DroppedStep> droppedSteps = new ArrayList<>();
  private final List<String> withoutPowerSupply = new ArrayList<>();

  final OngoingFaults ongoing;

  /** Is told of each step of a story before it begins, with the machine that it concerns. */
  public BiConsumer<Step, SimulatedMachine> listener = (step, machine) -> {};

  /** The link over which each node got the latest assignment that a step waited for. */
  private final Map<String, Integer> usedLinks = new HashMap<>();

  private int unfinishedCount;

  FaultInjector(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.time = cluster.time;
    this.network = cluster.network;
    this.operator = cluster.operator;
    this.ongoing = new OngoingFaults(time);
  }

  boolean hasNoPowerSupply(String machine) {
    return withoutPowerSupply.contains(machine);
  }

  /** Whether all steps have begun, and have ended if they have an end. */
  public boolean isFinished() {
    return unfinishedCount == 0;
  }

  public void schedule(Step step) {
    later(
        Duration.ofMillis(step.atMillis() - time.millis()),
        () -> {
          if (step.trigger() == Step.Trigger.NOW && step.event() == null) {
            inject(step, step.node());
          } else {
            waitingSteps.add(step);
            later(
                Step.TRIGGER_WAIT,
                () -> {
                  if (waitingSteps.remove(step)) {
                    drop(step, "its trigger did not occur");
                  }
                });
          }
        });
  }

  /** Returns the steps that were not carried out. */
  List<DroppedStep> droppedSteps() {
    return List.copyOf(droppedSteps);
  }

  private void drop(Step step, String reason) {
    DroppedStep dropped = new DroppedStep(step, reason);
    droppedSteps.add(dropped);
    cluster.log(SOURCE, dropped.toString());
  }

  /** Injects the steps that wait for a line of the trace, before any time passes. */
  void logged(String source, String line) {
    if (source.equals(SOURCE)) {
      return;
    }
    for (Step step : List.copyOf(waitingSteps)) {
      if (step.event() != null && step.event().matches(source + ": " + line)) {
        waitingSteps.remove(step);
        later(Duration.ZERO, () -> inject(step, source));
      }
    }
  }

  private void later(Duration delay, Runnable task) {
    unfinishedCount++;
    time.after(
        delay,
        () -> {
          unfinishedCount--;
          task.run();
        });
  }

  void sending(String receiver, int link, Frame frame) {
    if (frame.kind() == ASSIGNMENT && !waitingSteps.isEmpty()) {
      try {
        var message =
            (ClusterMessage.OperationAssignmentMessage)
                MessageCodec.decodeMessage(frame.kind(), frame.payload());
        if (CHANGING_TASKS.contains(message.assignment().operation().entry().task().text())) {
          usedLinks.put(receiver, link);
          triggered(Step.Trigger.ASSIGNMENT, receiver);
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  /** Injects the first step that waits for a trigger. An assignment is hit before it arrives. */
  void triggered(Step.Trigger trigger, String subject) {
    waitingSteps.stream()
        .filter(step -> step.trigger() == trigger)
        .findFirst()
        .ifPresent(step -> {
          waitingSteps.remove(step);
          RandomStream delays = time.random("trigger", trigger.name());
          later(
              trigger == Step.Trigger.ASSIGNMENT
                  ? Duration.ZERO
                  : delays.between(0, delays.chance(0.5) ? 30 : 2_000),
              () -> inject(step, subject));
        });
  }

  private void inject(Step step, String subject) {
    String node =
        switch (step.node()) {
          case Step.SUBJECT -> subject;
          case Step.LEADER -> cluster.lastLeader();
          case Step.HOST -> cluster.lastHost();
          case Step.BYSTANDER -> bystander();
          case Step.PRIMARY -> primary();
          case Step.HYPERVISOR -> cluster.hypervisor.lastHost();
          default -> step.node();
        };
    cluster.log(SOURCE, step + (node.equals(step.node()) ? "" : " (" + node + ")"));
    cluster.progress.disturbed();
    listener.accept(step, cluster.machine(node));
    Runnable undo = begin(step, cluster.machine(node));
    if (step.durationMillis() > 0) {
      later(
          Duration.ofMillis(step.durationMillis()),
          () -> {
            cluster.log(SOURCE, "end of " + step);
            cluster.progress.disturbed();
            undo.run();
          });
    }
    triggered(Step.Trigger.FAULT, node);
  }

  private String primary() {
    return cluster.machines().stream()
        .filter(machine -> machine.services.mayBePromoted("db"))
        .map(machine -> machine.name)
        .findFirst()
        .orElse(cluster.lastHost());
  }

  private String bystander() {
    return cluster.nodes.memberNames().stream()
        .filter(name -> !name.equals(cluster.lastHost()))
        .findFirst()
        .orElseThrow();
  }

  /** Begins a step, and returns what ends it. */
  public Runnable begin(Step step, SimulatedMachine machine) {
    if (cluster.setup.file() == null) {
      cluster.decisions.stepBegins(step, machine.name);
    }
    Runnable undo = carryOut(step, machine);
    return undo == NOTHING
        ? NOTHING
        : ongoing.add(
            step.kind(), machine.name, both(() -> cluster.decisions.stepEnds(step), undo));
  }

  private Runnable carryOut(Step step, SimulatedMachine machine) {
    String node = machine.name;
    String argument =
        step.argument().equals(Step.USED_LINK)
            ? usedLinks.getOrDefault(node, 0).toString()
            : step.argument();
    Duration duration = Duration.ofMillis(step.durationMillis());
    cluster.remoteCheck.stepBegins(step);
    return switch (step.kind()) {
      case POWER_LOSS -> {
        machine.powerOff();
        // The kernel of a guest crashes, and its virtual machine keeps running.
        yield cluster.setup.isGuest(node)
            ? () -> powerOn(machine)
            : both(add(withoutPowerSupply, node), () -> powerOn(machine));
      }
      case POWER_ON -> once(() -> powerOn(machine));
      case KILL_DAEMON -> once(machine::killDaemon);
      case KILL_AND_START_SLOWLY -> once(() -> machine.killDaemonAndStartWithin(duration));
      case PAUSE_DAEMON -> once(() -> machine.pause(null, duration));
      case PAUSE_EVENT_LOOP -> once(() -> machine.pause(DaemonProcess.EVENT_LOOP, duration));
      case WIPE_DISK -> once(() -> loseLogCopy(step, machine, machine::wipeDisk));
      case FILL_DISK -> {
        machine.setDiskFull(true);
        yield () -> machine.setDiskFull(false);
      }
      case JUMP_CLOCK ->
          once(() ->
              machine.clockOffset = machine.clockOffset.plusSeconds(Long.parseLong(argument)));
      case WRONG_CLOCK -> {
        long seconds = Long.parseLong(argument);
        machine.clockOffset = machine.clockOffset.plusSeconds(seconds);
        yield () -> machine.clockOffset = machine.clockOffset.minusSeconds(seconds);
      }
      case ISOLATE -> add(network.cuts, (from, to, link) -> from.equals(node) || to.equals(node));
      case SWITCH_OUTAGE -> add(network.cuts, (from, to, link) -> true);
      case PARTITION -> {
        List<String> side = List.of((node + "," + argument).split(","));
        yield add(
            network.cuts,
            (from, to, link) -> link >= 0 && side.contains(from) != side.contains(to));
      }
      case SEPARATE ->
          add(
              network.cuts,
              (from, to, link) ->
                  (from.equals(node) && to.equals(argument))
                      || (from.equals(argument) && to.equals(node)));
      case LOSE_POWER_SWITCH ->
          add(network.cuts, (from, to, link) -> link < 0 && from.equals(node));
      case PULL_CLIENT_CABLE ->
          both(
              add(network.withoutCarrier, node),
              add(
                  network.cuts,
                  (from, to, link) -> link <= 0 && (from.equals(node) || to.equals(node))));
      case CUT_LINK -> both(dropSent(node, argument), dropReceived(node, argument));
      case DROP_SENT -> dropSent(node, argument);
      case DROP_RECEIVED -> dropReceived(node, argument);
      case FADE_LINK -> {
        long silentFrom = time.millis() + 300;
        int number = Integer.parseInt(argument);
        yield both(
            dropSent(node, argument),
            add(
                network.cuts,
                (from, to, link) ->
                    link == number
                        && to.equals(node)
                        && (time.millis() >= silentFrom
                            || time.random("fading link", from, to).chance(0.7))));
      }
      case LOSE_PACKETS ->
          add(network.losses, (from, to, link) -> from.equals(node) || to.equals(node));
      case BLOCK_REPLICATION ->
          add(network.replicationBlocks, (from, to, link) -> from.equals(node) || to.equals(node));
      case DEVICE_FAILS -> add(cluster.powerSwitch.faults, PowerSwitch.Behaviour.FAILS);
      case DEVICE_HANGS -> add(cluster.powerSwitch.faults, PowerSwitch.Behaviour.HANGS);
      case DEVICE_ACTS_SILENTLY ->
          add(cluster.powerSwitch.faults, PowerSwitch.Behaviour.ACTS_SILENTLY);
      case DEVICE_IS_SLOW ->
          add(cluster.powerSwitch.slowdowns, Duration.ofSeconds(Long.parseLong(argument)));
      case KILL_SERVICE ->
          once(() -> cluster.machines().forEach(each -> each.services.kill(argument)));
      case HANG_SERVICE -> once(() -> machine.services.hang(argument));
      case HALT_CHAIN -> add(cluster.chain.halts, argument.isEmpty() ? "" : node);
      case LAG ->
          cluster.chain.lag(
              node, argument.isEmpty() ? SimulatedChain.LAG_BLOCKS : Long.parseLong(argument));
      case LOSE_DATABASE -> add(cluster.chain.emptyMachines, node);
      case REBOOT -> once(machine::reboot);
      case SWITCHOVER -> once(() -> operator.switchOver(argument, node));
      case MOVE_AND_CLEAR -> operator.moveForNow(argument, node);
      case KILL_INSTANCE -> once(() -> machine.services.kill(argument));
      case START_SLOWLY -> {
        machine.services.callTimes.put("start " + argument, Duration.ofSeconds(90));
        yield () -> machine.services.callTimes.remove("start " + argument);
      }
      case CHECKS_FAIL -> {
        machine.services.requests.isRefusing = true;
        yield () -> machine.services.requests.isRefusing = false;
      }
      case MOVE_PROMOTED -> once(() -> movePromotedRole(argument, node));
      case EXPECT_PROMOTED -> once(() -> cluster.expectations.requirePromoted(machine, argument));
      case AGENT_FAILS -> add(machine.services.failingTasks, argument);
      case AGENT_HANGS -> add(machine.services.hangingTasks, argument);
      case APPLY -> once(() -> operator.apply(node, withOtherPreference(), () -> {}));
      case MOVE ->
          once(() ->
              operator.change(
                  node,
                  "amend",
                  Map.of(
                      "kind",
                      "PLACE",
                      "subject",
                      cluster.changes.file().resourceOf(argument),
                      "name",
                      node,
                      "value",
                      "INFINITY"),
                  () -> {}));
      case STANDBY -> setMode(step, node, "standby");
      case MAINTENANCE -> setMode(step, node, "maintenance");
      case CLEANUP ->
          once(() ->
              operator.change(
                  node,
                  "cleanup",
                  Map.of("resource", cluster.changes.file().resourceOf(argument)),
                  () -> {}));
      case SET_ATTRIBUTE -> once(() -> operator.setPermanentAttribute(node));
      case SET_TRANSIENT_ATTRIBUTE -> once(() -> operator.setTransientAttribute(node, argument));
      case FENCE -> once(() -> operator.change("", "fence-node", Map.of("node", node), () -> {}));
      case CONFIRM_OFF -> confirmOff(step, machine);
      case CHANGE_NODES -> once(() -> cluster.nodes.change(argument, node));
      case CONFIGURE -> once(() -> operator.apply(node, editedFile(argument), () -> {}));
      case CONFIGURE_FOR_GOOD -> once(() -> operator.insistOn(editedFile(argument)));
      case FOLLOW_STATUS -> once(cluster.progress::followStatus);
      case MOVE_IF_UNMANAGED -> once(() -> moveIfUnmanaged(step, machine));
      case CONFIRM_ACCEPTING_LOSS -> once(() -> confirmAcceptingLoss(step, machine));
      case CONFIRM_UNCHECKED -> once(() -> confirmUnchecked(node));
      case LOSE_LOG -> once(machine::wipeDisk);
      case MOVE_BY_HAND -> once(() -> moveByHand(argument, machine));
      case FOREIGN_START -> once(() -> machine.units.startFromOutside(argument));
      case EXPECT_ABSENT -> once(() -> cluster.expectations.requireAbsent(machine, argument));
      case DECISION_THROWS -> once(() -> cluster.failsNextDecision = true);
      case EXPECT_RUNNING -> once(() -> cluster.expectations.requireRunning(argument));
      case EXPECT_STOPPED -> once(() -> cluster.expectations.requireStopped(argument));
      case PROTECT -> once(() -> cluster.expectations.protect(machine, argument));
      case EXPECT_ROLE_CHECK -> cluster.expectations.watchRoleCheck(machine, argument);
      case SHOW_STATUS -> once(() -> operator.sendAndTrace(node, "status", Map.of()));
      case HANG_DISK ->
          add(
              machine.diskFaults,
              argument.isEmpty()
                  ? SimulatedMachine.DiskFault.HUNG
                  : SimulatedMachine.DiskFault.FROZEN);
      case SLOW_SYNCS -> add(machine.syncTimes, Duration.ofMillis(Long.parseLong(argument)));
      case RESTART_SLOWLY ->
          once(() -> machine.restartSlowly(Duration.ofSeconds(Long.parseLong(argument))));
      case READ_ONLY_DISK -> add(machine.diskFaults, SimulatedMachine.DiskFault.READ_ONLY);
      case DAMAGE_SNAPSHOT -> once(() -> loseLogCopy(step, machine, machine::damageSnapshot));
      case CRASH_LOOP -> crashRepeatedly(machine, argument);
      case RESTART -> once(machine::restart);
      case SHUT_DOWN -> {
        cluster.history.shutDown(node);
        machine.shutDown();
        yield machine::start;
      }
    };
  }

  private void powerOn(SimulatedMachine machine) {
    if (!hasNoPowerSupply(machine.name)) {
      machine.powerOn(time.random("boot", machine.name).between(1_000, 5_000));
    }
  }

  /**
   * Destroys a log if the cluster can continue from the others: all must have the latest one,
   * except that one of a pair can continue from an outdated one.
   */
  private void loseLogCopy(Step step, SimulatedMachine machine, Runnable loss) {
    List<String> voters = cluster.nodes.voterNames();
    Predicate<String> keepsCopy =
        cluster.nodes.isPair() && cluster.nodes.list().version() == 0
            ? cluster.history::mustHaveLog
            : cluster.raft::hasLatestLog;
    if (voters.size() > 1
        && voters.contains(machine.name)
        && voters.stream().allMatch(voter -> voter.equals(machine.name) || keepsCopy.test(voter))) {
      loss.run();
    } else {
      drop(step, "the other members could not replace that log");
    }
  }

  private Runnable crashRepeatedly(SimulatedMachine machine, String seconds) {
    machine.killDaemon();
    return add(
        machine.daemonLifetimes,
        () ->
            seconds.isEmpty()
                ? time.random("crash loop", machine.name).between(100, 3_000)
                : Duration.ofSeconds(Long.parseLong(seconds)));
  }

  /** An operator who has found a machine off keeps it off until the command has ended. */
  private Runnable confirmOff(Step step, SimulatedMachine machine) {
    if (machine.isOn()
        || !hasNoPowerSupply(machine.name)
        || !cluster.setup.nodeNames().contains(machine.name)) {
      drop(step, "the machine is not a node that has lost its power");
      return NOTHING;
    }
    later(
        Duration.ofSeconds(10),
        both(
            add(withoutPowerSupply, machine.name),
            () -> {
              cluster.progress.disturbed();
              powerOn(machine);
            }));
    return once(() -> operator.change("", "fence-confirm", Map.of("node", machine.name), () -> {}));
  }

  private void confirmAcceptingLoss(Step step, SimulatedMachine machine) {
    if (machine.isOn()) {
      drop(step, "the machine is on");
    } else {
      for (String member : cluster.nodes.memberNames()) {
        operator.sendAndTrace(member, "fence-confirm", Map.of("node", machine.name, "lose", ""));
      }
    }
  }

  private void confirmUnchecked(String node) {
    cluster.nodes.memberNames().stream()
        .filter(member -> !member.equals(node))
        .forEach(member -> operator.sendAndTrace(member, "fence-confirm", Map.of("node", node)));
  }

  private void moveByHand(String service, SimulatedMachine target) {
    // The cluster cannot tell a stop by hand from a failure.
    cluster.failedServices.add(service);
    // A guest is migrated live, and so keeps its power.
    if (service.equals(Setup.VM)) {
      target.services.adopt(service, SimulatedServices.State.STARTED);
    }
    cluster.machines().stream()
        .filter(each -> each != target)
        .forEach(each -> each.services.adopt(service, SimulatedServices.State.STOPPED));
    target.services.adopt(service, SimulatedServices.State.STARTED);
  }

  /**
   * A careful operator waits until the cluster has let go of a service, and can see all machines.
   */
  private void moveIfUnmanaged(Step step, SimulatedMachine target) {
    String service = step.argument();
    ClusterFile file = cluster.changes.file();
    if (!file.manages(service)
        && file.wants(service)
        && cluster.changes.millisSinceFileChange() > 3_000
        && cluster.setup.nodeNames().contains(target.name)
        && cluster.nodes.isListed(target)
        && target.isRunning()
        && !target.process().isEnding
        && !cluster.history.wasBrieflyInCluster(target.name)
        && !target.services.state("spare").isActive()
        && cluster.machines().stream().noneMatch(each -> each.services.isChanging())) {
      cluster.log(target.name, service + " is moved here by hand");
      moveByHand(service, target);
    } else {
      drop(step, "a move by hand was not safe");
    }
  }

  private ClusterFile editedFile(String edits) {
    return new ClusterFile(cluster.setup).edit(edits);
  }

  private ClusterFile withOtherPreference() {
    List<String> nodes = cluster.setup.nodeNames();
    return editedFile(cluster.changes.file().edits())
        .edit("score=" + time.random("preference").nextInt(1, 60))
        .edit("prefer=" + nodes.get(time.random("preference").nextInt(nodes.size())));
  }

  private Runnable setMode(Step step, String node, String mode) {
    if (!cluster.setup.nodeNames().contains(node)) {
      drop(step, "the machine runs no resources");
      return NOTHING;
    }
    operator.change(node, "amend", Operator.nodeAttribute(node, mode, "true"), () -> {});
    // The first command may wait for a leader for some seconds.
    return () ->
        later(
            Duration.ofSeconds(6),
            () -> operator.insist("amend", Operator.nodeAttribute(node, mode, "false")));
  }

  private Runnable dropSent(String node, String number) {
    int broken = Integer.parseInt(number);
    return add(network.cuts, (from, to, link) -> link == broken && from.equals(node));
  }

  private Runnable dropReceived(String node, String number) {
    int broken = Integer.parseInt(number);
    return add(network.cuts, (from, to, link) -> link == broken && to.equals(node));
  }

  private void movePromotedRole(String clone, String node) {
    Map<String, String> request =
        Map.of(
            "kind",
            "PLACE",
            "subject",
            clone,
            "name",
            node,
            "value",
            "INFINITY",
            "role",
            "Promoted");
    operator.change(node, "amend", request, () -> {});
  }

  private static <T> Runnable add(List<T> list, T element) {
    list.add(element);
    return () -> list.remove(element);
  }

  private static Runnable both(Runnable first, Runnable second) {
    return () -> {
      first.run();
      second.run();
    };
  }

  private static Runnable once(Runnable action) {
    action.run();
    return NOTHING;
  }
}
