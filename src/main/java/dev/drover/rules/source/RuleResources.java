package dev.drover.rules.source;

import dev.drover.format.PackagedText;

/** Reads the tables and rule files that are packaged with this program. */
public final class RuleResources {
  private RuleResources() {}

  /** Returns the text of a resource by its path below {@code dev/drover/rules}. */
  public static String read(String name) {
    return PackagedText.read(RuleResources.class, "/dev/drover/rules/" + name);
  }
}
