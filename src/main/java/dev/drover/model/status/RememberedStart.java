package dev.drover.model.status;

/**
 * The last successful start of a primitive on a node.
 *
 * @param resource the name that its agent gets
 * @param node the node's name
 * @param time in milliseconds since 1970
 */
public record RememberedStart(String resource, String node, long time) {
  /** Returns what identifies it in the memory. */
  public String key() {
    return resource + " " + node;
  }
}
