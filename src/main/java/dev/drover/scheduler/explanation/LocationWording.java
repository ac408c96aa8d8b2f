package dev.drover.scheduler.explanation;

import dev.drover.model.Role;
import dev.drover.model.config.ConditionExpression;
import dev.drover.model.config.ConditionExpression.AttributeTest;
import dev.drover.model.config.ConditionExpression.DateTest;
import dev.drover.model.config.LocationConstraint;
import dev.drover.model.config.LocationConstraint.LocationRule;
import dev.drover.model.fact.LocationPreference;
import dev.drover.model.plan.StateReference;
import dev.drover.model.plan.SubjectExplanation.Advice;
import dev.drover.scheduler.conditions.ConditionContext;
import dev.drover.scheduler.conditions.ConditionEvaluator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Names the location constraint behind a score, and says why its condition holds on a node. */
record LocationWording(ExplanationContext context) {
  /** The attributes that only identify the node, which the sentence names anyway. */
  private static final Set<String> NODE_IDENTITIES = Set.of("#uname", "#id");

  private static final Map<String, String> COMPARISONS =
      Map.of(
          "lt", "less than", "lte", "at most", "gt", "more than", "gte", "at least", "ne", "not");

  /**
   * A location constraint as it applies to one node.
   *
   * @param id the id of the constraint, also if one of its rules gives the score
   * @param condition the values that meet its condition, such as {@code lag=780, more than 1};
   *     empty if it has none
   */
  record AppliedLocation(String id, String condition, LocationPreference preference) {
    boolean isMadeByCommand() {
      return LocationConstraint.isMadeByCommand(id);
    }

    /** Returns whether DRBD's fence-peer handler made the constraint, to protect current data. */
    boolean isMadeByDrbd() {
      return id.startsWith("drbd-fence-by-handler");
    }

    /** Returns what to check before this ban of the promoted role is removed. */
    Advice promotionWarning() {
      return new Advice(
          (isMadeByDrbd()
                  ? "do not remove `%s` unless you have checked that the data on the banned node is current: DRBD's handler removes it after the resynchronization, and promoting outdated data loses writes"
                  : "before you remove `%s`, check that the data on the banned node is current: promoting outdated data loses writes")
              .formatted(id),
          List.of());
    }

    /** Returns how to undo the command that made the constraint; empty for other constraints. */
    List<Advice> advice() {
      return isMadeByCommand()
          ? List.of(
              new Advice(
                  "clear the moves and bans of %s when they are no longer needed"
                      .formatted(preference.resource()),
                  List.of("resource", "clear", preference.resource())))
          : List.of();
    }
  }

  /** Returns the constraint from which a score was concluded; empty if it has another source. */
  Optional<AppliedLocation> find(Object score) {
    return context
        .conclusions
        .sources(score, LocationPreference.class)
        .findFirst()
        .map(this::apply);
  }

  /** Returns a warning for each of the constraints that keeps a node from being promoted. */
  Stream<Advice> findPromotionWarnings(Set<StateReference> removed) {
    Set<String> ids =
        removed.stream()
            .filter(each -> each.kind() == StateReference.Kind.CONSTRAINT)
            .map(StateReference::name)
            .collect(Collectors.toSet());
    return context.conclusions.facts(LocationPreference.class).stream()
        .filter(each -> each.role() == Role.PROMOTED && each.score().isNegative())
        .map(this::apply)
        .filter(ban -> ids.contains(ban.id()))
        .map(AppliedLocation::promotionWarning)
        .distinct();
  }

  private AppliedLocation apply(LocationPreference preference) {
    Map<String, String> attributes =
        context.node(preference.node()).map(context::attributesOf).orElse(Map.of());
    for (LocationConstraint constraint : context.trace.state().configuration().locations()) {
      for (LocationRule rule : constraint.rules()) {
        if (rule.id().equals(preference.id())) {
          String condition =
              Stream.concat(
                      Stream.ofNullable(rule.scoreAttribute())
                          .filter(attributes::containsKey)
                          .map(name -> name + "=" + attributes.get(name)),
                      describe(rule.condition(), attributes))
                  .distinct()
                  .collect(Collectors.joining("; "));
          return new AppliedLocation(constraint.id(), condition, preference);
        }
      }
    }
    return new AppliedLocation(preference.id(), "", preference);
  }

  /** Describes the parts of a condition that hold. */
  private Stream<String> describe(ConditionExpression condition, Map<String, String> attributes) {
    if (condition instanceof ConditionExpression.All all) {
      return all.parts().stream().flatMap(part -> describe(part, attributes));
    } else if (condition instanceof ConditionExpression.Any any) {
      ConditionContext onNode = ConditionContext.atTime(context.trace.now()).onNode(attributes);
      return any.parts().stream()
          .filter(part -> ConditionEvaluator.holds(part, onNode))
          .limit(1)
          .flatMap(part -> describe(part, attributes));
    } else if (condition instanceof AttributeTest test
        && !NODE_IDENTITIES.contains(test.attribute())
        && !test.attribute().contains("%")) {
      return Stream.of(describeAttribute(test, attributes.get(test.attribute())));
    }
    return condition instanceof DateTest test ? Stream.of(describeDate(test)) : Stream.empty();
  }

  private static String describeAttribute(AttributeTest test, @Nullable String value) {
    String comparison = COMPARISONS.get(test.operation());
    return value == null
        ? test.attribute() + " is not set"
        : test.attribute()
            + "="
            + value
            + (comparison == null ? "" : ", %s %s".formatted(comparison, test.value()));
  }

  private static String describeDate(DateTest test) {
    if (!test.spec().isEmpty()) {
      return test.spec().entrySet().stream()
          .map(part -> part.getKey() + "=" + part.getValue())
          .sorted()
          .collect(Collectors.joining(", "));
    }
    return test.end() != null ? "until " + test.end() : "since " + test.start();
  }
}
