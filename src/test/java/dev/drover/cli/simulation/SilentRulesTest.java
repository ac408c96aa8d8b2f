package dev.drover.cli.simulation;

import static dev.drover.cli.simulation.RuleFixture.addRules;
import static dev.drover.cli.simulation.RuleFixture.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.simulation.RuleFixture.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that no rule does nothing without a warning. */
class SilentRulesTest {
  private static final String NO_RESPONSE = "src/test/resources/policies/no-failure-response";
  private static final String SCENARIO =
      """
      scenario: s
      cluster:
        options: {fencing-enabled: false}
        nodes:
          a: {attributes: {temperature: 85C, load: unknown, api-token: hunter2x}}
          b: {attributes: {temperature: "40"}}
        resources:
          - {primitive: db, agent: "systemd:db", operations: {monitor: 10s}, options: {x-wait: soon, migration-threshold: INFINITY}}
          - {primitive: web, agent: "systemd:web"}
          - {clone: caches, of: {primitive: cache, agent: "systemd:cache"}}
        constraints:
          - {id: apart, colocate: web, with: db, score: -INFINITY}
      steps:
        - step: everything starts
        - when: [{dies: db}, {time-passes: 20s}]
          then: [{runs: db, on: a}]
      """;

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          fence  | a restart             | start db
          stop   | stopping the resource | stop db
          block  | blocking the resource | db dies
          ignore | ignoring the failure  | db dies
          """)
  void failureWithoutResponseGetsAFallback(String onFail, String fallback, String lastAction)
      throws IOException {
    Path scenario =
        write(
            "dies.yaml",
            """
            scenario: s
            cluster:
              nodes: [a, b, c]
              resources:
                - {primitive: db, agent: "systemd:db", operations: {monitor: {interval: 10s, on-fail: %s}}}
                - {primitive: pdu, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "a b c"}}
            steps:
              - step: everything starts
              - when: [{dies: db}, {time-passes: 1min}]
            """
                .formatted(onFail));

    Result result = run("simulate", "--timeline", scenario, "--rules", NO_RESPONSE);

    assertThat(result.err())
        .contains("no rule concludes `FailureResponse` for the failed monitor of db")
        .contains("falls back on " + fallback);
    assertThat(result.out().lines().filter(line -> line.matches("0:.*(db dies|st\\w+ db|fence).*")))
        .noneMatch(line -> line.contains("fence "))
        .last()
        .asString()
        .contains(lastAction);
  }

  @Test
  void ignoredFailureOfADemotionPromotesNoSecondInstance() throws IOException {
    Path scenario =
        write(
            "demotion.yaml",
            """
            scenario: s
            cluster:
              options: {fencing-enabled: false}
              nodes: [a, b]
              resources:
                - clone: dbs
                  options: {promotable: true}
                  of: {primitive: db, agent: "ocf:pacemaker:Stateful", operations: {demote: {on-fail: ignore}}}
              constraints: [{locate: dbs, on: a, role: Promoted, score: 100}]
            steps:
              - step: everything starts
              - when: [{fails: {resource: db, operation: demote, on: a}}, {standby: a}]
            """);

    Result result = run("simulate", "--timeline", scenario, "--rules", NO_RESPONSE);

    assertThat(result.exitCode()).as(result.out()).isZero();
    assertThat(result.err()).contains("failed demote of db, so Drover falls back on a restart");
  }

  @Test
  void fencingWithAnUnknownActionIsReported() throws IOException {
    addRules(
        folder,
        "2-fence",
        """
        rule "Misspelt"
        when
          Unclean($n : node)
        then
          insertLogical(new Fence($n, "restart", "it is lost", 0));
        end
        rule "Correct"
        when
          Unclean($n : node)
        then
          insertLogical(new Fence($n, "off", "it is lost", 0));
        end
        """);
    Path scenario =
        write(
            "lost.yaml",
            """
            scenario: s
            cluster:
              nodes: [a, b, c]
              resources:
                - {primitive: db, agent: "systemd:db"}
                - {primitive: pdu, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "a b c"}}
            steps:
              - step: everything starts
              - when: [{fails: {resource: db, operation: stop, on: a}}, {standby: a}]
            """);

    Result result = run("simulate", "--timeline", scenario, "--rules", folder);

    assertThat(result.err())
        .contains("the rule `Misspelt` concludes `Fence", "only the actions `reboot` and `off`")
        .doesNotContain("the rule `Correct`");
  }

  @Test
  void otherMissingFactIsOnlyReported() throws IOException {
    write(
        "policy.yaml",
        "disable: [An active resource with failures that call for more than a demotion must be stopped to recover]");

    Result result = run("simulate", "--timeline", write("s.yaml", SCENARIO), "--rules", folder);

    assertThat(result.err()).contains("a: no rule concludes `Failed` for the failure of db");
    assertThat(result.out()).doesNotContain("start db");
  }

  @Test
  void testSimulateAndWhyNameWhatDoesNotTakeEffect() throws IOException {
    addRules(
        folder,
        "1-assess",
        """
        rule "Lenient"
        when
          ClassifiedResult(isFailure(), $r : result)
        then
          insertLogical(new FailureResponse($r, OnFail.IGNORE));
        end
        rule "Late"
        when
          ClassifiedResult(isFailure(), $r : result)
          Active(resource == "web")
        then
          insertLogical(new ToleratedFailure($r));
        end
        """);
    addRules(
        folder,
        "3-score",
        """
        rule "Softer"
        when
          $c : ColocationPair()
        then
          insertLogical(Colocation.of($c.id(), "web", "db", Colocation.NODE, Score.of(-500)));
        end
        rule "Near the cache"
        when
          Resource(baseName == "cache", $b : baseName)
        then
          insertLogical(Colocation.of("near", "web", $b, Colocation.NODE, Score.of(5)));
        end
        rule "Hot"
        when
          NodeAttribute(name == "temperature", decimal > 80, $n : node)
        then
          insertLogical(new Ban("web", $n, "hot"));
        end
        rule "Secret"
        when
          $a : NodeAttribute(name == "api-token")
        then
          insertLogical(new ConditionHolds("n", "" + $a.number()));
        end
        rule "Prepared"
        when
          NodeAttribute(name == "load", value != "unknown", decimal > 8, $n : node)
        then
          insertLogical(new Ban("web", $n, "busy"));
        end
        """);
    addRules(
        folder,
        "4-place",
        """
        rule "Roomy"
        when
          CurrentTime()
        then
          insertLogical(PlacementStrategy.ignoringCapacity(Score.ZERO, CapacityScope.COLOCATED_RESOURCES,
          List.of(NodeCriterion.MORE_FREE_CAPACITY), List.of()));
        end
        """);
    addRules(
        folder,
        "5-act",
        """
        rule "Relative"
        when
          $r : Resource(has("x-wait"))
        then
          insertLogical(new StartNotBefore($r.id(), 60 + $r.millis("x-wait") / 1000, "wait"));
        end
        """);
    Path scenario = write("s.yaml", SCENARIO);

    Result simulated = run("simulate", scenario, "--rules", folder);

    assertThat(simulated.exitCode()).isZero();
    assertThat(simulated.err())
        .containsPattern("`Lenient` concludes .* the more thorough recovery counts")
        .containsPattern("`Late` concludes .* had been evaluated before the rule matched")
        .containsPattern("rules.drl:4: the rule `Softer` .* the id of a configured constraint")
        .containsPattern("`Near the cache` .* `cache` is inside of `caches`")
        .containsPattern("`Roomy` .* `MORE_FREE_CAPACITY` has nothing to compare")
        .containsPattern("`Relative` .* so 60 means 1970-01-01T00:01:00Z")
        .contains("`Hot` reads `temperature` as a number, but its value is `85C`")
        .contains("`Relative` reads `x-wait` as a duration, but its value is `soon`")
        .contains("`Secret` reads `api-token` as a number, but its value is `***`")
        .doesNotContain("hunter2x", "Prepared");
    assertThat(run("why", "db", scenario, "--rules", folder).err()).contains("`Softer`");
    assertThat(run("simulate", "--strict", scenario, "--rules", folder).exitCode()).isOne();
    Result tested = run("test", "--rules", folder);
    assertThat(tested.exitCode()).isZero();
    assertThat(tested.err()).contains("`Near the cache`", "`85C`");
  }

  @Test
  void ruleThatNeverFiresFailsOnlyAStrictRunOfAllTests() throws IOException {
    addRules(
        folder,
        "3-score",
        """
        rule "Cold"
        when
          NodeAttribute(name == "cold", $n : node)
        then
          insertLogical(new Ban("web", $n, "cold"));
        end
        """);
    Path scenario = write("s.yaml", SCENARIO);
    write(
        "cold.examples.yaml",
        """
        Cold:
          fires:
            given: [{NodeAttribute: {node: a, name: cold}}]
            concludes: [{Ban: [web, a, cold]}]
        """);

    Result strict = run("test", "--strict", "--rules", folder);

    assertThat(strict.exitCode()).isOne();
    assertThat(strict.err()).contains("1 of your rules never fired", "drover inspect rule Cold");
    assertThat(run("test", "--rules", folder).exitCode()).isZero();
    assertThat(run("test", "--strict", "--rules", folder, scenario).exitCode()).isZero();
  }

  @Test
  void checkFindsImpossibleConditionsAndDurationsAsTimes() throws IOException {
    addRules(
        folder,
        "5-act",
        """
        rule "Night"
        when
          CurrentTime(hour("UTC") >= 22 && hour("UTC") < 6)
        then
          insertLogical(new StartNotAllowed("db", "night"));
        end
        rule "Sunday"
        when
          CurrentTime(weekday("UTC") == 0)
        then
          insertLogical(new StartNotAllowed("db", "Sunday"));
        end
        rule "Both"
        when
          Resource(id == "db", id == "web")
        then
          insertLogical(new StartNotAllowed("db", "both"));
        end
        rule "Recent"
        when
          LastFencing(time < 300)
        then
          insertLogical(new StartNotBefore("db", 5 * 60, "fencing"));
        end
        rule "Sound"
        when
          CurrentTime(hour("UTC") >= 22 || hour("UTC") < 6, weekday("UTC") >= 6, weekday("UTC") <= 6)
          Resource(id != "db", id != "web")
          Resource(id == "db")
          LastFencing(time > 0, $t : time)
        then
          insertLogical(new StartNotBefore("db", $t + 300, "fencing"));
        end
        """);

    Result result = run("rules", "check", folder);

    assertThat(result.err())
        .contains("found `hour(\"UTC\") < 6`", "the range from 1 to 7", "found `id == \"web\"`")
        .contains("found `time < 300`", "found `5 * 60`")
        .doesNotContain("Sound");
    assertThat(result.out()).contains("5 warnings");
  }

  private Path write(String name, String text) throws IOException {
    return Files.writeString(folder.resolve(name), text);
  }
}
