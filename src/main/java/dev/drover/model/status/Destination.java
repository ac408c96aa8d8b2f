package dev.drover.model.status;

/**
 * The node on which the running transition starts or promotes a primitive. A new decision reads it
 * in order to complete the same plan.
 *
 * @param primitive the primitive's id in the decision, with its instance number
 * @param node the node's name
 */
public record Destination(String primitive, String node, boolean isPromotion) {
  /** Returns a text that differs for all destinations of a transition. */
  public String key() {
    return (isPromotion ? "promote " : "start ") + primitive;
  }
}
