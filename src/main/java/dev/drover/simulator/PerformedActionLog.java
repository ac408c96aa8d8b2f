package dev.drover.simulator;

import dev.drover.controller.transition.FencingEffects;
import dev.drover.model.config.Configuration;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.plan.Notification;
import dev.drover.model.task.Task;
import dev.drover.simulator.cluster.PerformedAction;
import dev.drover.simulator.cluster.ServiceNames;
import dev.drover.simulator.scenario.Expectation.ActionPattern;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the actions of a step that a scenario action describes, and describes actions in the words
 * of scenarios.
 */
public final class PerformedActionLog {
  private static final int MAX_DESCRIBED = 30;

  private final Configuration configuration;
  private final List<PerformedAction> actions;

  public PerformedActionLog(StepReport step) {
    this(step.configuration(), step.performedActions());
  }

  PerformedActionLog(Configuration configuration, List<PerformedAction> performedActions) {
    this.configuration = configuration;
    actions = performedActions.stream().filter(performed -> isReal(performed.action())).toList();
  }

  private static boolean isReal(Action action) {
    return action.kind() != ExecutorKind.PSEUDO;
  }

  /** Returns all actions that were started, in the order in which they ended. */
  List<PerformedAction> actions() {
    return actions;
  }

  /** Returns the actions that match a scenario action, whether or not they succeeded. */
  public List<PerformedAction> find(ActionPattern actionPattern) {
    Set<String> services = services(configuration, actionPattern);
    return actions.stream()
        .filter(
            performed -> matches(actionPattern, services, performed.action(), performed.service()))
        .toList();
  }

  /** Returns whether an action on a service matches a scenario action. */
  static boolean matches(
      Configuration configuration, ActionPattern pattern, Action action, @Nullable String service) {
    return matches(pattern, services(configuration, pattern), action, service);
  }

  private static Set<String> services(Configuration configuration, ActionPattern pattern) {
    return ServiceNames.primitivesOf(configuration, pattern.target())
        .collect(Collectors.toUnmodifiableSet());
  }

  /**
   * Returns whether an action matches. A resource that is no longer configured matches by the name
   * that its nodes know.
   */
  private static boolean matches(
      ActionPattern actionPattern,
      Set<String> services,
      Action action,
      @Nullable String serviceName) {
    if (actionPattern.type().targetsNode()) {
      return action.kind() == ExecutorKind.FENCE
          && actionPattern.target().equals(action.node())
          && (actionPattern.type() == ActionPattern.ActionType.FENCE
              || FencingEffects.isUnfencing(action));
    }
    String resource = action.resource();
    if (resource == null) {
      return false;
    }
    boolean matchesResource =
        actionPattern.target().equals(serviceName)
            || services.stream().anyMatch(service -> ServiceNames.isInstanceOf(resource, service));
    boolean matchesNode =
        actionPattern.node() == null || actionPattern.node().equals(action.node());
    return matchesResource && matchesNode && matchesTask(actionPattern.type(), action);
  }

  private static boolean matchesTask(ActionPattern.ActionType type, Action action) {
    return switch (type) {
      case START, STOP, PROMOTE, DEMOTE -> action.task().text().equals(type.label());
      case MONITOR -> action.task() == Task.MONITOR && action.intervalMs() > 0;
      case PROBE -> action.isProbe();
      case MIGRATE -> action.task() == Task.MIGRATE_FROM;
      case FENCE, UNFENCE -> false;
      // All other types are notifications.
      default -> taskName(action).equals(type.label());
    };
  }

  /** Describes the first actions in their order. */
  String describe() {
    if (actions.isEmpty()) {
      return "no action was performed";
    }
    int omitted = actions.size() - MAX_DESCRIBED;
    String more = omitted > 0 ? ", and " + omitted + " more" : "";
    return actions.stream()
        .limit(MAX_DESCRIBED)
        .map(PerformedActionLog::describe)
        .collect(Collectors.joining(", ", "actions performed: ", more));
  }

  public static String describe(PerformedAction performed) {
    String what = describe(performed.action());
    if (performed.succeeded()) {
      return what;
    }
    String failure = performed.executed().timedOut() ? " (timed out)" : " (failed)";
    return what + (performed.isResultLost() ? " (lost)" : failure);
  }

  static String describe(Action action) {
    if (action.kind() == ExecutorKind.FENCE) {
      return "fence " + action.node();
    }
    String subject = action.resource() == null ? "" : " " + action.resource();
    return taskName(action) + subject + " on " + action.node();
  }

  private static String taskName(Action action) {
    Notification notification = Notification.of(action.parameters());
    return notification == null ? action.task().text() : notification.label();
  }
}
