package dev.drover.explanation;

import dev.drover.explanation.reason.Reason;
import dev.drover.explanation.reason.Reason.Condition;
import dev.drover.explanation.reason.Reason.Configured;
import dev.drover.explanation.reason.Reason.Failure;
import dev.drover.explanation.reason.Reason.Joint;
import dev.drover.explanation.reason.Reason.Pair;
import dev.drover.explanation.reason.Reason.Topic;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.SettingSet;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.plan.StateReference;
import dev.drover.model.plan.StateReference.Kind;
import dev.drover.model.task.Task;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/** Finds the {@code on-fail} setting because of which a failed primitive is not restarted. */
final class FailureResponseFinder {
  private static final String OPTION = "on-fail";

  /** A service that has failed with {@code fence} only stays down if there is no fencing. */
  private static final Set<String> WITHOUT_RESTART = Set.of("stop", "block", "fence");

  private final ExplanationContext context;

  FailureResponseFinder(ExplanationContext context) {
    this.context = context;
  }

  /** Adds the setting to a reason that names only the primitive's failure. */
  Reason addTo(Reason reason, ResourceAssessment primitive) {
    Failure failure =
        reason.find(Failure.class).filter(found -> found.resource() == null).orElse(null);
    boolean namesOption =
        reason
            .all()
            .anyMatch(each ->
                each instanceof Reason.OwnRule
                    || (each instanceof Configured configured
                        && configured.options().stream()
                            .anyMatch(option -> option.startsWith(OPTION))));
    if (failure == null || namesOption || Task.STOP.matches(failure.task())) {
      return reason;
    }
    StateReference failures =
        new StateReference(Kind.FAILURES, primitive.baseName(), failure.node());
    return findSetting(primitive, failure.task())
        .filter(WITHOUT_RESTART::contains)
        .filter(value -> !value.equals("fence") || context.fencing.isDisabled())
        .map(value -> new Pair(reason, Joint.AND, describe(value)).referringTo(List.of(failures)))
        .orElse(reason);
  }

  private static Reason describe(String value) {
    Reason prevented = Topic.RESTART_PREVENTED.of(value);
    return value.equals("fence")
        ? new Pair(prevented, Joint.EXPLAINED_BY, Condition.FENCING_DISABLED)
        : prevented;
  }

  /** Returns the value only if all operations of that name agree. */
  private Optional<String> findSetting(ResourceAssessment primitive, String task) {
    Configuration configuration = context.trace.state().configuration();
    String fallback =
        SettingSet.combine(configuration.operationDefaults()).getOrDefault(OPTION, "");
    List<String> values =
        configuration.findResource(primitive.baseName()).stream()
            .flatMap(resource -> resource.operations().stream())
            .filter(operation -> operation.name().equals(task))
            .map(operation ->
                operation
                    .attributes()
                    .getOrDefault(
                        OPTION,
                        SettingSet.combine(operation.meta()).getOrDefault(OPTION, fallback)))
            .distinct()
            .toList();
    return values.size() > 1
        ? Optional.empty()
        : Optional.of(values.stream().findFirst().orElse(fallback).toLowerCase(Locale.ROOT));
  }
}
