package dev.drover.policy;

import dev.drover.controller.TransitionPlanner;
import dev.drover.format.InputException;
import dev.drover.model.plan.ConfigurationChecks;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.Decision.Derivation;
import dev.drover.model.plan.Decision.ExecutableDecision;
import dev.drover.model.plan.DecisionExplanation;
import dev.drover.model.status.ClusterState;
import dev.drover.scheduler.DecisionDetail;
import dev.drover.scheduler.Scheduler;
import dev.drover.simulator.ScenarioSimulator;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.StrictAssertions;
import dev.drover.simulator.WithoutWorkers;
import dev.drover.simulator.reader.TestScenarioFiles;
import dev.drover.simulator.scenario.Scenario;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The result of a simulated scenario, with all decisions.
 *
 * @param name the scenario's file
 * @param decisions the decisions in the order in which they were made
 */
public record ScenarioRun(
    String name,
    Scenario scenario,
    List<RecordedDecision> decisions,
    List<StepReport> reports,
    Scheduler scheduler) {
  static final Path FOLDER = Path.of("scenarios");

  /** A decision with its reasons, and the state and time for which it was made. */
  public record RecordedDecision(ClusterState state, Instant now, Decision decision) {
    /** Returns the rules that the decision depends on. */
    Set<String> rules() {
      return decision.derivations().stream().map(Derivation::rule).collect(Collectors.toSet());
    }

    /** Returns the decision without scores and reasons. */
    Decision outcome() {
      return outcome(decision);
    }

    static Decision outcome(Decision decision) {
      return new Decision(
          decision.assessment(),
          decision.placements(),
          decision.transition(),
          decision.executionPolicy(),
          List.of(),
          List.of(),
          DecisionExplanation.NONE,
          ConfigurationChecks.NONE);
    }
  }

  /** Fails for an unmet expectation, and for any warning. */
  public void assertPassesStrictly() {
    StrictAssertions.assertPasses(name, scenario, reports, scheduler::decideWithAgentCalls);
  }

  private static final class Shipped {
    static final List<ScenarioRun> RUNS = runAll();
  }

  /**
   * Returns the results of all scenarios that ship with Drover, with the shipped rules. The first
   * call takes minutes, so the tests of each commit that need them belong to the default level.
   */
  public static List<ScenarioRun> all() {
    return Shipped.RUNS;
  }

  private static List<ScenarioRun> runAll() {
    Scheduler scheduler = ShippedRules.scheduler(ShippedRules.rules());
    return Parallel.toList(files().stream().map(file -> run(file, scheduler)));
  }

  static ScenarioRun run(Path file, Scheduler scheduler) {
    try {
      return run(file.toString(), TestScenarioFiles.read(file), scheduler);
    } catch (InputException mistaken) {
      throw new IllegalArgumentException(mistaken);
    }
  }

  static ScenarioRun run(String name, Scenario scenario, Scheduler scheduler) {
    List<RecordedDecision> asked = new ArrayList<>();
    TransitionPlanner planner =
        (state, now) -> {
          ExecutableDecision decision =
              scheduler.decideWithAgentCalls(state, now, DecisionDetail.DERIVATIONS);
          asked.add(new RecordedDecision(state, now, decision.decision()));
          return decision;
        };
    List<StepReport> reports = ScenarioSimulator.run(planner, scenario);
    if (Path.of(name).startsWith(FOLDER)
        && WithoutWorkers.differs(scenario, asked.get(0).decision())) {
      WithoutWorkers.run(planner, scenario);
    }
    return new ScenarioRun(name, scenario, List.copyOf(asked), reports, scheduler);
  }

  /** Returns the files of all scenarios that ship with Drover. */
  public static List<Path> files() {
    try (Stream<Path> files = Files.walk(FOLDER)) {
      return files
          .filter(file -> file.toString().endsWith(".yaml") && !file.endsWith("cluster.yaml"))
          .sorted()
          .toList();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
