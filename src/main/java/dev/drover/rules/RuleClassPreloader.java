package dev.drover.rules;

import dev.drover.format.DaemonThreads;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/**
 * Loads the classes of the packaged rules that decide in the background. Each rule consists of
 * several small classes, and loading them takes most of the time until the rules are ready. A
 * second processor core can share that work.
 */
public final class RuleClassPreloader {
  /** The resource with the names of the classes, one on each line. */
  static final String CLASS_LIST_RESOURCE = "META-INF/drover/rule-classes";

  private RuleClassPreloader() {}

  /** Starts loading in a thread of its own. No caller has to wait for its end. */
  public static void start() {
    DaemonThreads.start("rule classes", RuleClassPreloader::loadClasses);
  }

  private static void loadClasses() {
    ClassLoader loader = RuleClassPreloader.class.getClassLoader();
    try (InputStream names =
        RuleClassPreloader.class.getResourceAsStream("/" + CLASS_LIST_RESOURCE)) {
      if (names == null) {
        return;
      }
      for (String name : new String(names.readAllBytes(), StandardCharsets.UTF_8).split("\n", -1)) {
        Class.forName(name, true, loader);
      }
    } catch (IOException | ClassNotFoundException | LinkageError unusable) {
      // RuleEngine meets the same problem and reports it
      return;
    }
  }
}
