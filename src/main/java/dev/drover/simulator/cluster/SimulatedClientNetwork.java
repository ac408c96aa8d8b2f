package dev.drover.simulator.cluster;

import dev.drover.controller.ClientNetworkHistory;
import dev.drover.model.status.ClientNetworkReport;
import dev.drover.model.status.ClientNetworkReport.Loss;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.ReportedClusterStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Lets the simulated members report on the clients' network, as daemons do. */
final class SimulatedClientNetwork {
  /** About as long as a daemon needs to count an interruption as a loss. */
  private static final Duration DETECTION_TIME = Duration.ofSeconds(2);

  /** What one daemon has observed. */
  private static final class Observer {
    private final String daemonStartId;
    private final ClientNetworkHistory history = new ClientNetworkHistory();
    private @Nullable Instant interruptedAt;

    Observer(String daemonStartId) {
      this.daemonStartId = daemonStartId;
    }
  }

  private final SimulatedWorld world;
  private final SimulatedMachines machines;
  private final Map<String, Observer> observers = new HashMap<>();

  /** Continues with the losses that the members of a running cluster have reported. */
  SimulatedClientNetwork(SimulatedWorld world, ReportedClusterStatus initial) {
    this.world = world;
    machines = world.machines();
    Map<String, Loss> losses = ClientNetworkReport.lossesIn(initial);
    Instant earlier = machines.clock().minus(DETECTION_TIME);
    losses.forEach((node, loss) -> {
      machines.setClientNetwork(node, false);
      observerOf(node).interruptedAt = earlier;
    });
    for (NodeState node : initial.nodes()) {
      boolean hasKept =
          losses.isEmpty()
              || ClientNetworkReport.of(node).filter(each -> !each.kept().isEmpty()).isPresent();
      if (hasKept && machines.findMachine(node.name()).isPresent()) {
        observerOf(node.name()).history.works(earlier);
      }
    }
    world.membership().partitions().forEach(each -> each.members().forEach(this::observe));
  }

  /** Brings the reports of all members up to date. */
  void update() {
    for (Partition partition : world.membership().partitions()) {
      partition.members().forEach(this::observe);
      // The second round confirms the losses of the first.
      for (int round = 0; round < 2; round++) {
        partition.members().forEach(member -> report(partition, member));
      }
    }
  }

  private Observer observerOf(String member) {
    String startId = machines.machine(member).daemonStartId();
    return observers.compute(
        member,
        (same, known) ->
            known != null && known.daemonStartId.equals(startId) ? known : new Observer(startId));
  }

  private void observe(String member) {
    Observer observer = observerOf(member);
    Instant now = machines.clock();
    if (machines.hasReach(member)) {
      observer.interruptedAt = null;
      observer.history.works(now);
      return;
    }
    // A member that is alone has nobody to report to, so nothing waits for its detection.
    if (observer.interruptedAt == null && hasCompany(member)) {
      world.timer().schedule(DETECTION_TIME, () -> {});
    }
    Instant since = observer.interruptedAt == null ? now : observer.interruptedAt;
    observer.interruptedAt = since;
    observer.history.isInterrupted(since);
    if (!now.isBefore(since.plus(DETECTION_TIME)) && hasCompany(member)) {
      observer.history.isLost(member + "/" + since.toEpochMilli(), "");
    }
  }

  private boolean hasCompany(String member) {
    return world
        .membership()
        .partitionOf(member)
        .filter(own -> own.members().size() > 1)
        .isPresent();
  }

  private void report(Partition partition, String member) {
    ReportedClusterStatus status = partition.state().status();
    Map<String, Loss> others = ClientNetworkReport.lossesIn(status);
    others.remove(member);
    Observer observer = observerOf(member);
    ClientNetworkReport report =
        observer.history.report(
            observer.daemonStartId, others.values(), (loss, seenAt) -> true, machines.clock());
    String replicated =
        status
            .findNode(member)
            .map(node -> node.attributes().get(ClientNetworkReport.ATTRIBUTE))
            .orElse("");
    if (!report.isStatedBy(replicated)) {
      world
          .membership()
          .setAttribute(partition, member, ClientNetworkReport.ATTRIBUTE, report.text(), false);
    }
  }
}
