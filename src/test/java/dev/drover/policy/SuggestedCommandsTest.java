package dev.drover.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.controller.TransitionPlanner;
import dev.drover.format.InputException;
import dev.drover.format.OptionCatalogue;
import dev.drover.format.OptionDefinition;
import dev.drover.format.OptionDefinition.OptionScope;
import dev.drover.format.report.StateReferenceCommands;
import dev.drover.levels.TestLevel;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.LocationConstraint;
import dev.drover.model.plan.DecisionExplanation;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.plan.StateReference;
import dev.drover.model.plan.StoppedResource;
import dev.drover.model.plan.SubjectExplanation;
import dev.drover.model.problem.Remedy;
import dev.drover.model.problem.RemedyKind;
import dev.drover.model.status.InstanceName;
import dev.drover.scheduler.Scheduler;
import dev.drover.simulator.ScenarioSimulator;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.StepReport.PartitionView;
import dev.drover.simulator.reader.TestScenarioFiles;
import dev.drover.simulator.scenario.ConfigurationChange;
import dev.drover.simulator.scenario.Scenario;
import dev.drover.simulator.scenario.Scenario.Step;
import dev.drover.simulator.scenario.ScenarioEvent;
import dev.drover.simulator.scenario.ScenarioEvent.AgentEvent;
import dev.drover.simulator.scenario.ScenarioEvent.NodeEvent;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Follows the commands that {@code drover why} suggests for the stopped and blocked resources of
 * the shipped scenarios. Each is simulated as the event that it causes, after the repair that its
 * advice asks for. {@code -Ddrover.scenarios=REGEX} selects files.
 */
@Tag(TestLevel.SWEEPS)
class SuggestedCommandsTest {
  private static final Scheduler SCHEDULER = ShippedRules.scheduler(ShippedRules.rules());
  private static final TransitionPlanner PLANNER = SCHEDULER::decideWithAgentCalls;

  /**
   * Commands that are to be run together, after some steps of a scenario.
   *
   * @param isPromise whether {@code why} says that the resource would then run
   */
  private record Suggestion(
      Path file,
      Scenario scenario,
      int stepCount,
      SubjectExplanation answer,
      List<Remedy> commands,
      boolean isPromise) {}

  @Test
  void eachCommandChangesTheOutcome() throws IOException {
    List<Suggestion> suggestions =
        Parallel.toList(files().stream().flatMap(file -> findSuggestions(file).stream()));

    assertThat(Parallel.toList(suggestions.stream().flatMap(each -> follow(each).stream())))
        .isEmpty();
    assertThat(suggestions.stream().flatMap(each -> each.commands.stream()).map(Remedy::kind))
        .contains(RemedyKind.REPAIR_AND_CLEAN_UP, RemedyKind.CONFIRM_FENCING);
  }

  private static List<Path> files() throws IOException {
    Optional<Pattern> selected =
        Optional.ofNullable(System.getProperty("drover.scenarios")).map(Pattern::compile);
    try (Stream<Path> files = Files.walk(ScenarioRun.FOLDER)) {
      return files
          .filter(file -> file.toString().endsWith(".yaml") && !file.endsWith("cluster.yaml"))
          .filter(file ->
              selected
                  .map(pattern -> pattern.matcher(file.toString()).find())
                  .orElse(Sweeps.includes(file)))
          .sorted()
          .toList();
    }
  }

  /** Returns each suggestion of a scenario once, for the first step and resource that get it. */
  private static List<Suggestion> findSuggestions(Path file) {
    Scenario scenario = read(file);
    List<StepReport> steps = ScenarioSimulator.run(PLANNER, scenario);
    List<Suggestion> found = new ArrayList<>();
    Set<List<Object>> known = new HashSet<>();
    for (int i = 0; i < steps.size(); i++) {
      for (SubjectExplanation answer : askWhy(steps.get(i))) {
        for (List<StateReference> change : answer.changes()) {
          List<Remedy> commands =
              change.stream()
                  .flatMap(each -> StateReferenceCommands.remedyFor(each).stream())
                  .toList();
          if (commands.size() == change.size() && known.add(List.of(commands, true))) {
            found.add(new Suggestion(file, scenario, i + 1, answer, commands, true));
          }
        }
        for (Remedy advice : answer.advice()) {
          if (changesSomething(advice) && known.add(List.of(advice, false))) {
            found.add(new Suggestion(file, scenario, i + 1, answer, List.of(advice), false));
          }
        }
      }
    }
    return found;
  }

  /** The advice to configure a device has a command that only lists the present ones. */
  private static boolean changesSomething(Remedy advice) {
    return !advice.words().isEmpty() && advice.kind() != RemedyKind.CONFIGURE_DEVICE;
  }

  private static Scenario read(Path file) {
    try {
      return TestScenarioFiles.read(file);
    } catch (InputException invalid) {
      throw new IllegalArgumentException(invalid);
    }
  }

