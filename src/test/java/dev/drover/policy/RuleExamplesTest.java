package dev.drover.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.drover.format.InputException;
import dev.drover.rules.example.ExampleReader;
import dev.drover.rules.example.ExampleResult;
import dev.drover.rules.example.ExampleRunner;
import dev.drover.rules.example.RuleExample;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;

/** Tests every rule on its own: it fires for the facts of its example, and needs all of them. */
class RuleExamplesTest {
  private static final Path FOLDER = Path.of("src/test/resources/rules");
  private static final List<RuleExample> EXAMPLES = new ArrayList<>();

  @BeforeAll
  static void readExamples() throws IOException, InputException {
    for (String stage : ShippedRules.catalogue().stages()) {
      if (Files.isDirectory(FOLDER.resolve(stage))) {
        try (Stream<Path> files = Files.list(FOLDER.resolve(stage))) {
          for (Path file : files.sorted().toList()) {
            EXAMPLES.addAll(ExampleReader.read(file, ShippedRules.rules()));
          }
        }
      }
    }
  }

  @TestFactory
  Stream<DynamicNode> everyRuleNeedsAllFactsOfItsExample() {
    return EXAMPLES.stream().map(example -> dynamicTest(example.rule().name(), () -> run(example)));
  }

  private static void run(RuleExample example) {
    ExampleResult result = ExampleRunner.run(example, ShippedRules.rules());
    assertThat(result.holds()).withFailMessage(result::describeFailures).isTrue();
    assertThat(result.warnings()).isEmpty();
  }

  @Test
  void everyExampleBelongsToRuleOfSameFile() {
    for (RuleExample example : EXAMPLES) {
      assertThat(Path.of(example.file()))
          .as(example.rule().name())
          .isEqualTo(FOLDER.resolve(example.rule().file().replace(".drl", ".yaml")));
    }
  }

  @Test
  void everyRuleHasFiringAndSilentExample() {
    Set<String> tested =
        EXAMPLES.stream()
            .filter(example -> !example.silent().isEmpty())
            .map(example -> example.rule().name())
            .collect(Collectors.toSet());
    List<String> untested =
        ShippedRules.decidingRules().stream()
            .filter(rule -> !tested.contains(rule.name()))
            .map(rule -> rule.file() + ":" + rule.line() + ": `" + rule.name() + "`")
            .toList();
    assertThat(untested).as("rules without a test").isEmpty();
  }
}
