package dev.drover.policy;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.levels.TestLevel;
import dev.drover.model.AgentId;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.policy.ScenarioRun.RecordedDecision;
import dev.drover.scheduler.Scheduler;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.scenario.ScenarioEvent.AgentEvent;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests properties that must hold for every configuration and after all events, with generated
 * clusters. {@code -Ddrover.scenarios=1000} sets the number of scenarios, {@code
 * -Ddrover.scenario=17} selects one.
 *
 * <p>A group without capacity for all its members and a resource that uses the remaining capacity
 * may stop each other endlessly, as in Pacemaker; see {@code docs/pacemaker.md}.
 */
@Tag(TestLevel.SWEEPS)
class GeneratedScenariosTest {
  private static final int SCENARIOS = Integer.getInteger("drover.scenarios", Sweeps.seedCount(20));
  private static final Scheduler SCHEDULER = ShippedRules.scheduler(ShippedRules.rules());

  @Test
  void generatedScenariosViolateNoRule() {
    long only = Long.getLong("drover.scenario", 0);
    if (only > 0) {
      System.out.println(GeneratedScenario.text(only));
    }
    LongStream seeds = only > 0 ? LongStream.of(only) : LongStream.rangeClosed(1, SCENARIOS);
    Map<Integer, Integer> decisionsByTransitions = new ConcurrentHashMap<>();
    List<String> violations =
        Parallel.toList(
            seeds
                .mapToObj(seed -> findViolations(seed, decisionsByTransitions))
                .flatMap(List::stream)
                .sorted());
    System.out.println(
        "generated scenarios: "
            + new TreeMap<>(decisionsByTransitions)
            + " decisions by transitions until the cluster is idle");
    assertEquals("", String.join("\n", violations));
  }

  private static List<String> findViolations(long seed, Map<Integer, Integer> counted) {
    List<String> violations = new ArrayList<>();
    try {
      ScenarioRun run = ScenarioRun.run("scenario " + seed, GeneratedScenario.of(seed), SCHEDULER);
      Set<String> ignoredResources = new HashSet<>();
      UnfencingCheck unfenced = new UnfencingCheck();
      for (int i = 0; i < run.reports().size(); i++) {
        StepReport step = run.reports().get(i);
        String where = "scenario " + seed + ", step " + (i + 1) + ": ";
        ignoredResources.addAll(startedByHand(step));
        step.configuration()
            .resources()
            .forEach(resource -> addUnfenced(resource, ignoredResources));
        Stream.of(
                step.violations(),
                InstanceCountCheck.findViolations(step),
                UniqueInstanceCheck.findViolations(step))
            .flatMap(List::stream)
            .filter(line -> ignoredResources.stream().noneMatch(line::contains))
            .forEach(line -> violations.add(where + line));
        unfenced.findViolations(step).forEach(line -> violations.add(where + line));
        LiveMigrationCheck.findViolations(step).forEach(line -> violations.add(where + line));
        UnmanagedResourceCheck.findViolations(step).forEach(line -> violations.add(where + line));
        PendingNodeCheck.findViolations(step).forEach(line -> violations.add(where + line));
        step.errors().forEach(line -> violations.add(where + line));
        findIdleViolations(step).forEach(line -> violations.add(where + line));
      }
      for (RecordedDecision recorded : run.decisions()) {
        RepeatedTransitions.Result end = RepeatedTransitions.runUntilIdle(SCHEDULER, recorded);
        counted.merge(end.transitions(), 1, Integer::sum);
        if (!end.remainingActions().isEmpty()) {
          violations.add(
              "scenario "
                  + seed
                  + " at "
                  + recorded.now()
                  + ": the cluster never becomes idle: "
                  + end.remainingActions());
        }
      }
    } catch (RuntimeException | StackOverflowError failure) {
      violations.add("scenario " + seed + ": " + failure + " at " + failure.getStackTrace()[0]);
    }
    return violations;
  }

  /**
   * Returns the resources that were started manually. The cluster does not know these instances, so
   * it cannot count them.
   */
  private static List<String> startedByHand(StepReport step) {
    return step.step().events().stream()
        .filter(AgentEvent.ServiceStartedManually.class::isInstance)
        .map(event -> ((AgentEvent.ServiceStartedManually) event).resource())
        .toList();
  }

  /**
   * Adds resources that do not require fencing. They may start while a lost node still runs them.
   */
  private static void addUnfenced(ResourceConfig resource, Set<String> names) {
    AgentId agent = resource.agent();
    boolean device = agent != null && agent.isFenceDevice();
    boolean connection = agent != null && agent.type().equals("remote");
    boolean less =
        resource.meta().stream()
            .map(set -> set.values().getOrDefault("requires", ""))
            .anyMatch(needed -> needed.equals("quorum") || needed.equals("nothing"));
    if (device || connection || less) {
      names.add(resource.id());
    }
    resource.members().forEach(member -> addUnfenced(member, names));
  }

  /** Checks an idle cluster if there is one partition, which has quorum and no unclean node. */
  private static List<String> findIdleViolations(StepReport step) {
    if (step.views().size() != 1 || !step.notes().isEmpty()) {
      return List.of();
    }
    StepReport.PartitionView view = step.views().get(0);
    boolean unsure =
        !view.assessment().quorate()
            || view.assessment().nodes().stream()
                .map(NodeAssessment::uncleanReason)
                .anyMatch(u -> u != null);
    return unsure ? List.of() : IdleClusterCheck.findViolations(view, step.endTime());
  }
}
