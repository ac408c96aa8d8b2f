package dev.drover.model.fact;

/**
 * A primitive counts as failed on a node.
 *
 * @param resource the resource's id
 * @param node the node's id
 * @param mustStop whether recovery needs a stop and not only a demotion
 */
public record Failed(String resource, String node, boolean mustStop) {
  /** Recovery needs a stop. */
  public static Failed needingStop(String resource, String node) {
    return new Failed(resource, node, true);
  }

  /** The resource is only demoted or blocked. */
  public static Failed withoutStop(String resource, String node) {
    return new Failed(resource, node, false);
  }
}
