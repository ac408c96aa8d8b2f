package dev.drover.simulator.exploration;

import dev.drover.model.Score;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.fact.OrderPair;
import dev.drover.model.plan.Decision.ExecutableDecision;
import dev.drover.simulator.exploration.EffectFinder.UnnoticedDeath;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the services that keep running although something that they need has died unnoticed. */
final class ImpairedServices {
  private final Map<String, String> servicesByPart = new HashMap<>();

  /** The services that a mandatory order or colocation makes depend on each service. */
  private final Map<String, Set<String>> dependents = new HashMap<>();

  ImpairedServices(Configuration configuration, ExecutableDecision decision) {
    for (ResourceConfig service : configuration.resources()) {
      service.selfAndDescendants().forEach(part -> servicesByPart.put(part.id(), service.id()));
    }
    decision.configuredOrders().stream()
        .filter(order -> order.kind() == OrderPair.Kind.MANDATORY && order.isFirstStartOrPromote())
        .forEach(order -> addDependent(order.first(), order.next()));
    decision.configuredColocations().stream()
        .filter(colocation -> colocation.score().equals(Score.INFINITY))
        .forEach(colocation -> addDependent(colocation.primary(), colocation.dependent()));
  }

  private void addDependent(@Nullable String needed, @Nullable String dependent) {
    String neededService = servicesByPart.get(needed);
    String dependentService = servicesByPart.get(dependent);
    if (neededService != null && dependentService != null) {
      dependents.computeIfAbsent(neededService, unseen -> new HashSet<>()).add(dependentService);
    }
  }

  /**
   * Returns the effects with the dependents of a dead service marked. If only an instance has died,
   * those on other nodes are not affected.
   */
  List<Effect> mark(List<Effect> effects, Effect dead, UnnoticedDeath death) {
    Set<String> reached = new HashSet<>();
    Deque<String> pending = new ArrayDeque<>(List.of(dead.service()));
    while (!pending.isEmpty()) {
      dependents.getOrDefault(pending.remove(), Set.of()).stream()
          .filter(reached::add)
          .forEach(pending::add);
    }
    String reason =
        "it keeps running, but needs %s, whose death %s"
            .formatted(death.primitive(), death.isIgnored() ? "is ignored" : "no monitor notices");
    return effects.stream()
        .map(effect ->
            effect.kind() == Effect.Kind.UNAFFECTED
                    && reached.contains(effect.service())
                    && (dead.nodes().isEmpty() || effect.nodes().contains(death.node()))
                ? new Effect(
                    effect.service(),
                    Effect.Kind.IMPAIRED,
                    effect.nodes(),
                    Duration.ZERO,
                    reason,
                    null)
                : effect)
        .toList();
  }
}
