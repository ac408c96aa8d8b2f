package dev.drover.analysis.diagnosis;

import dev.drover.executor.UnitName;
import dev.drover.format.report.FailedOperation;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.InstanceName;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * A systemd unit whose failure on a node has not been cleaned up.
 *
 * @param time that of the failure
 * @param runsAgain whether the unit may have been started there since
 */
public record FailedUnit(
    String primitive, String unit, String node, Instant time, boolean runsAgain) {
  private static final Set<String> STANDARDS = Set.of("systemd", "service");

  /** Returns the failed units of a cluster, the latest failure first. */
  public static List<FailedUnit> findAll(ClusterState state) {
    return FailedOperation.of(state.status()).stream()
        .flatMap(failed -> of(failed, state).stream())
        .sorted(Comparator.comparing(FailedUnit::time).reversed())
        .toList();
  }

  private static Optional<FailedUnit> of(FailedOperation failed, ClusterState state) {
    String primitive = InstanceName.primitiveOf(failed.resource());
    boolean runsAgain =
        state
            .status()
            .findNode(failed.node())
            .filter(node -> node.activeResources().contains(failed.resource()))
            .isPresent();
    return state
        .configuration()
        .findResource(primitive)
        .map(ResourceConfig::agent)
        .filter(agent -> STANDARDS.contains(agent.standard()))
        .map(agent ->
            new FailedUnit(
                primitive,
                UnitName.complete(agent.type()),
                failed.node(),
                Objects.requireNonNullElse(failed.at(), Instant.EPOCH),
                runsAgain));
  }
}
