package dev.drover.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Tests that every command and option in the manual of the last release still exists, because
 * scripts use them.
 */
class CommandsOfLastReleaseTest {
  private static final Path FILE = Path.of("src/test/resources/formats/documented-commands.txt");

  @Test
  void everyCommandAndOptionStillExists() throws IOException {
    Set<String> current = new TreeSet<>();
    collect(new CommandLine(new Drover()), "drover", current);
    List<String> missing =
        Files.readAllLines(FILE).stream().filter(line -> !current.contains(line)).toList();
    assertEquals(List.of(), missing);
  }

  /** Collects commands and options. An option that takes a value ends with an equals sign. */
  private static void collect(CommandLine command, String path, Set<String> found) {
    found.add(path);
    for (OptionSpec option : command.getCommandSpec().options()) {
      for (String name : option.names()) {
        found.add(path + " " + name + (option.arity().max() == 0 ? "" : "="));
      }
    }
    command
        .getSubcommands()
        .forEach((name, subcommand) -> collect(subcommand, path + " " + name, found));
  }
}
