package dev.drover.daemon.readiness;

import dev.drover.daemon.readiness.DeviceResults.BrokenDevice;
import dev.drover.format.ShellCommand;
import dev.drover.format.report.StateReferenceCommands;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.plan.ClusterAssessment.ManagementMode;
import dev.drover.model.plan.DecisionExplanation;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.plan.StateReference;
import dev.drover.model.status.FaultPrediction.Obstacle;
import dev.drover.model.status.FaultPrediction.Trigger;
import dev.drover.simulator.exploration.Effect;
import dev.drover.simulator.exploration.StalledHandover;
import dev.drover.simulator.forecast.Forecast;
import dev.drover.simulator.forecast.OutageFinder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Explains why a service is down at the end of a simulation, and finds the remedy. */
final class OutageCauses {
  /** The search for a remedy takes further decisions, so only the first services get one. */
  private static final int MAX_SEARCHES = 10;

  private final DeviceResults devices;
  private final Map<List<String>, String> commands = new HashMap<>();

  OutageCauses(DeviceResults devices) {
    this.devices = devices;
  }

  /** Returns why the cluster does not manage a service on its node; empty if it does. */
  static Optional<Obstacle> findUnmanaged(
      ClusterAssessment assessment, String service, String node, Trigger trigger) {
    if (trigger != Trigger.SERVICE_FAILURE && isOnlyNodeInMaintenance(assessment, node)) {
      // Such a node is still fenced when it is lost, and its services fail over.
      return Optional.empty();
    }
    return assessment.resources().stream()
        .filter(root -> root.id().equals(service))
        .flatMap(ResourceAssessment::primitives)
        .filter(part -> part.activeOn().contains(node) && !part.managed() && !part.blocked())
        .findFirst()
        .map(part -> explainUnmanaged(assessment, part.baseName(), node));
  }

  private static boolean isOnlyNodeInMaintenance(ClusterAssessment assessment, String node) {
    return assessment.management() != ManagementMode.MAINTENANCE
        && assessment.findNode(node).filter(NodeAssessment::maintenance).isPresent();
  }

  private static Obstacle explainUnmanaged(
      ClusterAssessment assessment, String primitive, String node) {
    String why = "drover why " + ShellCommand.quote(primitive);
    if (assessment.management() == ManagementMode.MAINTENANCE) {
      return new Obstacle("the whole cluster is in maintenance", "End the maintenance.", why);
    }
    return isOnlyNodeInMaintenance(assessment, node)
        ? new Obstacle(
            node + " is in maintenance",
            "",
            "drover node unmaintenance " + ShellCommand.quote(node))
        : new Obstacle(primitive + " is not managed", "", why);
  }

  /** Returns why a node is still not fenced at the end of a simulation; empty if all are. */
  Optional<Obstacle> findUnfencedNode(Forecast result) {
    return result.finalView().stream()
        .flatMap(view -> view.assessment().uncleanNodes().stream())
        .findFirst()
        .map(this::explainUnfenced);
  }

  private Obstacle explainUnfenced(String node) {
    List<BrokenDevice> broken = devices.findBroken(node);
    return broken.isEmpty()
        ? new Obstacle(
            "no device or watchdog can fence " + node,
            "Configure a fencing device for %s.".formatted(node),
            "drover cluster verify")
        : broken.get(0).toObstacle(node);
  }

  /** Explains an effect by which a service stays down. */
  Obstacle explain(Effect effect, Forecast result) {
    String service = effect.service();
    Optional<StalledHandover> handover = result.findStalledHandover(service);
    if (handover.isPresent()) {
      return explain(handover.get());
    }
    String cause = OutageFinder.causeOf(effect, result);
    String fallback = "drover why " + ShellCommand.quote(service);
    List<String> key = List.of(service, cause);
    if (!commands.containsKey(key) && commands.size() < MAX_SEARCHES) {
      commands.put(key, findCommand(service, result.explanation()).orElse(fallback));
    }
    String command = commands.getOrDefault(key, fallback);
    return new Obstacle(
        cause,
        command.equals(fallback) ? "Remove that cause, or wait until it has ended." : "",
        command);
  }

  private static Obstacle explain(StalledHandover handover) {
    String remedy =
        handover.isChainHalted()
            ? "Leave the signer on its node until the chain resumes."
            : "Let %s catch up, or repair its follower or the check of its block time."
                .formatted(handover.node());
    return new Obstacle(handover.cause(), remedy, "drover status --full");
  }

  /** The advice of an explanation is left out, because it may concern the imagined fault. */
  private static Optional<String> findCommand(String service, DecisionExplanation explanation) {
    return explanation.explain(service).stream()
        .flatMap(found -> found.changes().stream())
        .filter(together -> together.stream().allMatch(OutageCauses::isSafeToRemove))
        .flatMap(together -> toCommand(together).stream())
        .findFirst();
  }

  private static boolean isSafeToRemove(StateReference reference) {
    return switch (reference.kind()) {
      case FAILURES, CONSTRAINT -> true;
      case NODE_ATTRIBUTE, RESOURCE_OPTION, CLUSTER_OPTION ->
          StateReferenceCommands.isTemporarySetting(reference);
      case NODE, QUORUM, TICKET, PROMOTION_SCORE, UTILIZATION -> false;
    };
  }

  /** Returns the commands for some changes; empty if any of them has none. */
  private static Optional<String> toCommand(List<StateReference> changes) {
    List<Optional<String>> parts =
        changes.stream().map(StateReferenceCommands::of).distinct().toList();
    return parts.isEmpty() || parts.contains(Optional.<String>empty())
        ? Optional.empty()
        : Optional.of(parts.stream().flatMap(Optional::stream).collect(Collectors.joining(" && ")));
  }
}
