package dev.drover.rules.compiler;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.rules.source.RetiredRules;
import dev.drover.rules.source.RuleCatalogue;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class FormerNameFormatterTest {
  private static final Path RULE_NAMES =
      Path.of("src/main/resources/dev/drover/rules/former-rule-names.tsv");

  private final FormerNameFormatter wording = new FormerNameFormatter();

  @Test
  void replacesNamesOfFactsComponentsAndRules() {
    assertEquals(
        "MeansToFence[]: The cluster has the means to fence when there is a fence device or a"
            + " watchdog",
        wording.withFormerNames(
            "FencingAvailable[]: The cluster can fence if it has a fencing device or a watchdog"));
    assertEquals(
        "Suspect[node=n1, reason=silent, lost=true]",
        wording.withFormerNames("Suspected[node=n1, reason=silent, hasLeft=true]"));
  }

  @Test
  void keepsNamesThatDidNotChange() {
    String explanation = "Online[node=n1]: A leaving node is online as long as it answers";
    assertEquals(explanation, wording.withFormerNames(explanation));
  }

  @Test
  void listsOnlyRulesThatHaveTheirNewName() throws IOException {
    Set<String> names =
        RuleCatalogue.read(Path.of("rules")).rules().stream()
            .map(RuleDescription::name)
            .collect(Collectors.toSet());
    List<String> wrong = new ArrayList<>();
    for (String line : Files.readAllLines(RULE_NAMES)) {
      String[] formerAndCurrent = line.split("\t", -1);
      if (names.contains(formerAndCurrent[0])
          || !(names.contains(formerAndCurrent[1]) || RetiredRules.contains(formerAndCurrent[1]))) {
        wrong.add(line);
      }
    }
    assertEquals(List.of(), wrong);
  }
}
