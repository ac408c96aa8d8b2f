package dev.drover.policy;

import dev.drover.format.InputException;
import dev.drover.policy.HoldLimits.Limit;
import dev.drover.rules.RuleEngine;
import dev.drover.scheduler.Scheduler;
import dev.drover.simulator.reader.ScenarioReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Runs scenarios with a policy that can conclude each cause of a hold. */
final class HoldRuns {
  private static final Path POLICY = Path.of("src/test/resources/policies/every-hold");

  static final RuleEngine RULES = RuleEngine.load(POLICY);

  private static final Scheduler SCHEDULER = ShippedRules.scheduler(RULES);

  private static final String SCENARIO =
      """
      scenario: hold
      cluster:
        nodes: [a, b, c]
        resources: [%s, {primitive: power, agent: "stonith:fence_dummy", operations: {monitor: 1h}}]
        constraints: [%s, {locate: power, on: c, score: 10}]
        tickets: {site: granted}
      steps:
        - when: [time-passes: 30s]
          then: [happens: start held on a]
        - when: [cluster-options: {x-hold: %s}]
          then: [never: stop held, never: demote held]
        - when: [%s, time-passes: 30s]
          then: [%s]
      """;

  private HoldRuns() {}

  /** Starts a service, concludes the named fact for it, and lets the events of a limit happen. */
  static ScenarioRun run(String cause, Limit limit) {
    String name = cause + ", " + limit.title();
    String text =
        SCENARIO.formatted(
            limit.cluster().resource(),
            limit.cluster().constraints(),
            cause,
            limit.events(),
            limit.result());
    try {
      return ScenarioRun.run(name, ScenarioReader.read(text, name, POLICY), SCHEDULER);
    } catch (InputException mistaken) {
      throw new IllegalArgumentException(mistaken);
    }
  }

  /** Runs the policy's own scenarios, which have what a row of the table cannot say. */
  static List<ScenarioRun> runFiles() {
    try (Stream<Path> files = Files.list(POLICY.resolve("tests"))) {
      return files.sorted().map(file -> ScenarioRun.run(file, SCHEDULER)).toList();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /** Runs all scenarios in which a policy concludes {@code Stays}. */
  static List<ScenarioRun> runWithPolicyHold() {
    return Stream.concat(
            HoldLimits.ALL.stream().map(limit -> run("Stays", limit)), runFiles().stream())
        .toList();
  }
}
