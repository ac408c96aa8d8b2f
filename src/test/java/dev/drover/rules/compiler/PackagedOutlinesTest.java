package dev.drover.rules.compiler;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.rules.source.BuiltInRules;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.RuleFolder.RuleFile;
import java.util.List;
import org.junit.jupiter.api.Test;

class PackagedOutlinesTest {

  private final RuleFolder builtIn = BuiltInRules.read();

  @Test
  void buildHasStoredWhatTheBuiltInRulesSay() {
    List<RuleOutline> parsed = PackagedOutlines.parse(builtIn);

    assertThat(PackagedOutlines.readPackaged(builtIn).values().stream().flatMap(List::stream))
        .hasSameSizeAs(parsed);
    assertThat(contentOf(PackagedOutlines.of(builtIn))).isEqualTo(contentOf(parsed));
  }

  @Test
  void editedFileIsParsed() {
    RuleFile original = builtIn.findFile("3-score/stickiness.drl").orElseThrow();
    RuleFile edited = original.withText(original.text().replace("rule \"", "rule \"Edited: "));

    assertThat(PackagedOutlines.of(new RuleFolder(builtIn.path(), List.of(edited))))
        .isNotEmpty()
        .allMatch(rule -> rule.name().startsWith("Edited: "));
  }

  private static List<List<Object>> contentOf(List<RuleOutline> rules) {
    return rules.stream()
        .map(rule ->
            List.<Object>of(rule.name(), rule.file().name(), rule.conditions(), rule.conclusions()))
        .toList();
  }
}
