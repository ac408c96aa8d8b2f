package dev.drover.format.yaml;

import org.jspecify.annotations.Nullable;

/** Builds the names of constraints for which a cluster file has no {@code id}. */
final class DefaultConstraintNames {
  private DefaultConstraintNames() {}

  /**
   * Names a location constraint.
   *
   * @param resource null if a pattern or sets select the resources
   * @param node null if rules select the nodes
   */
  static String location(
      @Nullable String resource, @Nullable String pattern, @Nullable String node) {
    String target;
    if (resource != null) {
      target = resource;
    } else if (pattern != null) {
      target = "pattern";
    } else {
      target = "sets";
    }
    return target + (node == null ? "-by-rule" : "-on-" + node);
  }

  /**
   * Names a colocation constraint.
   *
   * @param dependent null if there are sets
   */
  static String colocation(@Nullable String dependent, @Nullable String primary) {
    return dependent == null ? "colocation" : dependent + "-with-" + primary;
  }

  /**
   * Names an order constraint.
   *
   * @param first null if there are sets
   */
  static String order(
      @Nullable String firstAction,
      @Nullable String first,
      @Nullable String thenAction,
      @Nullable String then) {
    return first == null
        ? "order"
        : actionPart(firstAction) + first + "-then-" + actionPart(thenAction) + then;
  }

  private static String actionPart(@Nullable String action) {
    return action == null ? "" : action + "-";
  }

  /**
   * Names a ticket constraint.
   *
   * @param resource null if there are sets
   */
  static String ticket(@Nullable String resource, String ticket) {
    return (resource == null ? "sets" : resource) + "-needs-" + ticket;
  }
}
