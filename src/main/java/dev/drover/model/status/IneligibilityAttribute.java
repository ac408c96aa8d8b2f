package dev.drover.model.status;

import dev.drover.model.config.Configuration;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import java.util.List;

/**
 * Names the permanent node attributes that mark a node as not eligible for promotion, because it
 * may lack data that the primary has acknowledged. Any value counts.
 */
public final class IneligibilityAttribute {
  /** The value that marks all nodes when the record of a primitive may be outdated. */
  public static final String VOID = "void";

  /** The value that marks a standby because people may have operated its primary. */
  public static final String UNMANAGED = "unmanaged";

  private static final String PREFIX = "ineligible-";

  private IneligibilityAttribute() {}

  /** Returns the name of the attribute for a primitive. */
  public static String of(String primitive) {
    return PREFIX + primitive;
  }

  /** Whether an attribute is the mark of any primitive. */
  public static boolean matches(String attribute) {
    return attribute.startsWith(PREFIX);
  }

  /** Returns the primitive of an attribute that {@link #matches}. */
  public static String primitiveOf(String attribute) {
    return attribute.substring(PREFIX.length());
  }

  /** Returns the names of the nodes that are not eligible for a primitive. */
  public static List<String> findMarkedNodes(Configuration configuration, String primitive) {
    String attribute = of(primitive);
    return configuration.nodes().stream()
        .filter(
            node -> node.attributes().stream().anyMatch(set -> set.values().containsKey(attribute)))
        .map(NodeConfig::name)
        .toList();
  }

  public static boolean isMarked(Configuration configuration, String primitive, String node) {
    return findMarkedNodes(configuration, primitive).contains(node);
  }

  /** Whether a task is the promotion of an instance on a marked node. */
  public static boolean forbids(
      TaskName task, String instance, String node, Configuration configuration) {
    return task == Task.PROMOTE
        && isMarked(configuration, InstanceName.primitiveOf(instance), node);
  }
}
