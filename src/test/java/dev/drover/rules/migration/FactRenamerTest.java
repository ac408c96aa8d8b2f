package dev.drover.rules.migration;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.RuleFolder.RuleFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Rules with names of an earlier release, and what they are translated to. */
class FactRenamerTest {
  private final List<RuleEdit> renamed = new ArrayList<>();

  private RuleFile translated(RuleFile file) {
    RuleFolder rules = new RuleFolder(Path.of(""), List.of(file));
    return new FactRenamer(FormerFactNames.all(), rules).rename(file, renamed);
  }

  private static RuleFile file(String text) {
    return new RuleFile("3-score", "3-score/own.drl", "rules/3-score/own.drl", text);
  }

  @Test
  void replacesFormerNamesOfTypesFieldsAndConstants() {
    String former =
        """
        import dev.drover.model.fact.*;
        import dev.drover.model.fact.Verdict.Outcome;

        // a Weight in a comment, and a "Weight" in quotes, stay
        rule "Weight after a Happened track"
        when
          Verdict($track : happened.track, outcome == Outcome.MASKED || outcome == Outcome.PENDING)
          Activity(track == $track, $r : resource, $n : node, response not in (OnFail.IGNORE, OnFail.BLOCK))
          $failures : Failures(baseName == $r, $since : last)
          accumulate(GivenUp(node == $n, $after : since); $latest : max($after); $latest < $since)
        then
          insertLogical(new Weight($r, $n, Score.of($failures.last()), "Weight"));
        end
        """;
    assertEquals(
        """
        import dev.drover.model.fact.*;
        import dev.drover.model.fact.ClassifiedResult.Outcome;

        // a Weight in a comment, and a "Weight" in quotes, stay
        rule "Weight after a Happened track"
        when
          ClassifiedResult($track : result.historyId, outcome == Outcome.UNRUNNABLE_PROBE || outcome == Outcome.PENDING)
          HistorySummary(historyId == $track, $r : resource, $n : node, failureResponse not in (OnFail.IGNORE, OnFail.BLOCK))
          $failures : RecordedFailCount(baseName == $r, $since : lastFailure)
          accumulate(FailuresMaskedByNodeFailure(node == $n, $after : afterPosition); $latest : max($after); $latest < $since)
        then
          insertLogical(new ScoreOnNode($r, $n, Score.of($failures.lastFailure()), "Weight"));
        end
        """,
        translated(file(former)).text());
    assertEquals(
        RuleEdit.renaming("3-score/own.drl", 2, 30, "Verdict", "ClassifiedResult"), renamed.get(0));
  }

  @Test
  void importDistinguishesTypesWithSameFormerName() {
    String text =
        """
        import dev.drover.model.fact.OrderPair;
        import dev.drover.model.fact.OrderPair.Kind;
        rule "a" when OrderPair(kind == Kind.MANDATORY) then end
        """;
    assertEquals(text, translated(file(text)).text());
    assertEquals(
        "import dev.drover.model.ResourceKind;\nrule \"a\" when Resource(kind == ResourceKind.GROUP) then end\n",
        translated(
                file(
                    "import dev.drover.model.Kind;\nrule \"a\" when Resource(kind == Kind.GROUP) then end\n"))
            .text());
  }

  @Test
  void namesOfTodayStay() {
    RuleFile today =
        file("import dev.drover.model.fact.*;\nrule \"a\" when Online($n : node) then end\n");
    assertEquals(today, translated(today));
    assertEquals(List.of(), renamed);
  }

  @Test
  void keepsTextThatDoesNotParse() {
    RuleFile broken =
        file("rule \"a\" when Weight(resource == then insertLogical(new Weight(; end");
    assertEquals(
        "rule \"a\" when ScoreOnNode(resource == then insertLogical(new ScoreOnNode(; end",
        translated(broken).text());
  }
}
