package dev.drover.setup.pacemaker;

import dev.drover.executor.process.SiteVariables;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;

/** Finds the variables that agents inherit from the settings of Pacemaker's service. */
public final class PacemakerVariables {
  public static final List<Path> FILES =
      List.of(Path.of("/etc/sysconfig/pacemaker"), Path.of("/etc/default/pacemaker"));

  /** Matches an assignment, except those that configure Pacemaker itself or its debugging. */
  private static final Pattern ASSIGNMENT =
      Pattern.compile("(?m)^[ \\t]*(?:export )?(?!PCMK_|VALGRIND_|MALLOC_|G_SLICE)(\\w+)[ \\t]*=");

  private PacemakerVariables() {}

  /** Describes the variables of a file by their names only, because values may be secret. */
  public static List<String> describe(Path file) {
    String names;
    try {
      String text = Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
      names =
          String.join(
              " ",
              ASSIGNMENT.matcher(text).results().map(found -> found.group(1)).distinct().toList());
    } catch (IOException e) {
      return List.of(file + " cannot be read: check whether it sets variables for agents");
    }
    return names.isEmpty()
        ? List.of()
        : List.of(
            "variables of %s: if agents need them, copy them to %s on each node, and add `%s=\"%s\"`"
                .formatted(file, file.resolveSibling("drover"), SiteVariables.LIST, names));
  }
}
