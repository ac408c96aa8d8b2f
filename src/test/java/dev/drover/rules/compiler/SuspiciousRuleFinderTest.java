package dev.drover.rules.compiler;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.levels.TestLevel;
import dev.drover.rules.RuleFolderWriter;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.RuleFolder.RuleFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SuspiciousRuleFinderTest {
  private static final RuleFolder SHIPPED = RuleFolder.read(Path.of("rules"));
  private static final SuspiciousRuleFinder FINDER = SuspiciousRuleFinder.of(SHIPPED);

  @Test
  @Tag(TestLevel.LINT)
  void shippedRulesAreNotSuspicious() {
    // Unchanged files would not be checked.
    List<RuleFile> changedFiles =
        SHIPPED.files().stream()
            .map(file ->
                new RuleFile(file.stage(), file.name(), file.displayPath(), file.text() + "\n"))
            .toList();
    assertEquals(List.of(), describe(new RuleFolder(SHIPPED.path(), changedFiles)));
  }

  /** Each pair of rows is a mistake and the right rule. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '~',
      quoteCharacter = '^',
      value = {
        "3-score ~ ClusterOption(name == \"fencing-enable\") ~ ~ 4:23 `fencing-enable` ~ did you mean `fencing-enabled`?",
        "3-score ~ ClusterOption(name == \"stonith-enabled\") ~ ~ 4:23 `stonith-enabled` ~ did you mean `fencing-enabled`?",
        "3-score ~ ClusterOption(name == \"fencing-enabled\", value == \"yes\") ~ ~ 4:51 `yes` ~ did you mean `true`?",
        "3-score ~ ClusterOption(name == \"no-quorum-policy\", value == \"frezze\") ~ ~ 4:52 `frezze` ~ did you mean `freeze`?",
        "3-score ~ ClusterOption(name == \"no-quorum-policy\", value in (\"stop\", \"ignor\")) ~ ~ 4:61 `ignor` ~ did you mean `ignore`?",
        "3-score ~ ClusterOption(name == \"no-quorum-policy\", value in (\"stop\", \"ignore\")) ~ ~ ~",
        "3-score ~ Resource(isOn(\"mantenance\")) ~ ~ 4:15 `mantenance` ~ did you mean `maintenance`?",
        "3-score ~ Resource(hasValue(\"target-role\", \"Stopped\")) ~ ~ 4:34 `Stopped` ~ did you mean `stopped`?",
        "3-score ~ Resource(hasValue(\"target-role\", \"stopped\"), isOn(\"maintenance\")) ~ ~ ~",
        "1-assess ~ Operation(millis(\"timout\") > 5) ~ ~ 4:18 `timout` ~ did you mean `timeout`?",
        "1-assess ~ Operation(millis(\"timeout\") > 5) ~ ~ ~",
        "3-score ~ Placed($r : resource) ~ ~ 4:1 `Placed` ~ move the rule to `5-act`, the first stage that knows `Placed`",
        "5-act ~ Placed($r : resource) ~ ~ ~",
        "9-diagnose ~ Placed($r : resource) ~ ~ 4:1 `Placed` ~ this stage does not see the facts of a decision; use one such as `ObservedResource`",
        "9-diagnose ~ ObservedResource($r : name) ~ ~ ~",
        "3-score ~ CurrentTime($t : seconds) LastStart($v : ($t + time)) ~ ~ 4:37 `$v : ($t + time)` ~ bind only the field, and calculate the value where it is used",
        "3-score ~ LastStart($v : (time + 1)) ~ ~ ~",
        "3-score ~ accumulate(NodeWarning($i : id); $m : max($i)) ~ ~ 4:39 `max($i)` ~ add the condition `id != null` inside the `accumulate`",
        "3-score ~ accumulate(NodeWarning(id != null, $i : id); $m : max($i)) ~ ~ ~",
        "3-score ~ Resource($r : id) LastFencing($n : node, $t : time) ~ BanUntil($n, $r, $t, \"x\") ~ 6:21 `BanUntil` ~ swap `$n` and `$r`",
        "3-score ~ Resource($r : id) LastFencing($n : node, $t : time) ~ BanUntil($r, $n, $t, \"x\") ~ ~",
        "5-act ~ Resource($r : id) ~ ScoreOnAllNodes($r, Score.ZERO, \"x\") ~ 6:21 `ScoreOnAllNodes` ~ move the rule to `4-place`, the last stage that can conclude `ScoreOnAllNodes`",
        "4-place ~ Resource($r : id) ~ ScoreOnAllNodes($r, Score.ZERO, \"x\") ~ ~",
        "2-fence ~ FencingFailed($n : node, $t : times) ~ FencingFailed($n, $t + 1) ~ 6:21 `FencingFailed` ~ add a condition with a limit, such as `field < 10`",
        "2-fence ~ FencingFailed($n : node, $t : times, $t < 10) ~ FencingFailed($n, $t + 1) ~ ~",
        "3-score ~ $c : Colocation() ~ $c.withPull($c.pull().plus(Score.of(1))) ~ 6:17 `Colocation` ~ add a condition with a limit, such as `field < 10`",
        "5-act ~ $c : ColocationPair() ~ $c.withInfluence(true).withPull(Score.ZERO) ~ 6:17 `Colocation` ~ move the rule to `4-place`, the last stage that can conclude `Colocation`",
        "3-score ~ Resource($r : id) Node($n : id) not Ban(resource == $r) ~ Ban($r, $n, \"x\") ~ 6:21 `Ban` ~ conclude a different fact",
        "3-score ~ Resource($r : id) Node($n : id) not Ban(resource == \"web\") ~ Ban($r, $n, \"x\") ~ ~",
        "3-score ~ Resource($r : id) ~ Stickiness($r, 7) ~ 6:21 `Stickiness` ~ add a condition that excludes the other rule, or end this line with `// competes on purpose`",
        "3-score ~ Resource($r : id, !has(\"resource-stickiness\"), !isClone()) ~ StickinessOnNode($r, \"n\", Score.ZERO) ~ ~",
        "7-execute ~ Node($n : id) ~ ExecutionLimit(ExecutionLimitKind.ACTIONS, 5) ~ ~",
        "7-execute ~ Node($n : id) ~ QuorumLossGracePeriod($n, 5000) ~ 6:21 `QuorumLossGracePeriod` ~ add a condition that excludes the other rule, or end this line with `// competes on purpose`",
        "3-score ~ $c : ColocationPair(id == \"x\") ~ $c.withInfluence(true).withPull(Score.ZERO) ~ 6:17 `Colocation` ~ add a condition that excludes the other rule, or end this line with `// competes on purpose`",
        "3-score ~ ColocationPair($a : primary, $b : dependent) ~ Colocation(\"x\" + $a, $a, null, $b, null, \"rack\", Score.INFINITY, true) ~ ~",
        "4-place ~ ClusterOption(name == \"batch-limit\", value == \"7\") ~ PlacementStrategy(true, true, true) ~ 6:21 `PlacementStrategy` ~ add a condition that excludes the other rule, or end this line with `// competes on purpose`",
      })
  void findsMistakeAndAcceptsRightRule(
      String stage, String when, String conclusion, String place, String suggestion) {
    String then =
        conclusion == null
            ? ""
            : "  insertLogical(" + (conclusion.startsWith("$") ? "" : "new ") + conclusion + ");";
    List<RuleProblem> problems = find(stage, RuleFolderWriter.ruleText("Own", when, then));
    assertEquals(
        place == null ? List.of() : List.of(place),
        problems.stream()
            .map(each -> "%d:%d `%s`".formatted(each.line(), each.column(), each.found()))
            .distinct()
            .toList());
    assertEquals(suggestion, problems.isEmpty() ? null : problems.get(0).suggestion());
  }

  /** A null problem means that the rule is right. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '~',
      value = {
        "7-execute ~ Node($n : id) ~ Standby.of($n) ~ Standby",
        "7-execute ~ Node() ~ WatchdogTimeout.automatic() ~ WatchdogTimeout",
        "1-assess ~ Node($n : id) not Standby(node == $n) ~ Standby.of($n) ~ Standby",
        "1-assess ~ Node($n : id) not Standby(byFailure == true) ~ Standby.afterFailure($n) ~ Standby",
        "1-assess ~ Node($n : id) not Standby(byFailure == true) ~ Standby.of($n) ~",
        "2-fence ~ Unclean($n : node, $r : reasonRank) ~ Unclean.because($n, $n, $r + 1) ~ Unclean",
        "2-fence ~ Unclean($n : node, $r : reasonRank) ~ Unclean.because($n, $n, $r) ~",
        "3-score ~ Resource($r : id) ~ Colocation.of($r, $r, $r, $r, Score.ZERO).withInfluence(false) ~ Colocation",
        "3-score ~ Resource($r : id) ~ Colocation.of(\"own\", $r, $r, $r, Score.ZERO).withInfluence(false) ~"
      })
  void readsFactoriesLikeConstructors(String stage, String when, String fact, String problem) {
    String rule = RuleFolderWriter.ruleText("Own", when, "insertLogical(" + fact + ");");
    assertEquals(
        problem == null ? List.of() : List.of(problem),
        find(stage, rule).stream().map(RuleProblem::found).distinct().toList());
  }

  @Test
  void commentAcceptsThatARuleCompetes() {
    String delay = "  insertLogical(new FencingDelay($n, 600));";

    assertEquals(
        2, find("2-fence", RuleFolderWriter.ruleText("Own", "Fence($n : node)", delay)).size());
    assertEquals(
        List.of(),
        find(
            "2-fence",
            RuleFolderWriter.ruleText(
                "Own", "Fence($n : node)", delay + " // competes on purpose")));
  }

  @Test
  void findsFactsThatNobodyReads() {
    assertEquals(List.of(), FINDER.findUnreadFacts(SHIPPED));
    List<RuleFile> files = new ArrayList<>(SHIPPED.files());
    files.removeIf(file -> file.name().equals("3-score/health.drl"));
    String own =
        "import dev.drover.model.fact.*;\ndeclare Mine\n  node : String\nend\n"
            + RuleFolderWriter.ruleText("Own", "Node($n : id)", "  insertLogical(new Mine($n));");
    files.add(new RuleFile("3-score", "3-score/own.drl", "own.drl", own));
    assertEquals(
        List.of("Mine", "NodeHealth"),
        FINDER.findUnreadFacts(new RuleFolder(SHIPPED.path(), files)).stream()
            .map(RuleProblem::found)
            .distinct()
            .sorted()
            .toList());
  }

  @Test
  void findsDeclaredFactThatNoRuleConcludes() {
    String declaration = "declare Hot\n  node : String\nend\n";
    String reading = RuleFolderWriter.ruleText("Own", "  Hot(node == \"n1\")", "");
    assertEquals(
        "add a rule that concludes it", find("3-score", declaration + reading).get(0).suggestion());
    String concluding =
        RuleFolderWriter.ruleText("Other", "  Node($n : id)", "  insertLogical(new Hot($n));");
    assertEquals(List.of(), find("3-score", declaration + reading + concluding));
  }

  @Test
  void findsRulesThatFeedEachOther() {
    List<RuleProblem> problems =
        find(
            "2-fence",
            RuleFolderWriter.ruleText(
                    "One",
                    "FencingFailed($n : node, $t : times)",
                    "insertLogical(new NodePriority($n, $t + 1));")
                + RuleFolderWriter.ruleText(
                    "Two",
                    "NodePriority($n : node, $p : value)",
                    "insertLogical(new FencingFailed($n, $p));"));
    assertEquals(List.of("One"), problems.stream().map(RuleProblem::rule).toList());
  }

  @Test
  void findsScoreThatRisesWithEachConclusion() {
    assertEquals(
        "ScoreOnNode",
        find(
                "3-score",
                RuleFolderWriter.ruleText(
                    "One",
                    "ScoreOnNode($r : resource, $n : node, $s : score)",
                    "insertLogical(new ScoreOnNode($r, $n, $s.plus(Score.of(1)), \"own\"));"))
            .get(0)
            .found());
  }

  @Test
  void namesMissingFileWithoutWhichFactsAreMissing() {
    List<RuleFile> files = new ArrayList<>(SHIPPED.files());
    files.removeIf(file -> file.name().equals("2-fence/usable-nodes.drl"));
    assertEquals(
        List.of(
            "rules: found no rule that concludes MemberNodeUnavailable, Usable, expected one, because these facts are read\n"
                + "hint: restore the built-in file `2-fence/usable-nodes.drl`"),
        describe(new RuleFolder(Path.of("rules"), files)));

    files = new ArrayList<>(SHIPPED.files());
    files.removeIf(file -> file.name().equals("3-score/colocation.drl"));
    assertEquals(List.of(), describe(new RuleFolder(Path.of("rules"), files)));
  }

  @Test
  void reportsFolderThatIsNoStageAndMissingStages() {
    List<RuleFile> files = new ArrayList<>(SHIPPED.files());
    files.add(ownFile("3-scores", ""));
    assertEquals(
        List.of(
            "rules/3-scores: found `3-scores`, expected a stage whose rules Drover runs: one of `1-assess`, `2-fence`, `3-score`, `4-place`, `5-act`, `6-order`, `7-execute`, `8-verify`, `9-diagnose`\n"
                + "hint: did you mean `3-score`?"),
        describe(new RuleFolder(Path.of("rules"), files)));

    List<RuleProblem> problems =
        FINDER.find(new RuleFolder(Path.of("own"), List.of(ownFile("3-score", ""))));
    assertEquals(List.of("3-score"), problems.stream().map(RuleProblem::found).toList());
  }

  private static List<String> describe(RuleFolder folder) {
    return FINDER.find(folder).stream().map(RuleProblem::toString).toList();
  }

  /** Returns the problems of the shipped rules together with another file. */
  private static List<RuleProblem> find(String stage, String rules) {
    List<RuleFile> files = new ArrayList<>(SHIPPED.files());
    files.add(ownFile(stage, rules));
    return FINDER.find(new RuleFolder(Path.of("rules"), files));
  }

  private static RuleFile ownFile(String stage, String rules) {
    String text = "import dev.drover.model.*; import dev.drover.model.fact.*;\n" + rules;
    return new RuleFile(stage, stage + "/own.drl", "rules/" + stage + "/own.drl", text);
  }
}
