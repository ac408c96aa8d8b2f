package dev.drover.policy;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.model.plan.Decision;
import dev.drover.policy.ScenarioRun.RecordedDecision;
import dev.drover.rules.TestRuleEngines;
import dev.drover.scheduler.Scheduler;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests that decisions do not depend on the order in which facts are inserted. */
class InsertionOrderTest {
  private static final int SCENARIOS = Integer.getInteger("drover.scenarios", Sweeps.seedCount(15));

  @Test
  void scenarioDecisionsDoNotDependOnFactOrder() {
    Set<String> covered = new HashSet<>();
    List<ScenarioRun> runs = new ArrayList<>();
    for (ScenarioRun run : ScenarioRun.all()) {
      // Each rule fires in at least one of the chosen decisions.
      List<RecordedDecision> chosen =
          run.decisions().stream()
              .filter(each -> covered.addAll(each.rules()) || Sweeps.includes(Path.of(run.name())))
              .toList();
      runs.add(new ScenarioRun(run.name(), run.scenario(), chosen, run.reports(), run.scheduler()));
    }
    none(different(runs.stream(), 1));
  }

  @Test
  void generatedDecisionsDoNotDependOnFactOrder() {
    Scheduler scheduler = ShippedRules.scheduler(ShippedRules.rules());
    none(
        different(
            LongStream.rangeClosed(1, SCENARIOS)
                .mapToObj(seed ->
                    ScenarioRun.run("scenario " + seed, GeneratedScenario.of(seed), scheduler)),
            2));
  }

  private static void none(List<String> different) {
    assertTrue(
        different.isEmpty(),
        () -> "the order of facts decides in\n" + String.join("\n", different));
  }

  private static List<String> different(Stream<ScenarioRun> runs, long seed) {
    Scheduler shuffled =
        ShippedRules.scheduler(TestRuleEngines.withShuffledFacts(ShippedRules.rules(), seed));
    Set<RecordedDecision> seen = ConcurrentHashMap.newKeySet();
    return Parallel.toList(
        runs.flatMap(run ->
                run.decisions().stream()
                    .filter(seen::add)
                    .filter(recorded ->
                        !isSame(recorded, shuffled.explain(recorded.state(), recorded.now())))
                    .map(recorded -> run.name() + " at " + recorded.now() + " with seed " + seed))
            .sorted());
  }

  /** Compares two decisions. The order of derivations may differ. */
  private static boolean isSame(RecordedDecision recorded, Decision decision) {
    return RecordedDecision.outcome(decision).equals(recorded.outcome())
        && decision.scores().equals(recorded.decision().scores())
        && new HashSet<>(decision.derivations())
            .equals(new HashSet<>(recorded.decision().derivations()));
  }
}
