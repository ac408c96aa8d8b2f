package dev.drover.rules.compiler;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.rules.source.RuleCatalogue;
import dev.drover.rules.source.RuleSourceText;
import dev.drover.rules.source.StageNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Compares the list of facts that the scheduler reads with its sources. */
class SchedulerFactsTest {
  private static final Path SCHEDULER = Path.of("src/main/java/dev/drover/scheduler");
  private static final Pattern READ =
      Pattern.compile(
          "(?:session\\s*\\.(?:facts|values|index)|firstReasonByResource|Steps\\.group)\\((?:\\s*session,)?\\s*(\\w+)\\.class");

  /** The last stage before which a class reads facts; all others do so at the end. */
  private static final Map<String, String> STAGES =
      Map.of(
          "EvaluatedHistories", StageNames.ASSESS,
          "HistoryReadOrder", StageNames.ASSESS,
          "ResourceStateBuilder", StageNames.FENCE,
          "NodeAssessor", StageNames.FENCE,
          "FencingDeviceFacts", StageNames.FENCE,
          "AssessmentBuilder", StageNames.FENCE,
          "CapacityAmounts", StageNames.PLACE,
          "PlacementInputBuilder", StageNames.PLACE,
          "PreferenceReader", StageNames.PLACE,
          "ConstraintFacts", StageNames.PLACE);

  /** {@code Scheduler} itself reads these facts, each in another stage. */
  private static final Map<String, String> READ_BY_SCHEDULER =
      Map.of(
          "CloneOptions", StageNames.ASSESS,
          "HeldWithoutFencing", StageNames.FENCE,
          "Priority", StageNames.ASSESS,
          "RoleAfterOutcome", StageNames.ASSESS);

  /** {@code WaitFacts} reads these facts before the end. */
  private static final Map<String, String> READ_FOR_WAITS =
      Map.of("Active", StageNames.FENCE, "BanUntil", StageNames.PLACE);

  /** The facts that only rules of operators conclude. */
  private static final Set<String> FOR_OPERATORS =
      Set.of("AvoidsNode", "BanUntil", "EmptiedOneByOne", "NodeCapacity");

  @Test
  void listsEachFactWithTheLastStageThatCanConcludeIt() throws IOException {
    Map<String, String> lastReads = findLastReads();
    Set<String> concluded = new TreeSet<>(findFacts("\\bnew\\s+(\\w+)\\s*\\("));
    concluded.addAll(findFacts("insertLogical\\(\\s*([A-Z]\\w+)\\."));
    concluded.addAll(FOR_OPERATORS);
    Set<String> readByRules = findFacts("(?<!new )(?<![\\w.$])([A-Z]\\w+)\\s*\\(");
    Map<String, Set<String>> expected = new TreeMap<>();
    lastReads.forEach(
        (fact, stage) -> {
          boolean mayBeMissing = stage.equals(StageNames.EXECUTE) && !readByRules.contains(fact);
          if (concluded.contains(fact) && !mayBeMissing) {
            expected.computeIfAbsent(stage, first -> new TreeSet<>()).add(fact);
          }
        });
    Map<String, Set<String>> listed = new TreeMap<>();
    SchedulerFacts.LAST_READ_AFTER.forEach(
        (stage, facts) -> listed.put(stage, new TreeSet<>(facts)));
    assertEquals(expected, listed);
  }

  private static Map<String, String> findLastReads() throws IOException {
    Map<String, String> lastReads = new TreeMap<>();
    try (Stream<Path> files = Files.walk(SCHEDULER)) {
      for (Path file : files.filter(each -> each.toString().endsWith(".java")).toList()) {
        String name = file.getFileName().toString().replace(".java", "");
        for (String fact : findAll(READ, Files.readString(file))) {
          String stage =
              name.equals("Scheduler")
                  ? READ_BY_SCHEDULER.getOrDefault(fact, StageNames.EXECUTE)
                  : name.equals("WaitFacts")
                      ? READ_FOR_WAITS.getOrDefault(fact, StageNames.EXECUTE)
                      : STAGES.getOrDefault(name, StageNames.EXECUTE);
          lastReads.merge(fact, stage, (a, b) -> a.compareTo(b) >= 0 ? a : b);
        }
      }
    }
    return lastReads;
  }

  private static Set<String> findFacts(String pattern) {
    return RuleCatalogue.read(Path.of("rules")).rules().stream()
        .filter(rule -> !rule.stage().equals(StageNames.VERIFY))
        .map(rule -> new RuleSourceText(rule.text()).code())
        .flatMap(code -> findAll(Pattern.compile(pattern), code).stream())
        .collect(Collectors.toSet());
  }

  private static List<String> findAll(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(match -> match.group(1)).toList();
  }
}
