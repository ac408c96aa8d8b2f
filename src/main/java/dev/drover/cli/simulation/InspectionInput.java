package dev.drover.cli.simulation;

import dev.drover.cli.common.SchedulerLoader;
import dev.drover.cli.common.SiteOption;
import dev.drover.cli.common.UsageException;
import dev.drover.controller.TransitionPlanner;
import dev.drover.format.InputException;
import dev.drover.loading.ScenarioDecisions;
import dev.drover.loading.SimulationInput;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.Decision.ExecutableDecision;
import dev.drover.model.status.ClusterState;
import dev.drover.recording.RecordingFolder;
import dev.drover.recording.RecordingSummary;
import dev.drover.replay.LoadedRecording;
import dev.drover.scheduler.Scheduler;
import dev.drover.simulator.ScenarioSimulator;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.preview.DecisionFunction;
import dev.drover.simulator.preview.TransitionPreview;
import dev.drover.simulator.scenario.Scenario;
import dev.drover.simulator.signer.chain.HandoverPreview;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;

/** The options that select the decisions for {@code drover inspect}. */
final class InspectionInput {
  /**
   * The decisions of an input, and the rules that make them.
   *
   * @param selected those that the options select; at least one
   */
  record Decisions(
      Scheduler scheduler, List<InspectedDecision> all, List<InspectedDecision> selected) {}

  private record Moment(ClusterState state, Instant time, List<String> members) {}

  @Option(
      names = "--at",
      paramLabel = "STEP|TIME|ID",
      description =
          "A step of the scenario, counted from 1, or the last recorded decision until a time, or an id from `drover history` (default: the last one).")
  private @Nullable String at;

  @Option(
      names = "--decision",
      paramLabel = "NUMBER",
      description =
          "A decision of the step, counted from 1 (default: the last one that has such a fact, or in which the rule comes furthest).")
  private @Nullable Integer decisionNumber;

  @Option(
      names = "--rules",
      paramLabel = "DIR",
      description =
          "A policy, or a copy of the rules (default: the recorded or the built-in rules).")
  private @Nullable Path rulesFolder;

  @Mixin private ScenarioSelection selection = new ScenarioSelection();

  @Mixin private SiteOption site = new SiteOption();

  Optional<Path> rulesFolder() {
    return Optional.ofNullable(rulesFolder);
  }

  /** Reads the input, and simulates it if it is a scenario. */
  Decisions read(@Nullable Path input, CommandSpec spec) throws IOException, InputException {
    Integer step = at != null && at.matches("[+-]?\\d{1,9}") ? Integer.valueOf(at) : null;
    if (step == null && (input == null || at != null)) {
      try (OpenHistory history = OpenHistory.open(input, site, true, spec)) {
        List<RecordingSummary> until = history.listUntil(Objects.requireNonNullElse(at, "now"));
        return ofRecording(history.load(until.get(until.size() - 1), rulesFolder));
      }
    }
    if (input == null || (step != null && RecordingFolder.isRecording(input))) {
      throw stepWithoutScenario();
    }
    if (RecordingFolder.isRecording(input)) {
      return ofRecording(RecordingLoader.read(input, rulesFolder, spec.commandLine().getErr()));
    }
    SimulationInput content = selection.readOne(selection.takeLines(List.of(input)).get(0));
    Scheduler scheduler =
        SchedulerLoader.loadInBackground(rulesFolder, spec.commandLine().getErr()).get();
    if (content instanceof SimulationInput.ScenarioInput scenario) {
      return ofScenario(scheduler, scenario.scenario(), step);
    }
    if (step != null) {
      throw stepWithoutScenario();
    }
    return select(
        scheduler, number(decideAbout(content.cluster(), scheduler), 0, input.toString()), 0);
  }

  private UsageException stepWithoutScenario() {
    return new UsageException(
        "found the step `%s` after `--at`, expected a scenario or feature with it%nhint: for a recorded decision, give `--at` a time such as `03:12`"
            .formatted(at));
  }

