package dev.drover.analysis.readiness;

import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.RememberedAttributes;
import dev.drover.model.status.ReportedClusterStatus;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Tells changes that outdate a prediction from those of measured values, which seldom do. */
public final class ClusterChanges {
  private static final Pattern NUMBER = Pattern.compile("-?\\d+(\\.\\d+)?");

  private ClusterChanges() {}

  /** Whether two clusters differ in more than the numbers that checks and agents publish. */
  public static boolean isSignificant(LiveCluster before, LiveCluster after) {
    return !before.votes().equals(after.votes())
        || !before.fencings().equals(after.fencings())
        || (before.state() != after.state() && differ(before.state(), after.state()));
  }

  private static boolean differ(ClusterState before, ClusterState after) {
    ReportedClusterStatus one = before.status();
    ReportedClusterStatus other = after.status();
    return !before.configuration().equals(after.configuration())
        || one.quorate() != other.quorate()
        || !one.tickets().equals(other.tickets())
        || one.nodes().size() != other.nodes().size()
        || IntStream.range(0, one.nodes().size())
            .anyMatch(i -> differ(one.nodes().get(i), other.nodes().get(i)));
  }

  private static boolean differ(NodeState one, NodeState other) {
    return one != other
        && (!one.name().equals(other.name())
            || one.belongsToCluster() != other.belongsToCluster()
            || one.shouldBeUp() != other.shouldBeUp()
            || !one.history().equals(other.history())
            || !one.utilization().equals(other.utilization())
            || !one.comparableFlags().equals(other.comparableFlags())
            || !withoutNumbers(one.attributes()).equals(withoutNumbers(other.attributes())));
  }

  private static Map<String, String> withoutNumbers(Map<String, String> attributes) {
    Map<String, String> result = new HashMap<>(attributes);
    result.replaceAll((name, value) ->
        !RememberedAttributes.isClusterAttribute(name) && NUMBER.matcher(value).matches()
            ? ""
            : value);
    return result;
  }
}
