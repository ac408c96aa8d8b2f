package dev.drover.cli.simulation;

import dev.drover.cli.common.Diagnostics;
import dev.drover.controller.TransitionPlanner;
import dev.drover.format.InputException;
import dev.drover.format.PrivateFiles;
import dev.drover.format.ShellCommand;
import dev.drover.format.cib.CibWriter;
import dev.drover.simulator.exploration.ScenarioWriter;
import dev.drover.simulator.reader.ScenarioReader;
import dev.drover.simulator.scenario.Scenario;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A directory for scenarios about an explored cluster. It also gets the state and the rules of a
 * running cluster, once a scenario needs them.
 */
final class ScenarioFolder {
  private static final int MAX_NAME_LENGTH = 80;
  private static final int MAX_NUMBER = 1000;

  private final Path folder;
  private final ExploredCluster cluster;
  private @Nullable ScenarioWriter writer;

  /** Null for the built-in rules, and until stored ones are saved. */
  private @Nullable Path rules;

  ScenarioFolder(Path folder, ExploredCluster cluster) {
    this.folder = folder;
    this.cluster = cluster;
    rules = cluster.rules().folder();
  }

  static void warnOfFailure(Path folder, IOException failure, PrintWriter err) {
    Diagnostics.warning(
        err,
        "cannot write scenarios to `%s`: %s%nhint: choose another directory with `--output-dir`"
            .formatted(folder, String.join("; ", Diagnostics.messages(failure))));
  }

  static void warnOfOmission(String title, String problem, PrintWriter err) {
    Diagnostics.warning(err, "no scenario was written for `%s`: %s".formatted(title, problem));
  }

  /** Returns a writer for scenarios in this directory, which is created if necessary. */
  ScenarioWriter writer() throws IOException {
    if (writer == null) {
      Files.createDirectories(folder);
      writer = createWriter();
    }
    return writer;
  }

  private ScenarioWriter createWriter() throws IOException {
    if (cluster.origin() instanceof ExploredCluster.InFile origin) {
      Path absolute = origin.file().toAbsolutePath();
      // The name is kept, because it may be a link to the current version of the file.
      Path file = absolute.resolveSibling("").toRealPath().resolve(absolute.getFileName());
      return cluster.writer().withClusterFile(folder.toRealPath().relativize(file).toString());
    }
    if (cluster.origin() instanceof ExploredCluster.Unsaved origin) {
      StringWriter cib = new StringWriter();
      CibWriter.write(origin.state(), cib);
      Path file = write(clusterName() + "-state", ".xml", unused -> cib.toString());
      return cluster.writer().withClusterFile(file.getFileName().toString());
    }
    return cluster.writer();
  }

  private String clusterName() {
    return cluster.start().scenario().name();
  }

  /** Returns the command line that runs a scenario with the cluster's rules. */
  String commandFor(String command, Path scenario) throws IOException {
    if (rules == null && !cluster.rules().stored().isBuiltIn()) {
      rules = saveStoredRules();
    }
    String options = rules == null ? "" : "--rules " + ShellCommand.quote(rules.toString()) + " ";
    return "drover " + command + " " + options + ShellCommand.quote(scenario.toString());
  }

  private Path saveStoredRules() throws IOException {
    Path saved = Files.createTempDirectory(folder, fileName(clusterName()) + "-rules-");
    for (Map.Entry<String, String> file : cluster.rules().stored().toFiles().entrySet()) {
      // Loading the rules has rejected paths that leave the directory.
      Path path = saved.resolve(file.getKey());
      Files.createDirectories(path.resolveSibling(""));
      Files.writeString(path, file.getValue(), StandardOpenOption.CREATE_NEW);
    }
    return saved;
  }

  /** Returns why the text of a scenario does not show what it should; empty if it does. */
  Optional<String> replay(String text, BiPredicate<Scenario, TransitionPlanner> isReproduced) {
    try {
      return isReproduced.test(ScenarioReader.read(text, "the scenario", folder), cluster.planner())
          ? Optional.empty()
          : Optional.of("it depends on a part of the cluster's state that a file cannot hold");
    } catch (InputException invalid) {
      return Optional.of(invalid.problems().get(0).toString());
    }
  }

  /** Writes a file under the first name that is free, unless an earlier one has the same text. */
  Path write(String words, String extension, UnaryOperator<String> textByName) throws IOException {
    for (int number = 1; number <= MAX_NUMBER; number++) {
      String name = fileName(words) + (number == 1 ? "" : "-" + number);
      Path file = folder.resolve(name + extension);
      String text = textByName.apply(name);
      byte[] content = text.getBytes(StandardCharsets.UTF_8);
      if (!Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
        // A scenario can contain the whole configuration.
        PrivateFiles.write(file, text);
        return file;
      }
      if (Files.isRegularFile(file)
          && Files.size(file) == content.length
          && Arrays.equals(Files.readAllBytes(file), content)) {
        return file;
      }
    }
    throw new IOException(
        "%d files are named like `%s` already".formatted(MAX_NUMBER, fileName(words)));
  }

  private static String fileName(String words) {
    String name =
        words
            .toLowerCase(Locale.ROOT)
            .replaceAll("[^a-z0-9]+", "-")
            .replace("-the-", "-")
            .replaceFirst("^[^a-z]+", "");
    return name.substring(0, Math.min(name.length(), MAX_NAME_LENGTH)).replaceFirst("-$", "");
  }
}
