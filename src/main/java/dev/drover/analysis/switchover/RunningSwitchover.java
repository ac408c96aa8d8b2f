package dev.drover.analysis.switchover;

import dev.drover.model.Role;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.status.ClusterState;
import dev.drover.protocol.SwitchoverId;
import dev.drover.protocol.SwitchoverProgress;
import dev.drover.protocol.SwitchoverProgress.Phase;
import dev.drover.protocol.SwitchoverProgress.Stage;
import dev.drover.state.ConfigurationOverride;
import dev.drover.state.SwitchoverRecord;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A switchover in progress, at one moment.
 *
 * @param overrides those of this switchover
 * @param state the cluster without them
 * @param service the service in the decision about that state
 * @param previous the progress that this leader has found last
 * @param age how long the switchover has been that far
 * @param answers whether the parts answer their clients on the target; empty until they are up
 */
record RunningSwitchover(
    SwitchoverId id,
    SwitchoverRecord record,
    List<ConfigurationOverride> overrides,
    ClusterState state,
    SwitchedService service,
    SwitchoverProgress previous,
    Duration age,
    List<EndpointAnswer> answers) {

  Duration timeIn(Phase phase) {
    return previous.phase() == phase ? age : Duration.ZERO;
  }

  Duration timeIn(Stage stage) {
    return previous.stage() == stage ? age : Duration.ZERO;
  }

  /** Whether the time for the move and its watch, or for the return, is over. */
  boolean isOverdue(Instant now) {
    return overrides.get(0).removalIfEnded(now).isPresent();
  }

  TargetHealth health() {
    return new TargetHealth(record, state, service.decision());
  }

  /** Returns the changes that put other overrides in the place of the present ones. */
  List<ConfigurationOverride> replacedBy(List<ConfigurationOverride> others) {
    return Stream.concat(
            overrides.stream().map(ConfigurationOverride::exactRemoval), others.stream())
        .toList();
  }

  /** Returns the instances of all parts, on any node. */
  Stream<ResourceAssessment> parts() {
    return service
        .decision()
        .assessment()
        .primitives()
        .filter(each -> record.parts().contains(each.baseName()));
  }

  /** Whether the daemon of a node is away, and has left the service running. */
  boolean awaitsDaemonOf(String node) {
    return service.presentNodes().contains(node)
        && service
            .decision()
            .assessment()
            .findNode(node)
            .filter(each -> !each.online() && each.uncleanReason() == null)
            .isPresent();
  }

  /** Describes a command by which an operator has taken the service out of the cluster's hands. */
  Optional<String> findIntervention() {
    for (ResourceAssessment part : service.resource().primitives().toList()) {
      if (!record.parts().contains(part.baseName())) {
        continue;
      }
      if (part.targetRole() == Role.STOPPED
          || (service.isPromotable() && part.targetRole() == Role.UNPROMOTED)) {
        return Optional.of("an operator has stopped " + part.baseName());
      }
      if (!part.managed()
          && !part.failed()
          && part.activeOn().contains(record.target())
          && isOnline(record.target())) {
        return Optional.of(part.baseName() + " is unmanaged or in maintenance");
      }
    }
    return Optional.empty();
  }

  /**
   * Describes the stop of any part by an operator. Unlike an intervention, it lets the move end.
   */
  Optional<String> findStoppedPart() {
    return parts()
        .filter(part ->
            part.targetRole() == Role.STOPPED && record.expectedParts().contains(part.baseName()))
        .findFirst()
        .map(part -> "an operator has stopped " + part.baseName());
  }

  /** Whether a return had begun, and its move has been turned to the target again. */
  boolean isReturnWithdrawn() {
    return record.failure() != null
        && overrides.stream()
            .anyMatch(each -> each.movesResource() && each.name().equals(record.target()));
  }

  boolean isOnline(String node) {
    return service
        .decision()
        .assessment()
        .findNode(node)
        .filter(NodeAssessment::online)
        .isPresent();
  }
}
