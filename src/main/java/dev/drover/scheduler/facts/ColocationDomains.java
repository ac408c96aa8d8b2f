package dev.drover.scheduler.facts;

import dev.drover.model.ResourceKind;
import dev.drover.model.fact.Colocation;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Names the location of a resource by the value of a node attribute, such as its rack. Two
 * resources with the same name for their locations are colocated.
 */
public final class ColocationDomains {
  private final DecisionInput decisionInput;

  /** The ids of resources that are located by the host if they run on a guest node. */
  private final Set<String> resourcesUsingHostAttributes;

  /** Returns the node that a container or virtual machine runs on, or null. */
  private final Function<ScheduledResource, @Nullable String> nodeOf;

  public ColocationDomains(
      DecisionInput decisionInput,
      Set<String> resourcesUsingHostAttributes,
      Function<ScheduledResource, @Nullable String> nodeOf) {
    this.decisionInput = decisionInput;
    this.resourcesUsingHostAttributes = resourcesUsingHostAttributes;
    this.nodeOf = nodeOf;
  }

  /**
   * Returns the name of a resource's location on a node. All nodes without the attribute share one
   * name. A guest node whose host is unknown has a name of its own.
   */
  public String domainOf(String attribute, String node, ScheduledResource resource) {
    NodeTable.NodeEntry nodeEntry = decisionInput.nodes().byId(node);
    if (nodeEntry == null) {
      return node;
    }
    String container = decisionInput.containerOf(nodeEntry);
    if (container != null && usesHostAttributes(resource, attribute)) {
      ScheduledResource containerResource = decisionInput.resources().find(container);
      String host = containerResource == null ? null : nodeOf.apply(containerResource);
      nodeEntry = decisionInput.nodes().byId(host);
      if (nodeEntry == null) {
        return "of " + node;
      }
    }
    String value =
        attribute.equals(Colocation.NODE)
            ? nodeEntry.name()
            : nodeEntry.attributes().get(attribute);
    return value == null ? "" : "=" + value.toLowerCase(Locale.ROOT);
  }

  private boolean usesHostAttributes(ScheduledResource resource, String attribute) {
    return resource.outermost().kind() == ResourceKind.BUNDLE
        || (resourcesUsingHostAttributes.contains(resource.id())
            && !attribute.equals(Colocation.NODE));
  }
}
