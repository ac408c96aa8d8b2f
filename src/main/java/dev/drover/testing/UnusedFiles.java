package dev.drover.testing;

import dev.drover.format.FolderWalk;
import dev.drover.format.InputException.InputProblem;
import dev.drover.format.Prose;
import dev.drover.format.SetAsideFiles;
import dev.drover.format.ShellCommand;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.loading.FileWatcher;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.SkippedRuleFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the YAML files and rules in the directories of {@code drover test} that it does not use.
 */
public final class UnusedFiles {
  private static final int MAX_PROBLEMS = 30;
  private static final Pattern TOP_KEY = Pattern.compile("(?m)^[{ ]?[\"']?([\\w-]+)[\"']? *:");
  private static final Pattern PART_OF_CLUSTER = Pattern.compile("\\b(nodes|resources)[\"']? *:");

  /** In a cluster file, this key has a name as its value. */
  private static final Pattern NESTED_CLUSTER = Pattern.compile("(?m)^cluster *: *($|\\{)");

  private UnusedFiles() {}

  /**
   * Returns a warning for each unused file, or directory of rules.
   *
   * @param rules the directory of the rules that the tests use
   * @param sources the tests and their cluster files, by {@link FileWatcher#identity}
   */
  public static List<InputProblem> find(List<Path> paths, Path rules, Set<Path> sources)
      throws IOException {
    List<InputProblem> problems = new ArrayList<>();
    for (Path folder : paths.stream().filter(Files::isDirectory).toList()) {
      for (Path file : FolderWalk.list(folder, each -> !SetAsideFiles.contains(each))) {
        if (SetAsideFiles.contains(file) || sources.contains(FileWatcher.identity(file))) {
          continue;
        }
        Path owner = findRulesFolder(file);
        if (owner != null && !Files.isSameFile(owner, rules)) {
          problems.add(describeRules(owner));
        } else if (owner == null && TestFiles.isYaml(file) && !isClusterFile(file)) {
          problems.add(describeYaml(file));
        }
      }
    }
    return problems.stream().distinct().limit(MAX_PROBLEMS).toList();
  }

  /** Returns the directory of rules that a manifest or rule file belongs to; else null. */
  private static @Nullable Path findRulesFolder(Path file) {
    Path parent = file.resolveSibling(".").normalize();
    if (file.toString().matches("(?is).*\\.drl")) {
      boolean isInStage = RuleFolder.isStage(String.valueOf(parent.getFileName()));
      return isInStage ? parent.resolve("..").normalize() : parent;
    }
    return TestFiles.isYaml(file) && SkippedRuleFiles.looksLikeManifest(file) ? parent : null;
  }

  private static boolean isClusterFile(Path file) {
    String text = FolderWalk.readBeginning(file);
    return PART_OF_CLUSTER.matcher(text).find()
        && TOP_KEY
            .matcher(text)
            .results()
            .allMatch(key -> ClusterFileReader.KEYS.contains(key.group(1)))
        && !NESTED_CLUSTER.matcher(text).find();
  }

  private static InputProblem describeRules(Path folder) {
    String name = folder.toString().isEmpty() ? "." : folder.toString();
    return new InputProblem(
        name,
        0,
        0,
        new Prose("rules that these tests do not use"),
        "only tests and cluster files",
        "to test these rules, add `--rules %s`".formatted(ShellCommand.quote(name)));
  }

  private static InputProblem describeYaml(Path file) {
    return new InputProblem(
        file.normalize().toString(),
        0,
        0,
        new Prose("a file that no test uses"),
        "a scenario or a cluster file",
        "if it is a scenario, give it the keys `scenario` and `steps`");
  }
}
