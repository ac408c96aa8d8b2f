package dev.drover.rules.compiler;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.model.fact.ClusterOption;
import dev.drover.model.fact.ConfiguredAgent;
import dev.drover.model.fact.ConfiguredPrimitive;
import dev.drover.model.fact.LastNodeAttribute;
import dev.drover.model.fact.NodeAttribute;
import dev.drover.model.fact.Online;
import dev.drover.rules.RuleEngine;
import dev.drover.rules.RuleFolderWriter;
import dev.drover.rules.RuleSession;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how rules compare fractions, and text that is not a number. */
class FractionsInRulesTest {
  private static final List<String> VALUES = List.of("-0.0", "80", "80.5", "1e2", "n/a", "NaN");

  /** Each line has conditions, and the values of {@code $v} for which they are true. */
  private static final String CASES =
      """
      NodeAttribute($v : value, decimal > 80) ~ 80.5 1e2
      NodeAttribute($v : value, decimal >= 80.5) ~ 80.5 1e2
      NodeAttribute($v : value, decimal < 80.5) ~ -0.0 80
      NodeAttribute($v : value, decimal() <= 80) ~ -0.0 80
      NodeAttribute($v : value, decimal == 0) ~ -0.0
      NodeAttribute($v : value, decimal != 80) ~ -0.0 80.5 1e2
      NodeAttribute($v : value, 161 != decimal * 2) ~ -0.0 80 1e2
      NodeAttribute($v : value, decimal in (80, 80.5)) ~ 80 80.5
      NodeAttribute($v : value, decimal not in (80, 80.5)) ~ -0.0 1e2
      NodeAttribute($v : value, decimal != 0 && != 80) ~ 80.5 1e2
      NodeAttribute($v : value, decimal > 90 || value == "n/a") ~ 1e2 n/a
      NodeAttribute($v : value, !(decimal > 0)) ~ -0.0 n/a NaN
      NodeAttribute($v : value, Double.isNaN(decimal)) ~ n/a NaN
      NodeAttribute($v : value, Math.abs(decimal) != 80) ~ -0.0 80.5 1e2
      NodeAttribute($v : value, $d : decimal != 80) ~ -0.0 80.5 1e2
      NodeAttribute($v : value, $d : decimal + 1 > 81) ~ 80.5 1e2
      NodeAttribute($v : value, $d : decimal) exists NodeAttribute(decimal == $d) ~ -0.0 80 80.5 1e2
      NodeAttribute($v : value, $d : decimal) not NodeAttribute(decimal > $d) ~ 1e2
      NodeAttribute(value == "80", $n : number) NodeAttribute($v : value, decimal > $n) ~ 80.5 1e2
      $a : NodeAttribute($v : value) exists NodeAttribute(number != $a.decimal) ~ -0.0 80 80.5 1e2
      accumulate(NodeAttribute($d : decimal); $m : max($d)) NodeAttribute($v : value, decimal == $m) ~ 1e2
      accumulate($a : NodeAttribute(); $m : average($a.decimal)) NodeAttribute($v : value, decimal < $m) ~ -0.0
      NodeAttribute($v : value, ValueParser.parseDecimal(value) != 80) ~ -0.0 80.5 1e2
      NodeAttribute($v : value, number == 80) ~ 80 80.5
      LastNodeAttribute($v : value, decimal != 80, number < 81) ~ -0.0 80.5
      ClusterOption($v : value, decimal != 80, decimal < 81) ~ -0.0 80.5
      ConfiguredPrimitive($v : name, decimal("x-a") != 80 || decimal("x-unset") != 1) ~ -0.0 80.5 1e2
      ConfiguredAgent($v : resource, decimal("a") != 80, number("a", 99) < 81) ~ -0.0 80.5
      """;

  @TempDir private Path temp;

  @Test
  void textThatIsNoNumberMatchesNoComparison() {
    StringBuilder rules = new StringBuilder("import dev.drover.model.fact.*;\n");
    List<String> expected = new ArrayList<>();
    List<String> lines = CASES.lines().toList();
    for (int i = 0; i < lines.size(); i++) {
      String name = "line " + (i + 1);
      String[] parts = lines.get(i).split(" ~ ", -1);
      rules.append(
          RuleFolderWriter.ruleText(
              name, parts[0], "insertLogical(new Online(\"" + name + ": \" + $v));"));
      Stream.of(parts[1].split(" ")).forEach(value -> expected.add(name + ": " + value));
    }
    Path folder = RuleFolderWriter.writeFolder(temp, "1-a/a.drl", rules.toString());
    try (RuleSession session = RuleEngine.load(folder, null).openSession()) {
      VALUES.forEach(value -> session.insertAll(factsWith(value)));
      session.fireStage("1-a");
      assertThat(session.values(Online.class, Online::node))
          .containsExactlyInAnyOrderElementsOf(expected);
    }
  }

  private static List<Object> factsWith(String value) {
    return List.of(
        new NodeAttribute("n", "a", value),
        new LastNodeAttribute("n", "a", value, 0, 0, 0, 0),
        new ClusterOption("x-a", value),
        new ConfiguredPrimitive(value, "ocf", false, false, false, Map.of("x-a", value)),
        new ConfiguredAgent(value, "lsb:a", "a", Map.of("a", value)));
  }

  @ParameterizedTest
  @CsvSource({
    "99.5, 99",
    "-1.9, -1",
    ".5, 0",
    "' +7 ', 7",
    "9007199254740993, 9007199254740993",
    "1e30, 9223372036854775807",
    "1e999999999, 0",
    "2.1.0, 0",
    "5d, 0",
    "'', 0"
  })
  void numberIsTheWholePart(String value, long expected) {
    assertThat(new NodeAttribute("n", "a", value).number()).isEqualTo(expected);
  }
}
