package dev.drover.rules.source;

import java.nio.file.Path;

/** Finds the rules that are installed with this program. */
public final class BuiltInRules {
  private BuiltInRules() {}

  /** Returns the directory in which Drover is installed. The launcher script sets it. */
  public static Path installationFolder() {
    return Path.of(System.getProperty("drover.home", "."));
  }

  public static Path path() {
    return installationFolder().resolve("rules");
  }

  /**
   * Reads the built-in rules.
   *
   * @throws InvalidRulesException if the installation is damaged
   */
  public static RuleFolder read() {
    return RuleFolder.readWholeCopy(path());
  }
}
