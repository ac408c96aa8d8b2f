package dev.drover.scheduler.placement;

import dev.drover.model.config.SettingSet;
import dev.drover.model.fact.NodeUtilization;
import dev.drover.model.fact.ResourceUtilization;
import dev.drover.scheduler.conditions.ConditionContext;
import dev.drover.scheduler.conditions.SettingResolver;
import dev.drover.scheduler.facts.DecisionInput;
import dev.drover.scheduler.facts.NodeTable.NodeEntry;
import dev.drover.scheduler.facts.PrimitiveDefinition;
import dev.drover.scheduler.resources.ScheduledResource;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Creates the facts about configured utilization. */
public final class UtilizationFacts {
  private UtilizationFacts() {}

  /** Returns the facts in a fixed order, as far as any rule reads them. */
  public static List<Object> of(DecisionInput input, Instant now, Predicate<Class<?>> isRead) {
    List<Object> facts = new ArrayList<>();
    if (isRead.test(NodeUtilization.class)) {
      for (NodeEntry node : input.nodes().entries()) {
        CapacityAmounts.parse(node.capacity())
            .forEach((name, amount) -> facts.add(new NodeUtilization(node.id(), name, amount)));
      }
    }
    if (isRead.test(ResourceUtilization.class)) {
      for (ScheduledResource each : input.resources().all()) {
        PrimitiveDefinition primitive = input.resources().primitiveOf(each);
        List<SettingSet> sets = primitive == null ? List.of() : primitive.utilization();
        CapacityAmounts.parse(SettingResolver.resolve(sets, ConditionContext.atTime(now)))
            .forEach((name, amount) -> facts.add(new ResourceUtilization(each.id(), name, amount)));
      }
    }
    return facts;
  }
}
