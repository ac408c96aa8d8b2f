package dev.drover.tidy;

import static org.junit.jupiter.api.Assertions.assertEquals;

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

/** What is banned here, and what to use in its place. */
@Tag(TestLevel.LINT)
class TidyTest {
  private record Ban(String where, String pattern, String instead) {
    List<String> find(Path file, List<String> lines) {
      if (!file.toString().matches(where)) {
        return List.of();
      }
      List<String> found = new ArrayList<>();
      Pattern banned = Pattern.compile(pattern);
      for (int i = 0; i < lines.size(); i++) {
        if (banned.matcher(lines.get(i)).find()) {
          found.add(file + ":" + (i + 1) + ": `" + lines.get(i).strip() + "`: " + instead);
        }
      }
      return found;
    }
  }

  private static final String MARKS = String.join("|", "TO" + "DO", "FIX" + "ME", "X" + "XX");
  private static final String MAIN = "src/main/java/dev/drover/";
  private static final String SOURCES = "src/(main|build)/java/.*";

  private static final List<Ban> BANS =
      List.of(
          new Ban(".*", "\\b(" + MARKS + ")\\b", "do it, or leave it out"),
          new Ban(".*\\.(java|drl)", "\\t", "indent with spaces"),
          new Ban(MAIN + "(?!cli|daemon).*", "System\\.(out|err)\\b", "return it; cli prints"),
          new Ban(
              "src/main/.*",
              "Maybe |\\b(is|was) meant\\b",
              "write `hint:` and an imperative, or use SpellingSuggestion"),
          new Ban(
              "src/main/.*",
              "(\"|\\\\n|%n)(Warning|Hint|drover): [^%]",
              "write `warning:` or `hint:`; Diagnostics adds `error:`"),
          new Ban(SOURCES, "printStackTrace\\(\\)", "throw it, or say it to people"),
          new Ban(
              SOURCES, "@SuppressWarnings\\(\"(all|unchecked|rawtypes)", "give it the right type"),
          new Ban(
              "src/test/.*",
              "Thread\\.sleep",
              "wait for what is to happen, or use a virtual clock"),
          new Ban(
              "src/test/java/(?!.*/Parallel\\.java).*",
              "\\.parallel(Stream)?\\(\\)",
              "use Parallel.toList, which leaves the common pool free"),
          new Ban(".*\\.java", "^import (static )?[\\w.]+\\.\\*;", "import what is used"),
          new Ban(
              SOURCES,
              "\"(no-quorum-policy|on-fail|symmetric-cluster)\"\\.equals|\\.equals\\(.*options\\(\\)\\.get",
              "a rule reads options"),
          new Ban(
              MAIN
                  + "(?!model/task/|.*/(OnFail|ConstraintWords|SentenceParameter|FenceAgentAction|DeviceRunner)\\.).*",
              "\"(monitor|promote|demote|migrate_to|migrate_from)\"",
              "use Task"),
          new Ban(
              MAIN + "(?!.*/(OnFail|ConditionReader)\\.).*",
              "(equals\\(|case )\"(start|stop)\"|\"(start|stop)\"\\.equals|\\btask(\\(\\))?\\.equals\\(\"",
              "compare with a Task"),
          new Ban(
              SOURCES,
              "\"\\w+\"\\.equals\\(.*(membershipStatus|daemonStatus|\\.join\\(\\)|\\.expected\\(\\))",
              "ask NodeState, as in belongsToCluster()"),
          new Ban(
              "rules/.*",
              "\\b(rc|expected|status) [=!<>]+ -?\\d",
              "use OcfExitCode or OperationResult"),
          new Ban(
              "rules/.*", "insertLogical\\(new .*, (true|false)[,)]", "use a factory of the fact"));

  @Test
  void nothingBannedIsUsed() throws IOException {
    List<String> found = new ArrayList<>();
    for (Path file : files()) {
      List<String> lines = Files.readAllLines(file);
      BANS.forEach(ban -> found.addAll(ban.find(file, lines)));
    }
    assertEquals(List.of(), found);
  }

  @Test
  void everyRuleFileSaysWhatItIsAbout() throws IOException {
    List<String> found = new ArrayList<>();
    for (Path file : files()) {
      if (file.startsWith("rules") && !Files.readString(file).matches("(?s)\\s*(//|/\\*).*")) {
        found.add(file.toString());
      }
    }
    assertEquals(List.of(), found);
  }

  private static List<Path> files() throws IOException {
    List<Path> files = new ArrayList<>();
    for (String root : List.of("src", "rules")) {
      if (Files.isDirectory(Path.of(root))) {
        try (Stream<Path> found = Files.walk(Path.of(root))) {
          found
              .filter(file -> file.toString().matches(".*\\.(java|drl)"))
              .sorted()
              .forEach(files::add);
        }
      }
    }
    return files;
  }
}
