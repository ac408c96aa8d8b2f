package dev.drover.daemon.command;

import dev.drover.change.NodeMode;
import dev.drover.controller.transition.RequestedFencing;
import dev.drover.format.Sha256;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.FailCount;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.PromotionScoreAttribute;
import dev.drover.model.status.ReportedClusterStatus;
import dev.drover.model.status.ReportedClusterStatus.TicketState;
import dev.drover.scheduler.conditions.MigrationThresholds;
import dev.drover.state.ClusterStateSnapshot;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * Identifies what a forecast takes for granted: the configuration, the rules, the tickets, and the
 * health of nodes and resources. It omits the progress of actions, which the forecast has foreseen.
 */
final class ForecastBasis {
  private ForecastBasis() {}

  /** Returns a digest that is the same on each leader. */
  static String of(ClusterStateSnapshot snapshot, ClusterState state, Instant now) {
    ReportedClusterStatus status = state.status();
    MigrationThresholds thresholds = new MigrationThresholds(state, now);
    Set<String> facts = new TreeSet<>();
    facts.add("configuration " + snapshot.configurationIndex());
    facts.add("rules " + snapshot.rules().hashCode());
    for (TicketState ticket : status.tickets()) {
      facts.add("ticket %s %s %s".formatted(ticket.id(), ticket.granted(), ticket.standby()));
    }
    for (NodeState node : status.nodes()) {
      describe(node, thresholds).forEach(fact -> facts.add(node.name() + " " + fact));
    }
    return HexFormat.of().formatHex(Sha256.of(String.join("\n", facts)));
  }

  private static List<String> describe(NodeState node, MigrationThresholds thresholds) {
    List<String> facts = new ArrayList<>();
    facts.add("online " + (node.belongsToCluster() && node.hadDaemonOnline()));
    facts.add("examinations " + node.get(NodeFlag.FAILED_EXAMINATIONS));
    node.attributes()
        .forEach((name, value) -> {
          if (name.startsWith(FailCount.PREFIX)) {
            // A service that keeps failing must not prevent the change that repairs it.
            facts.add(name);
          } else if (PromotionScoreAttribute.matches(name) && value.startsWith("-")) {
            facts.add(name + " forbids a promotion");
          } else if (name.startsWith("#health")
              || name.equals("shutdown")
              || name.equals(NodeMode.STANDBY.attribute())
              || name.equals(RequestedFencing.ATTRIBUTE)) {
            facts.add(name + "=" + value);
          }
        });
    FailCount.read(node.attributes(), name -> name)
        .forEach((resource, failures) -> {
          if (thresholds.isReached(resource, failures.count())) {
            facts.add(resource + " has reached its threshold");
          }
        });
    return facts;
  }
}
