package dev.drover.tidy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.levels.TestLevel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Only the places where stored rules or a user's files enter Drover use their migration. */
@Tag(TestLevel.LINT)
class MigrationBoundaryTest {
  private static final Path SOURCES = Path.of("src/main/java");
  private static final Path MIGRATION = SOURCES.resolve("dev/drover/rules/migration");

  private static final List<String> READERS_OF_STORED_RULES =
      List.of(
          "BuiltInChecks",
          "ExploredCluster",
          "PlannerLoader",
          "PolicyCommand",
          "PolicySummary",
          "RecordingReplay",
          "StoredRulesProblems");

  private static final List<String> READERS_OF_DIRECTORIES =
      List.of("LikelyMistakes", "PolicyUpgradeCommand", "RuleDirectory", "RuleReview");

  @Test
  void onlyReadersOfRulesUseTheMigration() throws IOException {
    assertThat(findSources("dev\\.drover\\.rules\\.migration\\."))
        .isNotEmpty()
        .isSubsetOf(
            Stream.concat(READERS_OF_STORED_RULES.stream(), READERS_OF_DIRECTORIES.stream())
                .toList());
  }

  @Test
  void retiredFactsAndTablesStayInside() throws IOException {
    assertThat(findSources("rules\\.migration\\.fact|\"[^\"\\n]*migration/[^\"\\n]*\\.(tsv|drl)"))
        .isEmpty();
  }

  /** Returns the classes outside the migration whose source matches. */
  private static List<String> findSources(String regex) throws IOException {
    Pattern pattern = Pattern.compile(regex);
    List<String> classes = new ArrayList<>();
    try (Stream<Path> files = Files.walk(SOURCES)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (!file.startsWith(MIGRATION) && pattern.matcher(Files.readString(file)).find()) {
          classes.add(file.getFileName().toString().replace(".java", ""));
        }
      }
    }
    return classes;
  }
}
