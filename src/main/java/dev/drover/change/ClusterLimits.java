package dev.drover.change;

import dev.drover.model.config.CloneSize;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.NodeConfig;
import dev.drover.transport.peer.PeerIdentity;
import dev.drover.transport.peer.SiteConfiguration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the limits of a running cluster that a configuration exceeds. Simulations have none. */
public final class ClusterLimits {
  /**
   * The instances of one clone, unless there are more nodes. The safety gate compares each start
   * with all other instances, and does so again after each result while it has to wait.
   */
  static final int MAX_INSTANCES_OF_CLONE = 100;

  /** The instances of primitives in all clones. A few decisions about them fill a daemon's heap. */
  static final int MAX_INSTANCES = 10_000;

  private ClusterLimits() {}

  /** Describes a limit that a change exceeds. What a cluster has already is never too much. */
  public static Optional<String> findNewExcess(Configuration next, Configuration present) {
    Map<String, CloneSize> sizes = CloneSize.allIn(next);
    Map<String, CloneSize> presentSizes = CloneSize.allIn(present);
    int maximum = Math.max(MAX_INSTANCES_OF_CLONE, next.nodes().size());
    for (var clone : sizes.entrySet()) {
      int instances = clone.getValue().instances();
      CloneSize before = presentSizes.get(clone.getKey());
      if (instances > maximum && (before == null || instances > before.instances())) {
        return Optional.of(
            "found %d instances of `%s`, expected at most %d in a running cluster%nhint: use fewer instances, or several clones"
                .formatted(instances, clone.getKey(), maximum));
      }
    }
    long total = sum(sizes);
    return total > Math.max(MAX_INSTANCES, sum(presentSizes))
        ? Optional.of(
            "found %d instances of primitives in all clones, expected at most %d in a running cluster%nhint: lower `clone-max`"
                .formatted(total, MAX_INSTANCES))
        : Optional.empty();
  }

  /** Describes the limits that keep a new cluster from accepting a configuration. */
  public static List<String> findExcesses(Configuration configuration) {
    Stream<String> ofNames =
        configuration.memberNodes().stream()
            .map(NodeConfig::name)
            .filter(name -> name.length() > PeerIdentity.MAX_NAME_LENGTH)
            .map(name ->
                "found a node name of %d characters, expected at most %d in a running cluster%nhint: rename `%s`"
                    .formatted(name.length(), PeerIdentity.MAX_NAME_LENGTH, name));
    return Stream.concat(ofNames, findNewExcess(configuration, Configuration.EMPTY).stream())
        .toList();
  }

  /** Describes too many members. Only a running cluster knows which nodes are worker nodes. */
  public static Optional<String> findExcessOfSimulatedMembers(Configuration configuration) {
    int members = configuration.memberNodes().size();
    return members > SiteConfiguration.MAX_MEMBERS
        ? Optional.of(
            "found %d nodes, which are all simulated as members, but a cluster has at most %d members%nhint: in a running cluster, make the others worker nodes"
                .formatted(members, SiteConfiguration.MAX_MEMBERS))
        : Optional.empty();
  }

  private static long sum(Map<String, CloneSize> sizes) {
    return sizes.values().stream().mapToLong(size -> size.instances() * size.primitives()).sum();
  }
}
