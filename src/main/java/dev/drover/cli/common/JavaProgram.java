package dev.drover.cli.common;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** Finds the Java with which this process starts further processes of Drover. */
public final class JavaProgram {
  private JavaProgram() {}

  /**
   * Returns the Java of this process. If an update has removed its directory, returns the path by
   * which the launcher found it, such as {@code /usr/bin/java}.
   *
   * @throws IllegalArgumentException if neither exists
   */
  public static String find() {
    String own = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    return Stream.of(own, System.getProperty("drover.java", own))
        .filter(program -> Files.isExecutable(Path.of(program)))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "`%s` was removed while Drover was running, perhaps by an update of Java%nhint: run `systemctl restart drover` on each member; resources keep running"
                    .formatted(own)));
  }
}
