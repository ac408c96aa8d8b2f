package dev.drover.model.config;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Builds the options of resources that no operator configured, because other resources imply them.
 */
public final class ImpliedResourceOptions {
  private ImpliedResourceOptions() {}

  /**
   * Returns the options of a clone.
   *
   * @param perNode the maximum number of instances on one node
   */
  public static Map<String, String> forClone(int instances, int perNode, boolean globallyUnique) {
    Map<String, String> options = new LinkedHashMap<>();
    options.put("clone-max", Integer.toString(instances));
    options.put("clone-node-max", Integer.toString(perNode));
    options.put("globally-unique", Boolean.toString(globallyUnique));
    return options;
  }

  /** Whether the options of two clones agree in all that decides if their instances are unique. */
  public static boolean haveSameUniqueness(Map<String, String> one, Map<String, String> other) {
    return Stream.of("globally-unique", "clone-node-max")
        .allMatch(name -> Objects.equals(one.get(name), other.get(name)));
  }

  /**
   * Returns the additional options of a promotable clone, also by their former names, which common
   * agents check.
   *
   * @param instances the maximum number of promoted instances
   * @param perNode the maximum number of promoted instances on one node
   */
  public static Map<String, String> forPromotableClone(int instances, int perNode) {
    Map<String, String> options = new LinkedHashMap<>();
    options.put("promoted-max", Integer.toString(instances));
    options.put("promoted-node-max", Integer.toString(perNode));
    options.put("master-max", Integer.toString(instances));
    options.put("master-node-max", Integer.toString(perNode));
    return options;
  }

  /**
   * Returns the options of the clone that a bundle creates for its member.
   *
   * @param promotedMax 0 if no replica can be promoted
   */
  public static Map<String, String> forBundledClone(ResourceConfig member, int promotedMax) {
    Map<String, String> options = new LinkedHashMap<>();
    options.put("ordered", "true");
    if (promotedMax > 0) {
      options.put("promotable", "true");
      options.put("promoted-max", Integer.toString(promotedMax));
    }
    for (SettingSet set : member.meta()) {
      String notify = set.values().get("notify");
      if (notify != null) {
        options.putIfAbsent("notify", notify);
      }
    }
    return options;
  }

  /**
   * Returns the options of the connection to a guest node.
   *
   * @param container the resource that runs the guest node
   */
  public static Map<String, String> forConnection(
      String container, @Nullable String migratable, @Nullable String managed) {
    Map<String, String> options = new LinkedHashMap<>();
    options.put("container", container);
    if (migratable != null) {
      options.put("allow-migrate", migratable);
    }
    if (managed != null) {
      options.put("is-managed", managed);
    }
    return options;
  }
}
