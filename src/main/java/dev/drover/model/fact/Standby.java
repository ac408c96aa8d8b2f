package dev.drover.model.fact;

/**
 * A node must not run resources.
 *
 * @param node the node's id
 * @param byFailure whether a failure caused it
 */
public record Standby(String node, boolean byFailure) {
  /** No failure caused it. */
  public static Standby of(String node) {
    return new Standby(node, false);
  }

  public static Standby afterFailure(String node) {
    return new Standby(node, true);
  }
}
