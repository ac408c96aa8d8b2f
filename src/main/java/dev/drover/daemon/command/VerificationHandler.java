package dev.drover.daemon.command;

import dev.drover.controller.TransitionPlanner;
import dev.drover.controller.protocol.ClusterMessage.CommandResponse;
import dev.drover.controller.protocol.OperatorRequest.ConfigurationFile;
import dev.drover.controller.protocol.OperatorRequest.PreviewConfiguration;
import dev.drover.controller.protocol.OperatorRequest.VerifyConfiguration;
import dev.drover.controller.protocol.ResponseData.ChangePreview;
import dev.drover.controller.state.ClusterStateSnapshot;
import dev.drover.controller.state.ConfigurationOverride;
import dev.drover.daemon.command.CommandRouter.LeaderCommandContext;
import dev.drover.daemon.command.NodeSurvey.Question;
import dev.drover.daemon.core.ConfigurationTextReader;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.ReplicatedState;
import dev.drover.daemon.rules.ClusterRules;
import dev.drover.daemon.rules.DecisionTimeLimit;
import dev.drover.format.StatePositionFinder;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.fact.Finding;
import dev.drover.model.plan.ClusterAssessment.NodeProblem;
import dev.drover.model.plan.Decision;
import dev.drover.model.status.ClusterState;
import dev.drover.rules.source.InvalidRulesException;
import dev.drover.verification.Observations;
import dev.drover.verification.Suppression;
import dev.drover.verification.Verification;
import dev.drover.verification.VerificationReport;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Runs the checks for {@code cluster verify} and for the preview of a change. They run on a thread
 * of their own, because operators can write checks that are slow or never end.
 */
final class VerificationHandler {
  /** Stands for the file in positions. */
  private static final String SHOWN_CONFIGURATION = "config show";

  /** How long a preview waits for the checks. */
  private static final Duration PREVIEW_TIMEOUT = Duration.ofSeconds(5);

  /** The same for checks that run in a separate process, which has to load the rules twice. */
  private static final Duration ISOLATED_PREVIEW_TIMEOUT = Duration.ofSeconds(30);

  private static final int MAX_NEW_FINDINGS = 20;

  /** Rules whose checks ran into the time limit. Each further run would lose another thread. */
  private record EndlessChecks(TransitionPlanner rules, String message) {}

  /**
   * A state to check, and the rules that check it.
   *
   * @param snapshot both in the form that a separate process reads
   * @param runsOwnChecks whether checks run that need such a process
   */
  private record Input(
      ClusterState state,
      TransitionPlanner planner,
      ClusterStateSnapshot snapshot,
      boolean runsOwnChecks) {}

  private final NodeContext context;
  private final ReplicatedState replicatedState;
  private final ClusterRules rules;
  private final NodeSurvey survey;
  private final QueryThread thread;

  /** Waits for separate processes, so that other previews do not queue behind them. */
  private final QueryThread isolatedThread;

  private volatile @Nullable EndlessChecks endlessChecks;

  VerificationHandler(
      NodeContext context, ReplicatedState replicatedState, ClusterRules rules, NodeSurvey survey) {
    this.context = context;
    this.replicatedState = replicatedState;
    this.rules = rules;
    this.survey = survey;
    this.thread = new QueryThread("checks", context);
    this.isolatedThread = new QueryThread("own-checks", context);
  }

  void verify(VerifyConfiguration command, LeaderCommandContext request) {
    List<Suppression> suppressions =
        command.suppressions().stream().map(Suppression::parse).toList();
    ClusterState state = request.state();
    Input input = currentInput(state, true);
    ObservationSurvey questions =
        new ObservationSurvey(survey.answeringNodes(state.configuration()));
    questions.askAboutInstallation(state.configuration());
    questions.askAboutAgents(state.configuration(), agent -> true);
    survey.ask(
        questions.questions(),
        request.requestedBy(),
        answers ->
            threadFor(input)
                .answer(
                    () -> {
                      Observations observations =
                          questions.evaluate(answers, state.configuration(), context.site());
                      VerificationReport report =
                          createReport(check(input, observations, suppressions), input.snapshot());
                      return new ChangePreview(false, List.of(), report.warnings())
                          .toResponse(command.isJson() ? report.toJson() : report.toText());
                    },
                    request.respond()));
  }

  private boolean isIsolated(Input input) {
    return input.runsOwnChecks() && rules.loader().isolatesChecks(input.snapshot().rules());
  }

  private QueryThread threadFor(Input input) {
    return isIsolated(input) ? isolatedThread : thread;
  }

  private Input currentInput(ClusterState state, boolean runsOwnChecks) {
    ClusterStateSnapshot current = replicatedState.current().snapshot();
    return input(
        state,
        current.configurationName(),
        current.configurationText(),
        current.overrides(),
        runsOwnChecks);
  }

  private Input input(
      ClusterState state,
      String name,
      String text,
      List<ConfigurationOverride> overrides,
      boolean runsOwnChecks) {
    return new Input(
        state,
        rules.plannerForReports(),
        new ClusterStateSnapshot(
            0,
            0,
            name,
            text,
            overrides,
            0,
            rules.filesForReports(),
            state.status(),
            List.of(),
            List.of(),
            null,
            replicatedState.current().snapshot().nodes()),
        runsOwnChecks);
  }