  /** In a split cluster, the outcome would depend on the side that gets the command. */
  private static List<SubjectExplanation> askWhy(StepReport step) {
    if (step.views().size() != 1) {
      return List.of();
    }
    PartitionView view = step.views().get(0);
    DecisionExplanation explanation = view.decision().explanation();
    return Stream.concat(
            explanation.stoppedResources().stream().map(StoppedResource::resource),
            view.assessment()
                .primitives()
                .filter(ResourceAssessment::blocked)
                .map(ResourceAssessment::id))
        .distinct()
        .flatMap(name -> explanation.explain(name).stream())
        .toList();
  }

  /** Returns what is wrong with the outcome. */
  private static Optional<String> follow(Suggestion suggestion) {
    ScenarioSimulator simulator = new ScenarioSimulator(PLANNER, suggestion.scenario);
    Configuration configuration = suggestion.scenario.cluster().configuration();
    for (Step step : suggestion.scenario.steps().subList(0, suggestion.stepCount)) {
      configuration = simulator.run(step, List.of()).configuration();
    }
    List<ScenarioEvent> events = new ArrayList<>();
    for (Remedy command : suggestion.commands) {
      events.addAll(eventsOf(command, configuration));
    }
    StepReport after = simulator.run(new Step(null, events, List.of()), List.of());
    String subject = suggestion.answer.subject();
    DecisionExplanation explanation = after.views().get(0).decision().explanation();
    String sentence =
        explanation.explainBriefly(subject).map(SubjectExplanation::sentence).orElse("");
    boolean hasHelped =
        suggestion.isPromise
            ? wasActivated(subject, after)
                || explanation.stoppedResources().stream()
                    .noneMatch(each -> each.resource().equals(subject) && !each.isStarting())
            : !sentence.equals(suggestion.answer.sentence());
    return hasHelped
        ? Optional.empty()
        : Optional.of(
            "%n%s, step %d: %s%n  after %s: %s"
                .formatted(
                    suggestion.file,
                    suggestion.stepCount,
                    suggestion.answer.sentence(),
                    suggestion.commands.stream().map(Remedy::words).toList(),
                    sentence));
  }

  /** Nobody can foresee that the scenario lets the start fail. */
  private static boolean wasActivated(String resource, StepReport step) {
    return step.performedActions().stream()
        .anyMatch(each ->
            each.action().task().isStartOrPromote()
                && InstanceName.primitiveOf(resource)
                    .equals(InstanceName.primitiveOf(String.valueOf(each.action().resource()))));
  }

  private static List<ScenarioEvent> eventsOf(Remedy command, Configuration configuration) {
    String subject = command.subject();
    return switch (command.kind()) {
      case REPAIR_AND_CLEAN_UP, STOP_AND_CLEAN_UP, REPAIR_BLOCKED ->
          List.of(
              new AgentEvent.AgentRepaired(subject, null, null),
              new ScenarioEvent.FailuresCleanedUp(subject, null));
      case CONFIRM_FENCING, RECONNECT_OR_CONFIRM, CONFIRM_DATA_LOSS ->
          List.of(new NodeEvent.LosesPower(subject), new NodeEvent.ConfirmedOff(subject));
      case REPAIR_DEVICE ->
          List.of(
              new AgentEvent.FencingDeviceRepaired(subject),
              new ScenarioEvent.TimePasses(Duration.ofMinutes(20)));
      case UNSET_CLUSTER_OPTION ->
          List.of(new ConfigurationChange.ClusterOptions(Map.of(subject, "")));
      case ENABLE_RESOURCE ->
          List.of(new ConfigurationChange.ResourceOptions(subject, Map.of("target-role", "")));
      case UNSET_RESOURCE_OPTION ->
          List.of(new ConfigurationChange.ResourceOptions(subject, Map.of(command.detail(), "")));
      case UNSET_RESOURCE_DEFAULT -> restoreDefault(subject, configuration);
      case END_STANDBY -> unsetAttribute(subject, "standby");
      case END_NODE_MAINTENANCE -> unsetAttribute(subject, "maintenance");
      case UNSET_ATTRIBUTE -> unsetAttribute(subject, command.detail());
      case UNSET_TRANSIENT_ATTRIBUTE ->
          List.of(new NodeEvent.AttributeChanged(subject, command.detail(), ""));
      case GRANT_TICKET -> List.of(new ScenarioEvent.TicketChanged(subject, true, false));
      case CLEAR_MOVES ->
          configuration.locations().stream()
              .filter(each ->
                  LocationConstraint.isMadeByCommand(each.id()) && subject.equals(each.resource()))
              .<ScenarioEvent>map(each -> new ConfigurationChange.ConstraintRemoved(each.id()))
              .toList();
      // Without an event, nothing changes, so the test reports the command.
      default -> List.of();
    };
  }

  /** No event removes a default, so each resource gets the built-in value instead. */
  private static List<ScenarioEvent> restoreDefault(String option, Configuration configuration) {
    String value =
        OptionCatalogue.load()
            .find(option, OptionScope.values())
            .map(OptionDefinition::defaultValue)
            .orElse("");
    return configuration.resources().stream()
        .<ScenarioEvent>map(
            each -> new ConfigurationChange.ResourceOptions(each.id(), Map.of(option, value)))
        .toList();
  }

  private static List<ScenarioEvent> unsetAttribute(String node, String name) {
    return List.of(new ConfigurationChange.NodeAttributes(node, Map.of(name, "")));
  }
}
