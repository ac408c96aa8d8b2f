package dev.drover.rules.compiler;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.rules.RuleFolderWriter;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import dev.drover.rules.source.RuleFolder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the warning of facts that are never inserted. */
class DiscardedFactCheckTest {
  @TempDir private Path temp;

  @ParameterizedTest
  @CsvSource(
      delimiter = '~',
      textBlock =
          """
          1 ~ new Online($n);
          1 ~ insertLogical(new Online($n)); if ($n.isEmpty()) new Online("a");
          1 ~ Finding.ofNode("a", $n, "b", "").withCommand("c %s %s", $n, $n);
          1 ~ Online fact = new Online($n);
          1 ~ Object fact = $n.isEmpty() ? new Online("a") : new Online($n);
          1 ~ Online fact; fact = new Online($n);
          1 ~ Finding f = Finding.ofNode("a", $n, "b", ""); f.withRemedy("c"); insertLogical(f);
          2 ~ Finding f = Finding.ofNode("a", $n, "b", ""); f = f.withRemedy("c");
          0 ~ Finding f = Finding.ofNode("a", $n, "b", ""); f = f.withRemedy("c"); insertLogical(f);
          0 ~ insertLogical(new Online($n));
          0 ~ String unused = $n.trim(); Online fact = new Online($n); insertLogical(fact);
          """)
  void warnsOfEachFactThatIsOnlyBuilt(int count, String then) {
    Path folder =
        RuleFolderWriter.writeFolder(
            temp, "1-a/a.drl", RuleFolderWriter.ruleText("A rule", "Node($n : id)", then));
    List<RuleProblem> problems = new ArrayList<>();
    SuspiciousRuleFinder.readOutlines(RuleFolder.read(folder), FactVocabulary.ofModel(), problems);
    assertThat(problems).hasSize(count).allMatch(each -> each.toString().contains("only built"));
  }
}
