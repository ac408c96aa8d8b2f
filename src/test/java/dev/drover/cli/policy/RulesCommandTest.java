package dev.drover.cli.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.cli.Drover;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code drover rules} and its subcommands with a small folder of rules. */
class RulesCommandTest {
  private static final String SMALL_RULES = "src/test/resources/rules/small";
  private static final String FENCING_STAGE =
      """
      2-fence
        2-fence/fence.drl: Derives who must be fenced.
            4  A node that is not usable is fenced where another is left
      1 rule in 1 file
      """;

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  @TempDir private Path temp;

  @Test
  void listsRulesByStageAndFile() {
    assertEquals(0, run("rules", "--rules", SMALL_RULES));
    assertEquals(
        """
        1-assess
          1-assess/nodes.drl: Derives which nodes can be used: a node that was seen online.
              7  A node that is online is usable
        2-fence
          2-fence/fence.drl: Derives who must be fenced.
              4  A node that is not usable is fenced where another is left
        2 rules in 2 files
        """,
        out.toString());
  }

  @Test
  void listsTheRulesOfOneStage() {
    assertEquals(0, run("rules", "--rules", SMALL_RULES, "--stage", "2-fence"));
    assertEquals(FENCING_STAGE, out.toString());
  }

  @Test
  void suggestsAStageForAMisspelledOne() {
    assertEquals(64, run("rules", "--rules", SMALL_RULES, "--stage", "2-fense"));
    assertEquals(
        "error: found `2-fense`, expected a stage\nhint: did you mean `2-fence`?\nhint: see `drover rules --help`\n",
        err.toString());
  }

  @Test
  void showsARuleWithItsFileAndLine() {
    assertEquals(
        0, run("rules", "show", "--rules", SMALL_RULES, "A node that is online is usable"));
    assertEquals(
        SMALL_RULES
            + """
            /1-assess/nodes.drl:7
            rule "A node that is online is usable"
            when
              Seen(online, $node : node)
            then
              insertLogical(new Usable($node));
            end
            """,
        out.toString());
  }

  @Test
  void showsAllRulesThatContainPartOfAName() {
    assertEquals(0, run("rules", "--rules", SMALL_RULES, "show", "a NODE"));
    assertTrue(out.toString().contains("nodes.drl:7\nrule "), out.toString());
    assertTrue(
        out.toString().contains("\n\n" + SMALL_RULES + "/2-fence/fence.drl:4\nrule "),
        out.toString());
  }

  @Test
  void suggestsARuleForAMisspelledOne() {
    assertEquals(
        64, run("rules", "show", "--rules", SMALL_RULES, "A node that is onlin is usable"));
    assertEquals(
        "error: found `A node that is onlin is usable`, expected the name of a rule, or a part of it\n"
            + "hint: did you mean `A node that is online is usable`?\nhint: see `drover rules show --help`\n",
        err.toString());
  }

  @Test
  void checkAcceptsValidRules() {
    assertEquals(0, run("rules", "check"));
    assertTrue(out.toString().endsWith(" files, no problems\n"), out.toString());
    assertEquals("", err.toString());
  }

  @Test
  void checkWarnsOfRulesThatProbablyMeanSomethingElse() {
    assertEquals(0, run("rules", "check", SMALL_RULES));
    assertEquals("2 rules in 2 files, 1 warning\n", out.toString());
    assertTrue(
        err.toString().startsWith("warning: " + SMALL_RULES + ": found `1-assess`, `2-fence`"),
        err.toString());
  }

  @Test
  void checkReportsEveryProblemWithItsPosition() throws IOException {
    Files.createDirectory(temp.resolve("1-a"));
    String rule = "rule \"%s\"\nwhen\n  %s()\nthen\nend\n";
    Files.writeString(
        temp.resolve("1-a/a.drl"),
        "import dev.drover.model.sample.*;\n"
            + rule.formatted("A node is seen", "Sen")
            + rule.formatted("A node is used", "Usble"));
    assertEquals(65, run("rules", "check", temp.toString()));
    assertEquals(
        """
        error: F:4:3: found `Sen`, expected a fact that the file imports in rule `A node is seen`
        hint: did you mean `Seen`?
        error: F:9:3: found `Usble`, expected a fact that the file imports in rule `A node is used`
        hint: did you mean `Usable`?
        """
            .replace("F:", temp.resolve("1-a/a.drl") + ":"),
        err.toString());
    assertEquals("", out.toString());
  }

