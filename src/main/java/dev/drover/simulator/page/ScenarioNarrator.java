package dev.drover.simulator.page;

import dev.drover.controller.transition.RecordedResourceNames;
import dev.drover.format.report.StoppedResourceReport;
import dev.drover.model.Role;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.StoppedResource;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.StepReport.DecisionRound;
import dev.drover.simulator.StepReport.PartitionView;
import dev.drover.simulator.cluster.SimulatedMachines;
import dev.drover.simulator.scenario.Scenario;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gives the terminal, the page and {@code why} the same words and the same clock for a scenario.
 */
public final class ScenarioNarrator {
  private final Instant start;
  private final List<Decision> decisions;
  private final Map<Decision, Decision> inPlainWords = new IdentityHashMap<>();

  /** Creates the narrator of the steps that were simulated. */
  public ScenarioNarrator(Scenario scenario, List<StepReport> steps) {
    this.start = scenario.startTime();
    this.decisions =
        steps.stream()
            .flatMap(step -> step.rounds().stream())
            .map(DecisionRound::decision)
            .toList();
  }

  /** Returns a decision of the scenario whose explanation is in plain words. */
  public Decision inPlainWords(Decision decision) {
    return inPlainWords.computeIfAbsent(
        decision,
        first -> decision.withExplanation(decision.explanation().inPlainWords(start, decisions)));
  }

  /** Returns the words that say whose view follows, such as {@code as node2 sees it}. */
  public static String describeView(List<String> members) {
    return "as %s see%s it"
        .formatted(String.join(" and ", members), members.size() == 1 ? "s" : "");
  }

  /** Returns the same words for the beginning of a line. */
  public static String introduceView(List<String> members) {
    return "A" + describeView(members).substring(1);
  }

  /** Returns how long each service was down in some steps. */
  public static String describeDowntime(List<StepReport> steps) {
    return Downtime.describeAll(steps);
  }

  /**
   * Returns why an action happened, and for whom if the cluster is split; null if that is unknown.
   */
  @Nullable String findReason(StepReport step, DecisionRound round, Action action) {
    String reason = OccurrenceFactory.findReason(action, inPlainWords(round.decision()));
    boolean isSplit =
        step.rounds().stream()
                .anyMatch(other ->
                    other.time().equals(round.time())
                        && Collections.disjoint(other.members(), round.members()))
            || (step.views().size() > 1
                && step.views().stream().anyMatch(view -> view.members().equals(round.members())));
    return reason != null && isSplit ? describeView(round.members()) + ", " + reason : reason;
  }

  /**
   * Returns why services do not run after a step. A member can be wrong about what runs elsewhere.
   */
  public String describeStoppedResources(StepReport step) {
    List<String> sections = new ArrayList<>();
    for (PartitionView view : step.views()) {
      Map<Boolean, List<StoppedResource>> byTruth =
          inPlainWords(view.decision()).explanation().stoppedResources().stream()
              .collect(
                  Collectors.partitioningBy(
                      stopped -> findMachines(stopped, view, step).findAny().isEmpty()));
      List<StoppedResource> running = byTruth.getOrDefault(false, List.of());
      String machines =
          running.stream()
              .flatMap(each -> findMachines(each, view, step))
              .distinct()
              .collect(Collectors.joining(" and "));
      String heading =
          "Not Running" + (step.views().size() > 1 ? ", " + describeView(view.members()) : "");
      sections.add(StoppedResourceReport.of(heading, byTruth.getOrDefault(true, List.of())));
      sections.add(
          StoppedResourceReport.of(
              "Still running on %s, but %s".formatted(machines, describeView(view.members())),
              running));
    }
    sections.removeIf(String::isEmpty);
    return String.join("\n", sections);
  }

  /** Returns the machines on which a service has the role that a partition misses. */
  private static Stream<String> findMachines(
      StoppedResource stopped, PartitionView view, StepReport step) {
    RecordedResourceNames names = new RecordedResourceNames(view.assessment());
    return view.assessment().primitivesNamed(stopped.resource()).stream()
        .flatMap(primitive ->
            SimulatedMachines.rolesByMachine(step.servicesAfter(), names.agentName(primitive.id()))
                .entrySet()
                .stream())
        .filter(place -> !stopped.lacksPromotion() || place.getValue() == Role.PROMOTED)
        .map(Map.Entry::getKey)
        .filter(machine -> !view.members().contains(machine));
  }
}
