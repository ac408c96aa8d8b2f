package dev.drover.cli.simulation;

import static dev.drover.cli.simulation.RuleFixture.addRules;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.drover.cli.simulation.RuleFixture.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code drover inspect}. */
class InspectCommandTest {
  @TempDir private static Path policy;

  @BeforeAll
  static void writePolicy() throws IOException {
    addRules(
        policy,
        "3-score",
        """
        declare Warm
          node : String
        end
        rule "Warm"
        when
          NodeAttribute(name == "temperature", decimal > 30, $n : node)
        then
          insertLogical(new Warm($n));
        end
        rule "Hot"
        when
          Resource($r : id, parent == "")
          NodeAttribute($n : node, name == "temperature", decimal > 80)
        then
          insertLogical(new Ban($r, $n, "hot"));
        end
        rule "Crowded"
        when
          Node($n : id)
          accumulate(Active(node == $n, $r : resource); $count : count($r); $count > 5)
        then
          insertLogical(new Ban("db", $n, "full"));
        end
        rule "Idle"
        when
          $r : Resource(id == "db")
          not Active(resource == $r.id)
        then
          insertLogical(new ScoreOnNode("db", "a", Score.of(1), "idle"));
        end
        rule "Same secret"
        when
          NodeAttribute(name == "api-token", $v : value)
          Resource(option("x-password") == $v)
        then
          insertLogical(new Ban("db", "b", "secret"));
        end
        rule "Too early"
        when
          Placed()
        then
          insertLogical(new Ban("db", "b", "early"));
        end
        """);
    Files.writeString(
        policy.resolve("s.yaml"),
        """
        scenario: s
        cluster:
          options: {fencing-enabled: false}
          nodes:
            a: {attributes: {temperature: "40", api-token: hunter2x}}
            b:
          resources:
            - {primitive: db, agent: "systemd:db", operations: {monitor: 10s}, options: {x-password: q7z}}
        steps:
          - step: it starts
          - step: it dies
            when: [{dies: db}, {time-passes: 20s}]
          - step: nothing happens
            when: [{time-passes: 20s}]
        """);
  }

  private static Result inspect(String... words) {
    return RuleFixture.run(
        Stream.of(
                Stream.of("inspect"),
                Stream.of(words),
                Stream.of(policy.resolve("s.yaml"), "--rules", policy))
            .flatMap(each -> each)
            .toArray());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Hot       | false  line 16: NodeAttribute(  | fails decimal > 80, because decimal = 40.0
          Crowded   | false  line 23: accumulate(    | fails $count > 5, because $count = 1
          Idle      | Facts that must not exist:     | Active: {resource: db, node: a,
          Too early | false  line 43: Placed()       | The stage 3-score sees no fact of the type Placed
          Warm      | match with $n = a              | concludes Warm: {node: a}
          """)
  void explainsARule(String rule, String condition, String detail) {
    assertThat(inspect("rule", rule).out()).contains("Step 3: nothing happens", condition, detail);
  }

  @Test
  void listsFactsWithTheirOrigin() {
    assertThat(inspect("facts", "Warm").out())
        .containsSubsequence(
            "Warm: {node: a}",
            "concluded by \"Warm\"",
            "rules.drl:7",
            "from NodeAttribute: {node: a");
    assertThat(inspect("facts", "Node").out()).contains("inserted by Drover", "2 facts");
    assertThat(inspect("facts", "Service").out()).contains("Service: {name: db");
  }

  @Test
  void findsTheDecisionOfAStep() {
    assertThat(inspect("facts", "Failed").out()).contains("0 facts", "--at 2 --decision 1");
    assertThat(inspect("facts", "Failed", "--at", "2").out())
        .contains("Decision 1 of", "Failed: {resource: db, node: a");
    assertThat(inspect("facts", "Failed", "--at=2", "--decision=2").out()).contains("0 facts");
    assertThat(inspect("facts", "Failed", "--at=9").err()).contains("a step from 1 to 3");
    assertThat(inspect("facts", "Faild").err()).contains("did you mean `Failed`");
  }

  @Test
  void printsJson() throws IOException {
    JsonNode miss = new ObjectMapper().readTree(inspect("rule", "Hot", "--output-as=json").out());
    assertThat(miss.at("/failedCondition/line").asInt()).isEqualTo(16);
    assertThat(miss.at("/failedCondition/closest/0/fields/value").asText()).isEqualTo("40");

    JsonNode facts =
        new ObjectMapper().readTree(inspect("facts", "Warm", "--output-as=json").out());
    assertThat(facts.at("/facts/0/concludedBy/0/rule").asText()).isEqualTo("Warm");
    assertThat(facts.at("/decision/step").asInt()).isEqualTo(3);
  }

  @ParameterizedTest
  @CsvSource({"rule, Same secret, text", "rule, Same secret, json", "facts, NodeAttribute, json"})
  void masksSecrets(String command, String subject, String format) {
    assertThat(inspect(command, subject, "--output-as=" + format).out())
        .contains("***")
        .doesNotContain("hunter2x", "q7z");
  }
}
