package dev.drover.explanation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.cli.common.SchedulerLoader;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.plan.StateReference;
import dev.drover.model.plan.SubjectExplanation;
import dev.drover.model.plan.SubjectExplanation.Cause;
import dev.drover.model.status.ClusterState;
import dev.drover.policy.Parallel;
import dev.drover.policy.ScenarioRun;
import dev.drover.policy.Sweeps;
import dev.drover.scheduler.Scheduler;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.StepReport.PartitionView;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests in the scenarios that explanations are true: without a part of the cluster state that an
 * explanation cites, the decision is another one.
 */
class CitedFactsTest {
  private final Scheduler scheduler = SchedulerLoader.create(Path.of("rules"));

  /** The end of a scenario. */
  private record Ending(String file, Instant time, PartitionView view) {}

  @Test
  void everyCitedFactMatters() {
    List<Ending> endings =
        ScenarioRun.all().stream()
            .filter(run -> Sweeps.includes(Path.of(run.name())))
            .flatMap(CitedFactsTest::endings)
            .toList();
    List<String> citations = new ArrayList<>();
    List<String> superfluous =
        Parallel.toList(endings.stream().flatMap(ending -> findSuperfluous(ending, citations)));
    assertEquals("", String.join("\n", superfluous));
    assertTrue(citations.size() > 100, () -> "few facts are cited: " + citations);
  }

  private static Stream<Ending> endings(ScenarioRun run) {
    StepReport last = run.reports().get(run.reports().size() - 1);
    return last.views().stream().map(view -> new Ending(run.name(), last.endTime(), view));
  }

  private Stream<String> findSuperfluous(Ending ending, List<String> citations) {
    ClusterState state = ending.view().state();
    Decision decision = scheduler.decide(state, ending.time());
    Map<StateReference, Decision> decisionsWithout = new HashMap<>();
    List<String> superfluous = new ArrayList<>();
    for (String subject : subjectsOf(decision)) {
      SubjectExplanation explanation = decision.explanation().explain(subject).orElseThrow();
      for (StateReference reference : citedIn(explanation)) {
        synchronized (citations) {
          citations.add(ending.file() + ": " + reference);
        }
        Decision without =
            decisionsWithout.computeIfAbsent(
                reference,
                cited ->
                    scheduler.decide(StateReferenceRemover.remove(state, cited), ending.time()));
        if (isSame(decision, without)) {
          superfluous.add("%s: %s %s".formatted(ending.file(), explanation.sentence(), reference));
        }
      }
    }
    return superfluous.stream();
  }

  private static List<String> subjectsOf(Decision decision) {
    return Stream.concat(
            decision.assessment().resources().stream()
                .flatMap(ResourceAssessment::primitives)
                .map(ResourceAssessment::id),
            decision.assessment().nodes().stream().map(NodeAssessment::name))
        .distinct()
        .toList();
  }

  private static boolean isSame(Decision one, Decision other) {
    return one.placements().equals(other.placements())
        && one.transition().equals(other.transition())
        && one.scores().equals(other.scores());
  }

  private static Set<StateReference> citedIn(SubjectExplanation explanation) {
    Set<StateReference> references = new LinkedHashSet<>();
    explanation.causes().forEach(cause -> collect(cause, references));
    return references;
  }

  private static void collect(Cause cause, Set<StateReference> references) {
    StateReference reference = cause.reference();
    if (reference != null) {
      references.add(reference);
    }
    cause.causes().forEach(each -> collect(each, references));
  }
}
