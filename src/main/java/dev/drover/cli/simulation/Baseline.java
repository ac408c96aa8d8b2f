package dev.drover.cli.simulation;

import dev.drover.cli.common.PolicyParts;
import dev.drover.cli.common.UsageException;
import dev.drover.format.InputException;
import dev.drover.format.SpellingSuggestion;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What the values of {@code --against} put in the place of the explored cluster and rules.
 *
 * @param file null to keep the cluster
 * @param rulesFolder null to keep the rules, or to use the built-in ones
 */
record Baseline(@Nullable Path file, @Nullable Path rulesFolder, boolean hasBuiltInRules) {
  private static final String BUILT_IN = "built-in";

  static Baseline of(List<String> values) throws NoSuchFileException {
    List<Path> paths = pathsIn(values);
    for (Path path : paths) {
      if (!Files.exists(path)) {
        rejectMisspeltBuiltIn(path.toString());
        throw new NoSuchFileException(path.toString());
      }
      PolicyParts.reject(path);
    }
    List<Path> folders = paths.stream().filter(Files::isDirectory).toList();
    List<Path> files = paths.stream().filter(path -> !folders.contains(path)).toList();
    if (files.size() > 1 || values.size() - files.size() > 1) {
      throw new UsageException(
          "found `%s`, expected --against to name at most one cluster file and one set of rules"
              .formatted(String.join("`, `", values)));
    }
    return new Baseline(
        files.isEmpty() ? null : files.get(0),
        folders.isEmpty() ? null : folders.get(0),
        values.contains(BUILT_IN));
  }

  private static void rejectMisspeltBuiltIn(String value) {
    if (SpellingSuggestion.closest(value, Set.of(BUILT_IN)).isPresent()) {
      throw UsageException.unknownWord(
          value, "a file, a directory or `built-in`", Set.of(BUILT_IN));
    }
  }

  static List<Path> pathsIn(List<String> values) {
    return values.stream().filter(value -> !value.equals(BUILT_IN)).map(Path::of).toList();
  }

  /** Returns the rules of the baseline, given those that are explored. */
  private ExploredRules loadRules(ExploredRules explored, PrintWriter err) {
    return hasBuiltInRules || rulesFolder != null
        ? ExploredRules.loadInBackground(rulesFolder, err).get()
        : explored;
  }

  /** Returns the baseline of a cluster that was read from a file. */
  ExploredCluster replace(ExploredCluster explored, PrintWriter err)
      throws IOException, InputException {
    ExploredRules rules = loadRules(explored.rules(), err);
    return file == null
        ? explored.withRules(rules)
        : ExploredCluster.readFile(file, () -> rules, err);
  }

  /** Returns the baseline of the running cluster. It begins with the same status. */
  ExploredCluster replace(ExploredCluster explored, RunningCluster running, PrintWriter err)
      throws IOException, InputException {
    ExploredRules rules = loadRules(explored.rules(), err);
    return file == null
        ? explored.withRules(rules)
        : ExploredCluster.of(
            running.withConfigurationOf(ExploredCluster.readInput(file, err).cluster()),
            rules,
            explored.start().scenario().startTime());
  }
}
