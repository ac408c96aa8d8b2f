package dev.drover.rules.source;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.rules.source.FactCatalogue.FactDescription;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.rules.source.RuleFolder.RuleFile;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Which rules use a fact. */
class FactUseTest {
  private static RuleCatalogue catalogue(String text) {
    return RuleCatalogue.of(
        new RuleFolder(
            Path.of("rules"),
            List.of(new RuleFile("3-score", "3-score/own.drl", "rules/3-score/own.drl", text))));
  }

  private static FactUse use(String text) {
    return FactUse.of(
        new FactDescription(
            "ScoreOnNode",
            "",
            new FactContract("3-score", "", "4-place"),
            List.of(),
            List.of(),
            List.of()),
        catalogue(text));
  }

  private static List<String> names(List<RuleDescription> rules) {
    return rules.stream().map(RuleDescription::name).toList();
  }

  @Test
  void findsRulesThatConcludeOrRead() {
    FactUse use =
        use(
            """
            rule "a"
            when
              Node($n : id)
            then
              insertLogical(new ScoreOnNode("web", $n));
            end
            rule "b"
            when
              Node()
            then
              insertLogical(new ScoreOnNode("web", "n"));
            end
            rule "c"
            when
              ScoreOnNode() // new ScoreOnNode()
            then
            end
            rule "d"
            when
              NoScoreOnNode()
            then
            end
            """);
    assertEquals(List.of("a", "b"), names(use.concludedBy()));
    assertEquals(List.of("c"), names(use.readBy()));
  }

  @Test
  void factoryConcludesFactButConstantDoesNot() {
    FactUse use =
        use(
            """
            rule "a" when Node($n : id) then insertLogical(ScoreOnNode.of("web", $n));
            end
            rule "b" when Node(id == ScoreOnNode.ANY) then insertLogical(Ban.of(ScoreOnNode.ANY));
            end
            """);
    assertEquals(List.of("a"), names(use.concludedBy()));
    assertEquals(List.of(), names(use.readBy()));
  }
}
