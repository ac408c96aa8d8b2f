package dev.drover.policy;

import dev.drover.format.DurableFiles;
import dev.drover.rules.RuleEngine;
import dev.drover.rules.TestRuleEngines;
import dev.drover.scheduler.Scheduler;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the rules in docs/recipes.md, and runs their scenarios. All of them are added to the
 * shipped rules together, as an operator may do.
 */
final class Recipes {
  static final Path PAGE = Path.of("docs/recipes.md");
  private static final Path SCENARIOS = Path.of("docs/recipes");

  /** A rule file in the page: its name, and the next block of code. */
  private static final Pattern RULE_FILE =
      Pattern.compile("`mine/([1-7]-[a-z]+/[a-z-]+\\.drl)`:\\n\\n```\\n(.*?)```", Pattern.DOTALL);

  private static final RuleEngine RULES = load();
  private static final List<ScenarioRun> RUNS = runAll();

  private Recipes() {}

  /** Returns the shipped rules with all recipes. */
  static RuleEngine rules() {
    return RULES;
  }

  /** Returns the results of all scenarios of recipes. */
  static List<ScenarioRun> runs() {
    return RUNS;
  }

  /** Returns the text of each rule file in the page, by its path below the folder of rules. */
  static Map<String, String> files() throws IOException {
    return RULE_FILE
        .matcher(Files.readString(PAGE))
        .results()
        .collect(
            Collectors.toMap(
                file -> file.group(1), file -> file.group(2), (one, other) -> one, TreeMap::new));
  }

  private static RuleEngine load() {
    try {
      Path folder = Files.createTempDirectory("recipes");
      try {
        Map<String, String> files = dev.drover.rules.ShippedRules.files();
        files.putAll(files());
        for (Map.Entry<String, String> file : files.entrySet()) {
          Path path = folder.resolve(file.getKey());
          Files.createDirectories(path.getParent());
          Files.writeString(path, file.getValue());
        }
        return TestRuleEngines.loadUncached(folder);
      } finally {
        DurableFiles.deleteWithoutSync(folder);
      }
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  private static List<ScenarioRun> runAll() {
    Scheduler scheduler = ShippedRules.scheduler(RULES);
    try (Stream<Path> files = Files.list(SCENARIOS)) {
      return files.sorted().map(file -> ScenarioRun.run(file, scheduler)).toList();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
