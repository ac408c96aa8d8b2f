package dev.drover.model.fact;

/** A conclusion in which its rule states a reason. */
public interface HasReason {
  /** Returns the reason as reports and explanations show it. */
  String reason();
}
