package dev.drover.daemon.simulation.days;

import dev.drover.daemon.simulation.SimulatedMachine;
import dev.drover.daemon.simulation.Step.Kind;
import dev.drover.daemon.simulation.Wait;
import dev.drover.model.config.SettingSet;
import java.util.List;

/** Tells whether a {@link Wait} applies to a machine on an ordinary day. */
final class DayWaits {

  /** A member without quorum keeps its services for 10 s, of which an election may take a part. */
  private static final long QUORUM_GRACE_MILLIS = 6_000;

  /** From the crash of a daemon until the next one has its first assignment. */
  private static final int RESTART_SECONDS = 15;

  /** A switchover waits 60 s for its block, of which its step lasts 20 s. */
  private static final int SWITCHOVER_SECONDS = 40;

  private DayWaits() {}

  /** Whether a wait is a reason not to run the service on a healthy machine now. */
  static boolean holdsBack(Wait wait, TrueState state, SimulatedMachine machine) {
    String main = state.service.main();
    return switch (wait) {
      case FENCING_FAILS ->
          state.steps.lasts(Kind.DEVICE_FAILS)
              && state.file.markedServices().isEmpty()
              && state.isAnotherLost(machine)
              && !mayRestartInPlace(state, machine);
      case NO_MAJORITY -> !state.isPair() && !state.hasMajority();
      case BOOTED_ALONE -> state.hasBootedAlone(machine) && state.isAnotherLost(machine);
      case NO_VOTE -> state.mayLackVote(machine) && state.isAnotherLost(machine);
      case FAILED_START ->
          state.service.parts().stream().anyMatch(machine.services.failedStarts::contains)
              || machine.services.failingTasks.contains("promote:" + main);
      case STANDBY_OR_MAINTENANCE ->
          state.steps.lasts(Kind.STANDBY, machine)
              || state.steps.lasts(Kind.MAINTENANCE, machine)
              || state.steps.lasts(Kind.MAINTENANCE, state.lastHost())
              || hasPartInMaintenance(state);
      case LAGGING_BACKUP -> machine != state.lastHost() && state.steps.lasts(Kind.LAG, machine);
      case HANDOVER ->
          state.file.signer().isPresent()
              && (state.hasSignedLast(machine)
                  ? isSwitchingToBlockless(state, machine)
                  : getsNoBlock(state, machine));
      case NO_CAPACITY -> isFull(state, machine);
      case SLOW_START ->
          state.slowStarter() != null
              && (!state.file.isCloned(main) || !machine.services.runs(main));
      case PROMOTION_SCORES -> state.slowStarter() != null && state.file.setsPromotionScore(main);
      case CHECK_STARTUP ->
          state
              .check()
              .filter(check ->
                  state.nodes.stream().anyMatch(each -> state.isSickDuringStartup(each, check)))
              .isPresent();
      default -> false;
    };
  }

  /** Whether a wait is a reason to stop the service on a machine to which nothing has happened. */
  static boolean allowsStop(Wait wait, TrueState state, SimulatedMachine machine) {
    return switch (wait) {
      case NO_MAJORITY -> state.millisWithoutMajority() >= QUORUM_GRACE_MILLIS;
      case INTERRUPTED_AGENT ->
          machine.isOn()
              && state.steps.happened(Kind.KILL_DAEMON, machine, RESTART_SECONDS)
              && state.service.parts().stream()
                  .anyMatch(machine.services.activatedWithoutDaemon::contains);
      case NO_VOTE -> state.hasLostSplitWithoutVote(machine);
      case LOST_SPLIT -> !machine.isOn() && !state.isSteadySinceSplit(machine);
      case PREFERRED_NODE -> prefersAnotherNode(state, machine);
      default -> false;
    };
  }

  /**
   * The survivor of a pair needs no fencing to restart what it ran, but it promotes nothing. What
   * it has stopped for a move may already run on the lost machine.
   */
  private static boolean mayRestartInPlace(TrueState state, SimulatedMachine machine) {
    return state.isPair()
        && machine == state.lastHost()
        && !state.wasOffDuringOutage(machine)
        && !state.hasBegunToLeave()
        && state.service.parts().stream().noneMatch(state.file::isCloned);
  }

  private static boolean getsNoBlock(TrueState state, SimulatedMachine machine) {
    return state.cluster.chain.isHalted()
        || cannotStartFollower(state, machine)
        || state.steps.lasts(Kind.LAG, machine);
  }

  private static boolean isSwitchingToBlockless(TrueState state, SimulatedMachine source) {
    return state.steps.happened(
        Kind.SWITCHOVER,
        SWITCHOVER_SECONDS,
        entry -> entry.machine != source && getsNoBlock(state, entry.machine));
  }

  /** In the files with a handover, the bystander is the follower. */
  private static boolean cannotStartFollower(TrueState state, SimulatedMachine machine) {
    return state.steps.happened(
            Kind.AGENT_FAILS,
            0,
            entry ->
                entry.machine == machine
                    && entry.step.argument().equals("start:" + state.service.bystander()))
        && state.file.chainServices().stream().noneMatch(machine.services::runs);
  }

  /** A part that has just moved to such a node would run twice if it started elsewhere. */
  private static boolean hasPartInMaintenance(TrueState state) {
    return state.nodes.stream()
        .filter(node -> state.steps.lasts(Kind.MAINTENANCE, node))
        .anyMatch(node ->
            state.service.parts().stream()
                .filter(part -> !state.file.isCloned(part))
                .anyMatch(part -> node.services.state(part).isActive()));
  }

  /** In the shipped files, a resource with a utilization fills its node. */
  private static boolean isFull(TrueState state, SimulatedMachine machine) {
    return state
        .file
        .configuration()
        .allResources()
        .anyMatch(other ->
            !other.utilization().isEmpty()
                && !state.service.parts().contains(other.id())
                && machine.services.state(other.id()).isActive());
  }

  private static boolean prefersAnotherNode(TrueState state, SimulatedMachine machine) {
    List<SettingSet> defaults = state.file.configuration().resourceDefaults();
    return !SettingSet.combine(defaults).containsKey("resource-stickiness")
        && state.file.configuration().locations().stream()
            .anyMatch(location ->
                state.service.movedResource().equals(location.resource())
                    && !machine.name.equals(location.node())
                    && attractsServices(state, state.cluster.machine(location.node())));
  }

  /** A member whose data directory is full still runs services, as a worker node does. */
  private static boolean attractsServices(TrueState state, SimulatedMachine machine) {
    return state.isHealthy(machine)
        || (machine.rejectsWrites() && !state.isLost(machine) && !machine.isRebooting());
  }
}