  private static VerificationReport createReport(
      Verification verification, ClusterStateSnapshot snapshot) {
    String name = snapshot.configurationName();
    String text = snapshot.configurationText();
    if (text.isBlank()) {
      return new VerificationReport(verification, List.of(), StatePositionFinder.NONE);
    }
    List<String> mistakes = new ArrayList<>();
    ConfigurationTextReader.read(name, text, mistake -> mistakes.add(mistake.toString()));
    return new VerificationReport(
        verification,
        mistakes,
        ConfigurationTextReader.positions(
            SHOWN_CONFIGURATION, text, ConfigurationTextReader.isCibName(name)));
  }

  /**
   * Describes the findings that a change would add. If the checks fail or are slow, it says so
   * instead.
   *
   * @param overrides the overrides after the change
   * @param decision the decision after the change, whose warnings the preview shows anyway
   * @param onFinished is called once, on the event loop
   */
  void describeNewFindings(
      PreviewConfiguration command,
      List<ConfigurationOverride> overrides,
      ClusterState after,
      Decision decision,
      LeaderCommandContext request,
      Consumer<List<String>> onFinished) {
    ClusterState before = request.state();
    if (before.configuration().equals(after.configuration())) {
      onFinished.accept(List.of());
      return;
    }
    AtomicBoolean isFinished = new AtomicBoolean();
    Consumer<CommandResponse> finish =
        response -> {
          if (isFinished.compareAndSet(false, true)) {
            String text =
                response.succeeded()
                    ? response.text()
                    : "warning: the change was not checked for dangers: %s\nhint: run `drover cluster verify` afterwards"
                        .formatted(response.text());
            onFinished.accept(text.lines().toList());
          }
        };
    ConfigurationFile file = command.file();
    Input changed = input(after, file.name(), file.text(), overrides, command.runsOwnChecks());
    Duration timeout = isIsolated(changed) ? ISOLATED_PREVIEW_TIMEOUT : PREVIEW_TIMEOUT;
    context
        .loop()
        .schedule(
            timeout,
            () ->
                finish.accept(
                    CommandResponse.unavailable(
                        "the checks take longer than %d s".formatted(timeout.toSeconds()))));
    Input current = currentInput(before, command.runsOwnChecks());

    // The preview has its own warnings of missing agents, and of services that start at boot.
    ObservationSurvey questions =
        new ObservationSurvey(survey.answeringNodes(after.configuration()));
    questions.askAboutAgents(
        after.configuration(),
        affectedAgents(before.configuration(), after.configuration())::contains);
    survey.ask(
        questions.questions(),
        request.requestedBy(),
        answers ->
            threadFor(changed)
                .answer(
                    () -> {
                      if (isFinished.get()) {
                        return CommandResponse.ok("");
                      }
                      Set<String> shown =
                          decision.assessment().nodeProblems().stream()
                              .map(NodeProblem::text)
                              .collect(Collectors.toSet());
                      Verification found = checkPartly(changed, questions, answers);
                      if (found.findings().isEmpty()) {
                        return CommandResponse.ok("");
                      }
                      List<Finding> findings =
                          found.findingsSince(checkPartly(current, questions, answers)).stream()
                              .filter(finding -> !shown.contains(finding.text()))
                              .toList();
                      return CommandResponse.ok(
                          findings.isEmpty()
                              ? ""
                              : String.join(
                                  "\n",
                                  VerificationReport.describe(
                                      findings,
                                      ConfigurationTextReader.positions(file.name(), file.text()),
                                      MAX_NEW_FINDINGS)));
                    },
                    finish));
  }

  /** Returns the agents of the resources that a change can affect. */
  private static Set<String> affectedAgents(Configuration before, Configuration after) {
    Set<ResourceConfig> unchanged =
        before.operationDefaults().equals(after.operationDefaults())
            ? Set.copyOf(before.resources())
            : Set.of();
    return after.resources().stream()
        .filter(resource -> !unchanged.contains(resource))
        .flatMap(ResourceConfig::selfAndDescendants)
        .filter(resource -> resource.agent() != null)
        .map(resource -> String.valueOf(resource.agent()))
        .collect(Collectors.toSet());
  }

  private Verification checkPartly(
      Input input, ObservationSurvey questions, Map<Question, CommandResponse> answers) {
    Observations some = questions.evaluate(answers, input.state().configuration(), context.site());
    return check(
        input,
        new Observations(some.facts(), Observations.NONE.unchecked(), some.isPrivate()),
        List.of());
  }

  private Verification check(
      Input input, Observations observations, List<Suppression> suppressions) {
    TransitionPlanner planner = input.planner();
    ClusterState state = input.state();
    EndlessChecks endless = endlessChecks;
    if (endless != null && endless.rules().equals(planner)) {
      throw new IllegalArgumentException(endless.message());
    }
    Instant start = context.clock().instant();
    boolean isIsolated = isIsolated(input);
    Map<String, String> files = input.snapshot().rules();
    try {
      Decision planned = planner.plan(state, start).decision();
      Decision decision =
          isIsolated
              ? planned.withChecks(rules.loader().isolatedChecks(input.snapshot(), start))
              : rules.loader().isolatesChecks(files)
                  ? planned.withChecks(rules.builtInChecks(files, state, start))
                  : planned;
      return DecisionTimeLimit.decideOffline(
          () -> Verification.of(decision, state, start, observations, suppressions));
    } catch (InvalidRulesException | IllegalArgumentException failure) {
      String message =
          "a check fails: %s%nhint: fix the rule, and run `drover policy apply`"
              .formatted(failure.getMessage());
      if (!isIsolated && context.clock().instant().isAfter(start.plus(DecisionTimeLimit.DEFAULT))) {
        endlessChecks = new EndlessChecks(planner, message);
      }
      throw new IllegalArgumentException(message, failure);
    }
  }
}
