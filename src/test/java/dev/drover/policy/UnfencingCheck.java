package dev.drover.policy;

import dev.drover.controller.transition.FencingEffects;
import dev.drover.model.AgentId;
import dev.drover.model.NodeKind;
import dev.drover.model.ResourceKind;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.task.Task;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.StepReport.DecisionRound;
import dev.drover.simulator.cluster.PerformedAction;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Checks that a node is unfenced before a resource that requires this starts there. At the start of
 * the scenario no node is unfenced.
 *
 * <p>Guest nodes are never unfenced.
 */
final class UnfencingCheck {
  private final Map<String, Instant> unfencedSince = new HashMap<>();

  /** Returns a sentence for each start that was too early in the next step. */
  List<String> findViolations(StepReport step) {
    List<String> violations = new ArrayList<>();
    Set<String> requiringUnfencing = resourcesRequiringUnfencing(step.configuration());
    for (DecisionRound round : step.rounds()) {
      round.performedActions().forEach(this::recordFencing);
      Set<String> needingUnfencing =
          round.decision().assessment().nodes().stream()
              .filter(node -> node.kind() != NodeKind.GUEST)
              .map(NodeAssessment::name)
              .collect(Collectors.toSet());
      for (PerformedAction done : round.performedActions()) {
        Action action = done.executed().action();
        if (action.task() == Task.START
            && needingUnfencing.contains(action.node())
            && requiringUnfencing.contains(
                String.valueOf(action.resource()).replaceFirst(":\\d+$", ""))
            && unfencedSince.getOrDefault(action.node(), Instant.MAX).isAfter(done.startTime())) {
          violations.add(
              action.resource() + " starts on " + action.node() + " that is not unfenced");
        }
      }
    }
    return violations;
  }

  /** Records the unfencing of a node. Fencing ends it. */
  private void recordFencing(PerformedAction done) {
    Action action = done.executed().action();
    if (action.kind() == ExecutorKind.FENCE && action.node() != null && done.succeeded()) {
      if (FencingEffects.isUnfencing(action)) {
        unfencedSince.putIfAbsent(action.node(), done.endTime());
      } else {
        unfencedSince.remove(action.node());
      }
    }
  }

  private static Set<String> resourcesRequiringUnfencing(Configuration configuration) {
    boolean disabled =
        configuration.options().stream()
            .anyMatch(set -> "false".equals(set.values().get("fencing-enabled")));
    Set<String> names = new HashSet<>();
    boolean used = false;
    for (ResourceConfig service : services(configuration.resources())) {
      AgentId agent = service.agent();
      boolean device = agent != null && agent.isFenceDevice();
      used |= device && hasOption(service, "provides", "unfencing");
      used |= hasOption(service, "requires", "unfencing");
      boolean connection = agent != null && agent.type().equals("remote");
      boolean needsLess =
          service.meta().stream()
              .map(set -> set.values().getOrDefault("requires", "unfencing"))
              .anyMatch(needed -> !needed.equals("unfencing"));
      if (!device && !connection && !needsLess) {
        names.add(service.id());
      }
    }
    return used && !disabled ? names : Set.of();
  }

  private static boolean hasOption(ResourceConfig resource, String option, String value) {
    return resource.meta().stream().anyMatch(set -> value.equals(set.values().get(option)));
  }

  private static List<ResourceConfig> services(List<ResourceConfig> resources) {
    List<ResourceConfig> services = new ArrayList<>();
    for (ResourceConfig resource : resources) {
      if (resource.kind() == ResourceKind.PRIMITIVE) {
        services.add(resource);
      }
      services.addAll(services(resource.members()));
    }
    return services;
  }
}
