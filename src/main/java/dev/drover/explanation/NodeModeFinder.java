package dev.drover.explanation;

import dev.drover.explanation.reason.Reason;
import dev.drover.explanation.reason.Reason.Relation;
import dev.drover.explanation.reason.Reason.Topic;
import dev.drover.model.fact.ClusterOption;
import dev.drover.model.fact.InMaintenance;
import dev.drover.model.fact.NodeAttribute;
import dev.drover.model.fact.Standby;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.rules.Conclusion;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the user's rule that puts a node in standby or in maintenance. */
final class NodeModeFinder {
  private final ExplanationContext context;

  NodeModeFinder(ExplanationContext context) {
    this.context = context;
  }

  Optional<String> findStandbyRule(NodeAssessment node) {
    return findRule(
        context
            .factsAbout(node.id(), Standby.class, Standby::node)
            .filter(standby -> !standby.byFailure()),
        "standby");
  }

  Optional<String> findMaintenanceRule(NodeAssessment node) {
    return findRule(
        context.factsAbout(node.id(), InMaintenance.class, InMaintenance::node), "maintenance");
  }

  /** Returns the mode of an online node with its rule. */
  Optional<Reason> explain(NodeAssessment node) {
    String name = node.name();
    return node.standby()
        ? findStandbyRule(node)
            .map(rule -> Relation.STANDBY_BY_RULE.of(name, rule).insteadOf(Topic.STANDBY.of(name)))
        : findMaintenanceRule(node)
            .map(
                rule ->
                    Relation.MAINTENANCE_BY_RULE
                        .of(name, rule)
                        .insteadOf(Topic.MAINTENANCE.of(name)));
  }

  /** A rule that reads the mode's own attribute or option only follows an operator. */
  private Optional<String> findRule(Stream<?> facts, String attribute) {
    return facts
        .flatMap(fact -> context.conclusions.conclusionsOf(fact).stream())
        .filter(found -> context.isFromPolicy(found) || context.citations.isEditedCopy())
        .filter(found -> found.sources().stream().noneMatch(source -> isSwitch(source, attribute)))
        .map(Conclusion::rule)
        .findFirst();
  }

  private static boolean isSwitch(Object fact, String attribute) {
    return (fact instanceof NodeAttribute set && set.name().equals(attribute))
        || (fact instanceof ClusterOption option && option.name().equals(attribute + "-mode"));
  }
}
