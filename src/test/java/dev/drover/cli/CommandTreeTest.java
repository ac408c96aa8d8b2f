package dev.drover.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.cli.CommandExamples.Example;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;

/**
 * Tests that the help of every command has an example, and that these examples work without a
 * cluster. {@link LiveCommandTreeTest} runs them in a cluster.
 */
class CommandTreeTest {
  /** The commands whose examples run neither here nor in a cluster, with the reason. */
  static final Map<String, String> NEVER_RUN =
      Map.ofEntries(
          Map.entry("worker", "runs until it is stopped"),
          Map.entry(
              "cluster start",
              "starts a service of this machine; ClusterStartCommandTest tests it"),
          Map.entry("cluster salvage", "needs a damaged log; LogRecoveryTest sends its request"),
          Map.entry("cluster stop", "ends the cluster; RealFailoverTest runs it"),
          Map.entry("console", "runs until it is stopped; ConsoleTest tests it"),
          Map.entry("daemon", "runs until it is stopped"),
          Map.entry("demo", "runs until it is stopped; DemoClusterIT tests it"),
          Map.entry("drbd fence-peer", "needs DRBD; the lab's command drbd runs it"),
          Map.entry("drbd unfence-peer", "needs DRBD; the lab's command drbd runs it"),
          Map.entry("resource accept-data", "needs a record; EligibilityCommandsTest runs it"),
          Map.entry("resource continue-alone", "needs a record; EligibilityCommandsTest runs it"),
          Map.entry("rules lsp", "serves an editor; NeovimTest runs it"),
          Map.entry("stonith fence", "ends a node; the lab's scenario fence-request runs it"),
          Map.entry("migrate back", "ends the management; MigrateCommandTest runs it"),
          Map.entry("migrate finish", "needs a migration; MigrateCommandTest runs it"),
          Map.entry("migrate import", "needs an empty cluster; MigrateCommandTest runs it"),
          Map.entry(
              "resource unguard",
              "changes units of this machine; ResourceUnguardCommandTest tests it"),
          Map.entry(
              "resource debug", "runs an agent of this machine; ResourceDebugCommandTest tests it"),
          Map.entry(
              "cluster node add",
              "changes the cluster; the lab's scenarios grow and replace run it"),
          Map.entry(
              "cluster node replace",
              "changes the cluster; the lab's scenarios grow and replace run it"),
          Map.entry(
              "cluster node remove",
              "changes the cluster; the lab's scenarios grow and replace run it"));

  /** The commands with the option {@code --file} that reject it, with the reason. */
  private static final Map<String, String> REJECTS_FILE =
      Map.of("resource restart", "nothing runs in a file");

  private static final Collection<CommandLine> COMMANDS = CommandExamples.commands();

  @TempDir private Path folder;

  @Test
  void everyCommandHasValidExamples() {
    List<String> problems = new ArrayList<>();
    for (CommandLine command : COMMANDS) {
      String name = CommandExamples.name(command);
      List<Example> examples = CommandExamples.of(command);
      if (examples.isEmpty()) {
        problems.add(
            "add an example to the help of `%1$s`: @Command(footer = \"  drover %1$s …\")"
                .formatted(name));
      }
      for (Example example : examples) {
        try {
          Object parsed = CommandExamples.implementation(example.parse().commandSpec());
          if (!parsed.equals(CommandExamples.implementation(command.getCommandSpec()))) {
            problems.add(name + ": its help has an example of another command: " + example.text());
          }
        } catch (ParameterException invalid) {
          problems.add(example.text() + ": " + invalid.getMessage());
        }
      }
    }
    assertEquals("", String.join("\n", problems));
  }

  @Test
  void examplesWorkWithoutCluster() throws IOException {
    CommandExamples.writeFiles(folder);
    List<String> problems = new ArrayList<>();
    for (CommandLine command : COMMANDS) {
      boolean takesFile = CommandExamples.hasOption(command, "--file");
      boolean needsCluster = CommandExamples.hasOption(command, "--site") && !takesFile;
      String name = CommandExamples.name(command);
      if (needsCluster || NEVER_RUN.containsKey(name) || REJECTS_FILE.containsKey(name)) {
        continue;
      }
      for (Example example : CommandExamples.of(command)) {
        Path file = folder.resolve("cluster.yaml");
        Files.writeString(file, CommandExamples.CLUSTER);
        List<String> words = new ArrayList<>(example.wordsWithFilesIn(folder));
        words.removeIf(word -> word.startsWith("--wait"));
        if (takesFile) {
          words.addAll(List.of("--file", file.toString()));
        }
        String problem = ExpectedOutputs.findProblem(command, false, CommandExamples.run(words));
        if (!problem.isEmpty()) {
          problems.add(example.text() + ": " + problem);
        }
        // the rules stay as they were, so that the next example does not compile them again
        Files.deleteIfExists(folder.resolve("my-rules/3-score/fast-disk.drl"));
        Files.deleteIfExists(folder.resolve("my-rules/3-score/fast-disk.yaml"));
        Files.deleteIfExists(folder.resolve("my-rules/3-score/fast-disk.examples.yaml"));
      }
    }
    assertEquals("", String.join("\n", problems));
  }

  @Test
  void listsOfCommandsNameOnlyWhatExists() {
    TreeSet<String> unknown = new TreeSet<>(ExpectedOutputs.commands());
    unknown.addAll(NEVER_RUN.keySet());
    unknown.addAll(REJECTS_FILE.keySet());
    COMMANDS.forEach(command -> unknown.remove(CommandExamples.name(command)));
    assertEquals(List.of(), List.copyOf(unknown));
  }
}
