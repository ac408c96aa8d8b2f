package dev.drover.daemon.simulation;

import java.util.function.Predicate;

/** Checks before each change of a service that the limits and orders of the configuration hold. */
final class SafetyCheck {
  private final SimulatedCluster cluster;

  SafetyCheck(SimulatedCluster cluster) {
    this.cluster = cluster;
  }

  /** Checks a service that is about to enter a state. */
  void check(SimulatedMachine machine, String service, SimulatedServices.State next) {
    String change = "%s is %s on %s".formatted(service, Step.word(next), machine.name);
    GivenFile file = cluster.setup.file();
    if (next == SimulatedServices.State.STARTING && !cluster.setup.isCloned(service)) {
      if (!cluster.doubleRuns.permitsSecondStart(service)) {
        requireOnlyHere(machine, service, other -> other.state(service).isActive(), change);
      }
    } else if (next == SimulatedServices.State.PROMOTING
        && (file == null || file.maxPromoted(service) < file.nodeNames().size())) {
      requireOnlyHere(machine, service, other -> other.mayBePromoted(service), change);
    }
    if (file == null) {
      checkOrders(machine.services, service, next, change);
    }
  }

  private void checkOrders(
      SimulatedServices local, String service, SimulatedServices.State next, String change) {
    switch (next) {
      case STARTING -> {
        switch (service) {
          case "app" ->
              requireOrder(
                  local,
                  "disk",
                  state -> hasReached(state, SimulatedServices.State.STARTED),
                  change);
          case "address" ->
              requireOrder(
                  local,
                  "db",
                  state -> hasReached(state, SimulatedServices.State.PROMOTED),
                  change);
          case "web", "spare" -> checkStartOfPairedService(local, service, change);
          default -> {}
        }
      }
      case PROMOTING -> {}
      case DEMOTING -> requireOrder(local, "address", state -> !state.isActive(), change);
      case STOPPING -> {
        switch (service) {
          case "disk" -> requireOrder(local, "app", state -> !state.isActive(), change);
          case "vip1" -> requireOrder(local, "web", state -> !state.isActive(), change);
          case "vip2" -> requireOrder(local, "spare", state -> !state.isActive(), change);
          default -> {}
        }
      }
      default -> throw new IllegalArgumentException(change);
    }
  }

  private void checkStartOfPairedService(SimulatedServices local, String service, String change) {
    boolean isWeb = service.equals("web");
    ClusterFile file = cluster.changes.file();
    // The constraints are removed with web, and do not bind an operator who moves it by hand.
    if (isWeb || (file.contains("web") && file.manages("web"))) {
      requireOrder(local, isWeb ? "spare" : "web", state -> !state.isActive(), change);
    }
    if (cluster.setup.has(Setup.Feature.VALIDATOR)) {
      requireOrder(
          local,
          isWeb ? "vip1" : "vip2",
          state -> hasReached(state, SimulatedServices.State.STARTED),
          change);
    }
  }

  /** The cluster cannot know at once that a service has died. */
  private static boolean hasReached(SimulatedServices.State state, SimulatedServices.State wanted) {
    return state == wanted || state == SimulatedServices.State.DEAD;
  }

  private void requireOnlyHere(
      SimulatedMachine machine,
      String service,
      Predicate<SimulatedServices> counts,
      String change) {
    for (SimulatedMachine other : cluster.machines()) {
      SimulatedServices.State state = other.services.state(service);
      if (other != machine && counts.test(other.services)) {
        cluster.violate(
            Violation.Guarantee.ACTIVE_ONCE,
            "%s while it is %s on %s".formatted(change, Step.word(state), other.name));
      }
    }
  }

  private void requireOrder(
      SimulatedServices local,
      String other,
      Predicate<SimulatedServices.State> isReady,
      String change) {
    if (!isReady.test(local.state(other))) {
      cluster.violate(
          Violation.Guarantee.ORDER_KEPT,
          "%s while %s is %s there".formatted(change, other, Step.word(local.state(other))));
    }
  }
}
