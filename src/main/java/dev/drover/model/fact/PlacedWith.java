package dev.drover.model.fact;

import dev.drover.model.Score;

/**
 * A primitive follows another one because of the group or bundle that both belong to. Unlike a
 * {@link Colocation}, this affects placement only.
 *
 * @param dependent the primitive that follows
 * @param primary the primitive that is followed
 * @param nodeAttribute the attribute whose value both nodes must share; {@code #uname} for the node
 *     itself, {@code #any} if the primary may run on any node
 * @param score the score; with {@code INFINITY}, the dependent runs only if the primary has a node
 */
public record PlacedWith(String dependent, String primary, String nodeAttribute, Score score) {
  /** The dependent follows the primary to its node. */
  public static PlacedWith onSameNode(String dependent, String primary, Score score) {
    return new PlacedWith(dependent, primary, Colocation.NODE, score);
  }

  /** The dependent runs only if the primary has a node, wherever that is. */
  public static PlacedWith onAnyNode(String dependent, String primary) {
    return new PlacedWith(dependent, primary, "#any", Score.INFINITY);
  }
}
