package dev.drover.format.report.transition;

import dev.drover.format.report.AssessmentReport.InheritedProperties;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.task.Task;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Determines the names of actions and resources in reports. Anonymous clone instances have the name
 * that their nodes use.
 */
final class ActionNames {
  private record KnownResource(ResourceAssessment resource, boolean unique) {}

  private final Map<String, KnownResource> resources = new HashMap<>();
  private final Set<String> names = new HashSet<>();

  ActionNames(Decision decision) {
    decision
        .assessment()
        .resources()
        .forEach(resource -> addResource(resource, InheritedProperties.NONE));
  }

  private void addResource(ResourceAssessment resource, InheritedProperties inherited) {
    InheritedProperties inheritedByMembers = inherited.forMembersOf(resource);
    resources.put(resource.id(), new KnownResource(resource, inheritedByMembers.unique()));
    names.add(resource.id());
    if (resource.historyName() != null) {
      names.add(resource.historyName());
    }
    resource.members().forEach(member -> addResource(member, inheritedByMembers));
  }

  /** Returns the resource of an action; null if there is none. */
  @Nullable ResourceAssessment resource(Action action) {
    KnownResource nodeName = resources.get(action.resource());
    return nodeName == null ? null : nodeName.resource();
  }

  /**
   * Returns the key that executors receive. For a notification, it contains the operation that
   * agents are notified of.
   */
  String executorKey(Action action) {
    String nodeName = nodeKnownName(action);
    Map<String, String> parameters = action.parameters();
    if (nodeName == null) {
      return action.key();
    }
    return switch (action.task().known()) {
      case NOTIFY ->
          nodeName
              + notificationSuffix(
                  parameters.get("notify_type"), parameters.get("notify_operation"));
      case NOTIFIED -> nodeName + "_notified_0";
      default -> nodeName + keySuffix(action);
    };
  }

  /**
   * Returns the key in a graph. For a notification, it contains the operation that triggers the
   * notification.
   */
  private String graphKey(Action action) {
    String nodeName = nodeKnownName(action);
    String operation = action.parameters().get("notify_key_operation");
    if (nodeName == null) {
      return action.key();
    }
    return operation == null
        ? nodeName + keySuffix(action)
        : nodeName + notificationSuffix(action.parameters().get("notify_key_type"), operation);
  }

  private static String notificationSuffix(@Nullable String type, @Nullable String operation) {
    return "_" + type + "_notify_" + operation + "_0";
  }

  private static String keySuffix(Action action) {
    return action.key().substring(String.valueOf(action.resource()).length());
  }

  /**
   * Returns the name of a resource in node histories; null if the key of the action contains that
   * name.
   */
  private @Nullable String nodeKnownName(Action action) {
    ResourceAssessment resource = resource(action);
    boolean same =
        resource == null
            || resource.id().equals(resource.historyName())
            || !action.key().startsWith(action.resource() + "_");
    return resource == null || same ? null : resource.historyName();
  }

  /** Returns the name in a graph: the key and the node. */
  String graphName(Action action) {
    String host =
        action.node() == null && action.kind() != ExecutorKind.PSEUDO ? "<none>" : action.node();
    String name = graphKey(action);
    if (action.task() == Task.CANCEL) {
      name = "Cancel " + name;
    } else if (action.task() == Task.FENCE) {
      name = "stonith '" + action.parameters().get("stonith_action") + "'";
    } else if (action.resource() == null && host != null) {
      name = action.task().text();
    }
    return host == null ? name : name + " " + host;
  }

  /**
   * Returns the configured name of a resource. It contains the instance number only if the clone is
   * globally unique.
   */
  @Nullable String configuredName(Action action) {
    KnownResource nodeName = resources.get(action.resource());
    if (nodeName == null) {
      return action.resource();
    }
    ResourceAssessment resource = nodeName.resource();
    if (resource.removed() && resource.historyName() != null) {
      return resource.historyName();
    }
    return nodeName.unique() ? resource.id() : resource.baseName();
  }

  /** Returns the second name of a resource, which nodes may use; null if there is none. */
  @Nullable String alternativeName(Action action) {
    ResourceAssessment resource = resource(action);
    String configured = configuredName(action);
    if (resource == null) {
      return null;
    }
    String history = resource.historyName();
    String other =
        resource.removed() || history == null || history.equals(configured)
            ? resource.displayName()
            : history;
    return other.equals(configured) ? null : other;
  }

  /**
   * Returns the name in an execution report: the configured name, or the second name if nothing has
   * the configured one.
   */
  @Nullable String executedName(Action action) {
    String configured = configuredName(action);
    String other = alternativeName(action);
    return configured == null || names.contains(configured) || other == null ? configured : other;
  }
}