  @Test
  void listsRulesThatDoNotCompile() throws IOException {
    Files.createDirectory(temp.resolve("1-a"));
    Files.writeString(temp.resolve("1-a/a.drl"), "rule \"A rule\"\nwhen\n  Nothing()\nthen\nend\n");
    assertEquals(0, run("rules", "--rules", temp.toString()));
    assertEquals("1-a\n  1-a/a.drl\n      1  A rule\n1 rule in 1 file\n", out.toString());
  }

  @Test
  void listsScoresOfRulesFromHighToLow() throws IOException {
    Files.createDirectory(temp.resolve("3-score"));
    String rule = "rule \"%s\"\nwhen\n  %s\nthen\n  insertLogical(%s);\nend\n";
    Files.writeString(
        temp.resolve("3-score/a.drl"),
        "import dev.drover.model.Score;\nimport dev.drover.model.fact.*;\n"
            + rule.formatted("A ban", "Node($n : id)", "new Ban(\"web\", $n, \"no\")")
            + rule.formatted(
                "An option",
                "$r : Resource($id : id)",
                "new Stickiness($id, $r.score(\"x-weight\").value())")
            + rule.formatted(
                "A number", "Node($n : id)", "new ScoreOnNode(\"web\", $n, new Score(70), \"yes\")")
            + rule.formatted(
                "Another", "Node($n : id)", "new ScoreOnNode(\"web\", $n, Score.of(900), \"yes\")")
            + rule.formatted(
                "A field",
                "Node($n : id, $s : score)",
                "new ScoreOnNode(\"web\", $n, new Score($s), \"yes\")")
            + rule.formatted(
                "A group", "Resource($g : id)", "new GroupColocation($g, Score.INFINITY)")
            + rule.formatted(
                "A constraint",
                "$c : ColocationPair()",
                "$c.withInfluence(true).withPull($c.score())")
            + rule.formatted(
                "A factory",
                "Node()",
                "Colocation.of(\"c\", \"a\", \"b\", \"rack\", Score.of(80)).withInfluence(false)")
            + rule.formatted("A weaker one", "$c : Colocation()", "($c.withPull(Score.ZERO))"));
    assertEquals(0, run("rules", "weights", "--rules", temp.toString()));
    assertEquals(
        """
                       INFINITY  3-score/a.drl  A group
                            900  3-score/a.drl  Another
                             80  3-score/a.drl  A factory
                             70  3-score/a.drl  A number
                option x-weight  3-score/a.drl  An option
            score of Colocation  3-score/a.drl  A weaker one
        score of ColocationPair  3-score/a.drl  A constraint
                  score of Node  3-score/a.drl  A field
                      -INFINITY  3-score/a.drl  A ban
        """,
        out.toString());
  }

  @Test
  void explainsFactWithItsFactoriesAndTheRulesThatCallThem() {
    assertEquals(0, run("rules", "facts", "Standby"));
    String text = out.toString();
    assertTrue(
        text.contains(
            "factories:\n  Standby.of(node)  Creates a standby that no failure has caused.\n  Standby.afterFailure(node)\nconcluded by:\n  1-assess/failures.drl:"),
        text);
  }

  @Test
  void listsNoValuesOfAnotherFactsTypeWithTheSameName() {
    assertEquals(0, run("rules", "facts", "OrderPair"));
    assertEquals(
        "[values of OrderPair.Kind:, values of OrderPair.Symmetry:]",
        out.toString().lines().filter(line -> line.startsWith("values of")).toList().toString());
  }

  @Test
  void searchesFactsAndListsTheFeaturedOnesFirst() {
    assertEquals(0, run("rules", "facts", "PROMOTED"));
    assertThat(out.toString())
        .startsWith("Featured facts\n")
        .containsSubsequence("  Active ", "Other facts\n  RightfullyPromoted ", "  PromoteAgain ")
        .doesNotContain("  Online ");
  }

  @Test
  void searchNeedsAllItsWords() {
    assertEquals(0, run("rules", "facts", "fencing", "last"));
    assertThat(out.toString())
        .startsWith("Featured facts\n  LastFencing ")
        .doesNotContain("  Ban ");
    assertEquals(64, run("rules", "facts", "Standbuy"));
    assertThat(err.toString()).contains("did you mean `Standby`?");
  }

  private int run(String... args) {
    return Drover.run(new PrintWriter(out, true), new PrintWriter(err, true), args);
  }
}
