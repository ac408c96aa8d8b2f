package dev.drover.model.status;

/** Names the node attributes in which agents store their promotion scores. */
public final class PromotionScoreAttribute {
  private static final String PREFIX = "master-";

  private PromotionScoreAttribute() {}

  /** Returns the name of the attribute for a primitive, or for one of its instances. */
  public static String of(String resource) {
    return PREFIX + resource;
  }

  /** Whether an attribute holds the promotion score of any resource. */
  public static boolean matches(String attribute) {
    return attribute.startsWith(PREFIX);
  }
}
