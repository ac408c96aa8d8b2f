package dev.drover.explanation;

import dev.drover.explanation.reason.Reason;
import dev.drover.explanation.reason.Reason.Condition;
import dev.drover.explanation.reason.Reason.ConditionMet;
import dev.drover.explanation.reason.Reason.Effect;
import dev.drover.explanation.reason.Reason.LocationBan;
import dev.drover.explanation.reason.Reason.Noted;
import dev.drover.explanation.reason.Reason.Topic;
import dev.drover.model.config.ConditionExpression;
import dev.drover.model.config.ConditionExpression.AttributeTest;
import dev.drover.model.config.ConditionExpression.DateTest;
import dev.drover.model.config.LocationConstraint;
import dev.drover.model.config.LocationConstraint.LocationRule;
import dev.drover.model.fact.LocationPreference;
import dev.drover.model.problem.RemedyKind;
import dev.drover.scheduler.conditions.ConditionContext;
import dev.drover.scheduler.conditions.ConditionEvaluator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A location constraint as it applies to one node.
 *
 * @param id the id of the constraint, also if one of its rules gives the score
 * @param condition the values that meet its condition; empty if it has none
 */
record AppliedLocation(String id, List<Reason> condition, LocationPreference preference) {
  /** The attributes that only identify the node, which the sentence names anyway. */
  private static final Set<String> NODE_IDENTITIES = Set.of("#uname", "#id");

  /** Returns the constraint from which a score was concluded; empty if it has another source. */
  static Optional<AppliedLocation> behind(Object score, ExplanationContext context) {
    return context
        .conclusions
        .sources(score, LocationPreference.class)
        .findFirst()
        .map(preference -> of(preference, context));
  }

  static AppliedLocation of(LocationPreference preference, ExplanationContext context) {
    Map<String, String> attributes =
        context.node(preference.node()).map(context::attributesOf).orElse(Map.of());
    ConditionContext onNode = ConditionContext.atTime(context.trace.now()).onNode(attributes);
    for (LocationConstraint constraint : context.trace.state().configuration().locations()) {
      for (LocationRule rule : constraint.rules()) {
        if (rule.id().equals(preference.id())) {
          Stream<Reason> score =
              Stream.ofNullable(rule.scoreAttribute())
                  .filter(attributes::containsKey)
                  .map(name -> Topic.QUOTED.of(name + "=" + attributes.get(name)));
          return new AppliedLocation(
              constraint.id(),
              Stream.concat(score, findMet(rule.condition(), attributes, onNode)).toList(),
              preference);
        }
      }
    }
    return new AppliedLocation(preference.id(), List.of(), preference);
  }

  /** Returns the parts of a condition that hold. */
  private static Stream<Reason> findMet(
      ConditionExpression condition, Map<String, String> attributes, ConditionContext onNode) {
    if (condition instanceof ConditionExpression.All all) {
      return all.parts().stream().flatMap(part -> findMet(part, attributes, onNode));
    } else if (condition instanceof ConditionExpression.Any any) {
      return any.parts().stream()
          .filter(part -> ConditionEvaluator.holds(part, onNode))
          .limit(1)
          .flatMap(part -> findMet(part, attributes, onNode));
    } else if (condition instanceof AttributeTest test
        && !NODE_IDENTITIES.contains(test.attribute())
        && !test.attribute().contains("%")) {
      return Stream.of(new ConditionMet(test, attributes.get(test.attribute())));
    }
    return condition instanceof DateTest
        ? Stream.of(new ConditionMet(condition, null))
        : Stream.empty();
  }

  boolean isMadeByCommand() {
    return LocationConstraint.isMadeByCommand(id);
  }

  /** Returns whether DRBD's fence-peer handler made the constraint, to protect current data. */
  boolean isMadeByDrbd() {
    return id.startsWith("drbd-fence-by-handler");
  }

  /** Returns this constraint as the reason for a ban. */
  Reason toBan(Effect effect, String node) {
    Reason ban = new LocationBan(id, preference.id(), effect, node);
    if (effect == Effect.BANS) {
      return new Noted(ban, condition);
    }
    Reason noted = new Noted(ban, isMadeByDrbd() ? List.of(Condition.OUTDATED_DATA) : condition);
    return condition.isEmpty() ? noted : noted.advising(RemedyKind.AWAIT_CONDITION.of(id, node));
  }
}
