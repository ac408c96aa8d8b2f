package dev.drover.daemon.simulation;

import dev.drover.format.report.FailedOperation;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.InstanceName;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.transport.peer.PeerRole;
import dev.drover.virtual.VirtualTime;
import java.util.HashMap;
import java.util.Map;

/** Checks that {@code status} reports each long outage, and no failure that did not happen. */
final class StatusCheck {
  /** A service may be down for so long before {@code status} must report an error. */
  private static final long SILENT_MILLIS = 120_000;

  /** After a fault, a service may still be starting for so long. */
  private static final long START_MILLIS = 30_000;

  /** The same if the machine of a guest node may have to move and boot first. */
  private static final long GUEST_START_MILLIS = 75_000;

  private final SimulatedCluster cluster;
  private final Setup setup;
  private final VirtualTime time;

  /** How long a disk has blocked each worker node. Unlike members, they do not report that. */
  private final Map<String, Integer> blockedSeconds = new HashMap<>();

  private long webSeenMillis;

  StatusCheck(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.setup = cluster.setup;
    this.time = cluster.time;
  }

  /** Is called once a second. */
  void observe() {
    cluster.machines().stream()
        .filter(machine ->
            machine.site.role() == PeerRole.WORKER && machine.isDiskHung() && machine.cannotWork())
        .forEach(machine -> blockedSeconds.merge(machine.name, 1, Integer::sum));
  }

  void checkFailuresAreReal(ClusterState state) {
    for (FailedOperation failed : FailedOperation.of(state.status())) {
      String service = ClusterFile.serviceOf(InstanceName.primitiveOf(failed.resource()));
      boolean isUnanswered =
          failed.result().reason().equals(failed.node() + " has not answered for 60 s")
              && blockedSeconds.getOrDefault(failed.node(), 0) >= 59;
      if (!cluster.failedServices.contains(service)
          && !isUnanswered
          && !failed.result().reason().endsWith(" was interrupted")) {
        cluster.violate(
            Violation.Guarantee.STATUS_TRUTHFUL,
            "%s of %s on %s is listed as failed (%s), but nothing has failed"
                .formatted(failed.operation(), service, failed.node(), failed.result().reason()));
      }
    }
  }

  /** Asks every member for the status if {@code web}, which needs no other service, is down. */
  void checkOutageIsReported(long calmMillis) {
    if (!cluster.changes.file().wants("web")
        || cluster.machines().stream()
            .anyMatch(machine -> machine.services.state("web").isActive())) {
      webSeenMillis = time.millis();
    } else if (time.millis() - webSeenMillis >= SILENT_MILLIS
        && calmMillis
            >= (setup.has(Setup.Feature.GUEST_NODE) ? GUEST_START_MILLIS : START_MILLIS)) {
      webSeenMillis = time.millis() - SILENT_MILLIS / 2;
      long asked = webSeenMillis;
      for (String member : cluster.nodes.memberNames()) {
        cluster.operator.send(
            member,
            "status",
            Map.of("check", ""),
            response -> {
              if (response.exitCode() == CommandResponse.OK && webSeenMillis == asked) {
                cluster.violate(
                    Violation.Guarantee.STATUS_TRUTHFUL,
                    "web is down, but " + member + " says: " + response.text().strip());
              }
            });
      }
    }
  }
}
