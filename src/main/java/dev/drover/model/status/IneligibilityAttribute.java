package dev.drover.model.status;

/**
 * Names the permanent node attributes that mark a node as not eligible for promotion, because it
 * may lack data that the primary has acknowledged. Any value counts.
 */
public final class IneligibilityAttribute {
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
}