  private Decisions ofRecording(LoadedRecording loaded) {
    Moment moment = new Moment(loaded.recording().state(), loaded.time(), List.of());
    String title = "Recording " + loaded.recording().summary().id();
    return select(loaded.scheduler(), number(List.of(moment), 0, title), 0);
  }

  /** If nothing is known to have run, a second decision follows the starts. */
  private static List<Moment> decideAbout(ClusterState state, Scheduler scheduler) {
    Instant now = SimulationRunner.decisionTime(state, null);
    Moment first = new Moment(state, now, List.of());
    if (state.status().nodes().stream().anyMatch(node -> !node.history().isEmpty())) {
      return List.of(first);
    }
    DecisionFunction decide = ScenarioDecisions.forPreview(scheduler, false);
    ClusterState ready = HandoverPreview.afterWaits(state, decide.decide(state, now));
    Decision starts = decide.decide(ready, now);
    ClusterState started = TransitionPreview.create(ready, starts, List.of(), now).stateAfter();
    return List.of(first, new Moment(started, now, List.of()));
  }

  private Decisions ofScenario(Scheduler scheduler, Scenario scenario, @Nullable Integer step) {
    int count = scenario.steps().size();
    int wanted = Objects.requireNonNullElse(step, count);
    if (wanted < 1 || wanted > count) {
      throw new UsageException(
          "found `%d` after `--at`, expected a step from 1 to %d".formatted(wanted, count));
    }
    Map<Object, Moment> byTransition = new IdentityHashMap<>();
    TransitionPlanner planner = ScenarioDecisions.create(scheduler, false);
    ScenarioSimulator simulator =
        new ScenarioSimulator(
            (state, now) -> {
              ExecutableDecision made = planner.plan(state, now);
              byTransition.put(made.decision().transition(), new Moment(state, now, List.of()));
              return made;
            },
            scenario);
    List<InspectedDecision> all = new ArrayList<>();
    for (int index = 0; index < count; index++) {
      StepReport report = simulator.runUnchecked(scenario.steps().get(index));
      String title = Objects.requireNonNullElse(report.step().title(), "");
      all.addAll(number(momentsOf(report, byTransition), index + 1, title));
    }
    return select(scheduler, all, wanted);
  }

  /** Returns the decisions during a step, and that of each partition at its end. */
  private static List<Moment> momentsOf(StepReport report, Map<Object, Moment> byTransition) {
    boolean isSplit = report.views().size() > 1;
    List<Moment> moments = new ArrayList<>();
    for (StepReport.DecisionRound round : report.rounds()) {
      Moment made = byTransition.get(round.decision().transition());
      if (made != null) {
        moments.add(new Moment(made.state, made.time, isSplit ? round.members() : List.of()));
      }
    }
    for (StepReport.PartitionView view : report.views()) {
      moments.add(new Moment(view.state(), report.endTime(), isSplit ? view.members() : List.of()));
    }
    return moments.stream().distinct().toList();
  }

  private static List<InspectedDecision> number(List<Moment> moments, int step, String title) {
    return IntStream.range(0, moments.size())
        .mapToObj(index -> {
          Moment each = moments.get(index);
          return new InspectedDecision(
              each.state, each.time, step, title, index + 1, moments.size(), each.members);
        })
        .toList();
  }

  private Decisions select(Scheduler scheduler, List<InspectedDecision> all, int step) {
    List<InspectedDecision> ofStep = all.stream().filter(each -> each.step() == step).toList();
    if (ofStep.isEmpty()) {
      throw new UsageException(
          "no node decides in step %d%nhint: select another step with `--at`".formatted(step));
    }
    Integer wanted = decisionNumber;
    if (wanted != null && (wanted < 1 || wanted > ofStep.size())) {
      throw new UsageException(
          "found `%d` after `--decision`, expected a number from 1 to %d"
              .formatted(wanted, ofStep.size()));
    }
    return new Decisions(scheduler, all, wanted == null ? ofStep : List.of(ofStep.get(wanted - 1)));
  }
}
