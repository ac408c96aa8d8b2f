package dev.drover.daemon.command.changes;

import dev.drover.analysis.diagnosis.SingleNodeServices;
import dev.drover.analysis.diagnosis.UnitStarters;
import dev.drover.change.ChangeEffect;
import dev.drover.change.ConfigurationTextReader;
import dev.drover.change.KnownHarms;
import dev.drover.change.ObservationCollector;
import dev.drover.change.OperatingSettings;
import dev.drover.controller.TransitionPlanner;
import dev.drover.daemon.command.LeaderCommandContext;
import dev.drover.daemon.command.PreviewLimit;
import dev.drover.daemon.command.PreviewThreads;
import dev.drover.daemon.command.StoredConfiguration;
import dev.drover.daemon.command.surveys.NodeSurvey;
import dev.drover.daemon.command.surveys.ObservationSurvey;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.rules.ClusterRules;
import dev.drover.daemon.rules.DecisionTimeLimit;
import dev.drover.daemon.rules.IsolatedChecks;
import dev.drover.format.StatePositionFinder;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.fact.Finding;
import dev.drover.model.plan.ClusterAssessment.NodeProblem;
import dev.drover.model.plan.ConfigurationChecks;
import dev.drover.model.plan.Decision;
import dev.drover.model.status.ClusterState;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.OperatorRequest.ConfigurationFile;
import dev.drover.protocol.OperatorRequest.PreviewConfiguration;
import dev.drover.protocol.OperatorRequest.VerifyConfiguration;
import dev.drover.protocol.ResponseData.ChangePreview;
import dev.drover.rules.source.InvalidRulesException;
import dev.drover.rules.source.RuleSourceText;
import dev.drover.state.ClusterStateSnapshot;
import dev.drover.state.ConfigurationOverride;
import dev.drover.verification.Observations;
import dev.drover.verification.Suppression;
import dev.drover.verification.Verification;
import dev.drover.verification.VerificationReport;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Runs the checks for {@code cluster verify} and for changes of the configuration. They run on
 * threads of their own, because operators can write checks that are slow or never end.
 */
public final class VerificationHandler {
  /** Stands for the file in positions. */
  private static final String SHOWN_CONFIGURATION = "config show";

  /** How long a preview waits for checks that cannot reject the change. */
  private static final Duration PREVIEW_TIMEOUT = Duration.ofSeconds(5);

  /** The same for checks that can, and for those whose own process has to load the rules first. */
  private static final Duration LONG_PREVIEW_TIMEOUT = Duration.ofSeconds(30);

  /** The same for {@code cluster verify}, which is longer than the trial of own checks may take. */
  private static final Duration VERIFY_TIMEOUT = Duration.ofSeconds(60);

  private static final int MAX_NEW_FINDINGS = 20;

  /**
   * What a change adds.
   *
   * @param dangers the findings that are dangers, and not only new words for an earlier one
   */
  private record Added(List<Finding> findings, List<Finding> dangers) {}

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

  /**
   * One run of the checks.
   *
   * @param decision null if none was made for this input yet
   * @param isolated the checks in a separate process, if the input needs one
   */
  private record CheckRun(
      Input input,
      Observations observations,
      @Nullable Decision decision,
      ConfigurationChecks isolated) {

    static CheckRun of(
        Input input,
        Observations observations,
        @Nullable Decision decision,
        IsolatedChecks process) {
      return new CheckRun(
          input, observations, decision, process.add(input.snapshot(), observations.facts()));
    }
  }

  /** What the nodes have answered, as facts about the state before or after a change. */
  private interface Answers {
    Observations about(ClusterState state);
  }

  private final NodeContext context;
  private final CommandForecasts forecasts;
  private final StoredConfiguration stored;
  private final ClusterRules rules;
  private final NodeSurvey survey;
  private final PreviewThreads threads;

  /** Waits for separate processes, so that other previews do not queue behind them. */
  private final PreviewThreads isolatedThread;

  private volatile @Nullable EndlessChecks endlessChecks;

  /** The file that a preview has accepted last, because it is applied right afterwards. */
  private @Nullable ConfigurationFile acceptedFile;

  public VerificationHandler(
      NodeContext context,
      StoredConfiguration stored,
      ClusterRules rules,
      NodeSurvey survey,
      CommandForecasts forecasts) {
    this.context = context;
    this.forecasts = forecasts;
    this.stored = stored;
    this.rules = rules;
    this.survey = survey;
    this.threads = PreviewThreads.withSpare("checks", context);
    this.isolatedThread = PreviewThreads.single("own-checks", context);
  }

  public void verify(VerifyConfiguration command, LeaderCommandContext request) {
    List<Suppression> suppressions =
        command.suppressions().stream().map(Suppression::parse).toList();
    ClusterState state = request.state();
    Input input = currentInput(state, true);
    observe(
        Configuration.EMPTY,
        state,
        agent -> true,
        request,
        answers ->
            threadsFor(input)
                .answer(
                    new PreviewLimit(VERIFY_TIMEOUT, context, request),
                    () -> report(command, input, checkFully(input, answers, suppressions)),
                    lateChecks(VERIFY_TIMEOUT),
                    request.respond()));
  }

  /**
   * Asks the nodes about some agents, and about the services that an earlier configuration lacks.
   */
  private void observe(
      Configuration before,
      ClusterState state,
      Predicate<String> isWanted,
      LeaderCommandContext request,
      Consumer<Answers> onAnswered) {
    Configuration after = state.configuration();
    Set<String> services = new UnitStarters(after).servicesToAskAbout();
    Set<String> known = new UnitStarters(before).servicesToAskAbout();
    // A unit that is no longer cloned must be checked like a new one.
    Set<String> newlySingle = SingleNodeServices.find(after).keySet();
    newlySingle.removeAll(SingleNodeServices.find(before).keySet());
    services.removeIf(service -> known.contains(service) && !newlySingle.contains(service));
    ObservationSurvey questions = new ObservationSurvey(survey.answeringNodes(after));
    questions.askAboutAgents(after, isWanted);
    questions.askAboutNodeFiles(after, isWanted);
    questions.askAboutBoot(services);
    questions.askAboutReach(context.site());
    survey.ask(
        questions.questions(),
        request.requestedBy(),
        questions.timeout(),
        answers ->
            onAnswered.accept(
                each -> questions.evaluate(answers, each.configuration(), context.site())));
  }

  private boolean isIsolated(Input input) {
    return input.runsOwnChecks() && rules.loader().isolatesChecks(input.snapshot().rules());
  }

  private PreviewThreads threadsFor(Input input) {
    return isIsolated(input) ? isolatedThread : threads;
  }

  private static CommandResponse lateChecks(Duration timeout) {
    return CommandResponse.of(
        CommandResponse.TIMED_OUT, "the checks take longer than " + timeout.toSeconds() + " s");
  }

  private Input currentInput(ClusterState state, boolean runsOwnChecks) {
    ClusterStateSnapshot current = stored.snapshot();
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
            stored.snapshot().nodes(),
            null,
            state.configuration().fileDefaults(),
            null),
        runsOwnChecks);
  }

  private static CommandResponse report(
      VerifyConfiguration command, Input input, Verification found) {
    String name = input.snapshot().configurationName();
    String text = input.snapshot().configurationText();
    List<String> mistakes = new ArrayList<>();
    StatePositionFinder positions = StatePositionFinder.NONE;
    if (!text.isBlank()) {
      ConfigurationTextReader.read(name, text, mistake -> mistakes.add(mistake.toString()));
      boolean isCib = ConfigurationTextReader.isCibName(name);
      positions = ConfigurationTextReader.positions(SHOWN_CONFIGURATION, text, isCib);
    }
    VerificationReport report = new VerificationReport(found, mistakes, positions);
    return new ChangePreview(false, List.of(), report.warnings())
        .toResponse(command.isJson() ? report.toJson() : report.toText());
  }

  /** Continues with a change unless a built-in check blocks it. */
  void guard(
      ConfigurationFile file,
      ClusterState after,
      LeaderCommandContext request,
      Runnable onAccepted) {
    Configuration before = request.state().configuration();
    Set<String> agents = ObservationCollector.changedAgents(before, after.configuration());
    if (file.isForced() || file.equals(acceptedFile) || agents.isEmpty()) {
      onAccepted.run();
    } else {
      observeChange(file, after, agents, request, answers -> onAccepted.run());
    }
  }

  /**
   * Asks the nodes, and rejects a change with new mistakes. The built-in checks judge those,
   * whatever rules the cluster has, and however long its own checks take.
   */
  private void observeChange(
      ConfigurationFile file,
      ClusterState after,
      Set<String> agents,
      LeaderCommandContext request,
      Consumer<Answers> onAccepted) {
    ClusterState before = request.state();
    Consumer<Answers> judge =
        answers -> {
          Optional<Observations> mistakes =
              answers.about(after).mistakesSince(answers.about(before));
          if (file.isForced() || mistakes.isEmpty()) {
            onAccepted.accept(answers);
            return;
          }
          threads.answer(
              new PreviewLimit(LONG_PREVIEW_TIMEOUT, context, request),
              () -> judgeMistakes(file, after, mistakes.get()),
              KnownHarms.rejectUnchecked(lateChecks(LONG_PREVIEW_TIMEOUT).text()),
              verdict -> {
                if (verdict.succeeded()) {
                  onAccepted.accept(answers);
                } else {
                  request.respond().accept(verdict);
                }
              });
        };
    observe(before.configuration(), after, agents::contains, request, judge);
  }

  private CommandResponse judgeMistakes(
      ConfigurationFile file, ClusterState state, Observations mistakes) {
    Instant now = context.clock().instant();
    Decision decision = rules.builtInPlanner().plan(state, now).decision();
    List<Finding> findings = Verification.of(decision, state, now, mistakes, List.of()).findings();
    return VerificationReport.rejection(
            findings, ConfigurationTextReader.positions(file.name(), file.text()))
        .map(CommandResponse::invalid)
        .orElse(CommandResponse.ok(""));
  }

  /**
   * Responds with the actions and findings that a change would add, or rejects it as its {@link
   * DangerGuard} says. If a check fails, it says so instead.
   *
   * @param configuration the content of the command's file
   * @param warnings further ones to show
   */
  public void preview(
      PreviewConfiguration command,
      Configuration configuration,
      List<String> warnings,
      LeaderCommandContext request) {
    List<ConfigurationOverride> overrides = stored.overridesWith(command.overrideChanges());
    Configuration effective = stored.effective(configuration, command.overrideChanges());
    ClusterState after = new ClusterState(effective, request.state().status());
    ConfigurationFile file = command.file();
    DangerGuard guard = new DangerGuard(command, request.state().configuration(), effective);
    // An operator's stop does not wait for the checks of a policy.
    boolean runsOwnChecks =
        command.runsOwnChecks()
            || (!guard.isUnconditional()
                && hasBlockingChecks()
                && !OperatingSettings.isOnlyDifference(request.state().configuration(), effective));
    Input current = currentInput(request.state(), runsOwnChecks);
    Input changed = input(after, file.name(), file.text(), overrides, runsOwnChecks);
    forecasts.predict(
        after,
        command.scope(),
        OverrideAdvice.forPreview(command.overrideChanges()),
        request,
        effect -> addFindings(guard, current, changed, effect.withWarnings(warnings), request));
  }

  /** The checks of a policy take seconds, which a small change spends only if they can block it. */
  private boolean hasBlockingChecks() {
    String severity = Finding.Severity.BLOCKS_CHANGE.name();
    return rules.filesForReports().values().stream()
        .flatMap(text -> RuleSourceText.tokens(text).stream())
        .anyMatch(Set.of(severity, '"' + severity + '"')::contains);
  }

  private void addFindings(
      DangerGuard guard,
      Input current,
      Input changed,
      ChangeEffect effect,
      LeaderCommandContext request) {
    ConfigurationFile file = guard.command().file();
    Configuration before = current.state().configuration();
    ClusterState after = changed.state();
    if (before.equals(after.configuration())) {
      request.respond(effect.toResponse(List.of()));
      return;
    }
    observeChange(
        guard.isUnconditional()
            ? new ConfigurationFile(
                file.name(), file.text(), true, file.isRestored(), file.isWhole())
            : file,
        after,
        affectedAgents(before, after.configuration()),
        request,
        answers -> {
          acceptedFile = file;
          Supplier<CommandResponse> checks =
              () -> {
                Decision decision =
                    changed.planner().plan(after, context.clock().instant()).decision();
                return describe(
                    findAdded(current, changed, decision, answers), decision, guard, effect);
              };
          runWithTimeout(
              changed,
              guard,
              checks,
              request,
              result -> request.respond(toPreview(result, guard, effect)));
        });
  }

  private void runWithTimeout(
      Input input,
      DangerGuard guard,
      Supplier<CommandResponse> checks,
      LeaderCommandContext request,
      Consumer<CommandResponse> onFinished) {
    Duration timeout =
        guard.applies() || isIsolated(input) ? LONG_PREVIEW_TIMEOUT : PREVIEW_TIMEOUT;
    CommandResponse late = lateChecks(timeout);
    Instant limitOfRules = context.monotonicClock().instant().plus(DecisionTimeLimit.DEFAULT);
    Consumer<CommandResponse> finish =
        response -> {
          // Checks also end with an error when the time limit of the rules aborts them.
          boolean isAborted =
              response.exitCode() == CommandResponse.INVALID
                  && (areEndless(input.planner())
                      || context.monotonicClock().instant().isAfter(limitOfRules));
          onFinished.accept(isAborted ? late.withText(response.text()) : response);
        };
    threadsFor(input).answer(new PreviewLimit(timeout, context, request), checks, late, finish);
  }

  private boolean areEndless(TransitionPlanner planner) {
    EndlessChecks endless = endlessChecks;
    return endless != null && endless.rules().equals(planner);
  }

  private Added findAdded(Input current, Input changed, Decision afterChange, Answers answers) {
    IsolatedChecks process = rules.loader().isolatedChecks(context.clock().instant());
    CheckRun after = CheckRun.of(changed, observePartly(changed, answers), afterChange, process);
    CheckRun before = CheckRun.of(current, observePartly(current, answers), null, process);
    Verification found = check(after, List.of());
    if (found.findings().isEmpty()) {
      return new Added(List.of(), List.of());
    }
    Verification earlier = check(before, List.of());
    return new Added(found.findingsSince(earlier), found.dangersSince(earlier));
  }

  /** Leaves out the warnings of the decision, which a preview shows anyway. */
  private static CommandResponse describe(
      Added added, Decision decision, DangerGuard guard, ChangeEffect effect) {
    if (added.findings().isEmpty() && added.dangers().isEmpty()) {
      return effect.toResponse(List.of());
    }
    ConfigurationFile file = guard.command().file();
    StatePositionFinder positions = ConfigurationTextReader.positions(file.name(), file.text());
    List<String> shown =
        decision.assessment().nodeProblems().stream().map(NodeProblem::text).toList();
    List<Finding> findings =
        added.findings().stream().filter(each -> !shown.contains(each.text())).toList();
    List<String> texts = VerificationReport.describe(findings, positions, MAX_NEW_FINDINGS);
    return VerificationReport.rejection(guard.isUnconditional() ? List.of() : findings, positions)
        .map(CommandResponse::rejected)
        .or(() ->
            VerificationReport.describeDangers(guard.select(added.dangers()), positions)
                .map(dangers -> KnownHarms.rejectDangers(dangers, effect)))
        .orElse(effect.toResponse(texts.stream().flatMap(String::lines).toList()));
  }

  /** A finding or a lack of time can reject a change, but a check that fails cannot. */
  private static CommandResponse toPreview(
      CommandResponse result, DangerGuard guard, ChangeEffect effect) {
    if (result.succeeded() || KnownHarms.isDanger(result)) {
      return result;
    }
    if (result.exitCode() == CommandResponse.REJECTED) {
      return CommandResponse.invalid(result.text());
    }
    if (guard.applies() && result.exitCode() != CommandResponse.INVALID) {
      return KnownHarms.rejectUnchecked(result.text());
    }
    String warning =
        "warning: the change was not checked for dangers: %s\nhint: run `drover cluster verify` afterwards"
            .formatted(result.text());
    return effect.toResponse(warning.lines().toList());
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

  private static Observations observePartly(Input input, Answers answers) {
    Observations some = answers.about(input.state());
    return new Observations(some.facts(), Observations.NONE.unchecked(), some.isPrivate());
  }

  private Verification checkFully(Input input, Answers answers, List<Suppression> suppressions) {
    IsolatedChecks process = rules.loader().isolatedChecks(context.clock().instant());
    return check(CheckRun.of(input, answers.about(input.state()), null, process), suppressions);
  }

  private Verification check(CheckRun run, List<Suppression> suppressions) {
    Input input = run.input();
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
      Decision planned =
          run.decision() == null ? planner.plan(state, start).decision() : run.decision();
      Decision decision;
      if (isIsolated) {
        decision = planned.withChecks(planned.checks().runningInstead(run.isolated()));
      } else if (rules.loader().isolatesChecks(files)) {
        decision =
            planned.withChecks(
                planned.checks().runningInstead(rules.builtInChecks(files, state, start)));
      } else {
        decision = planned;
      }
      return DecisionTimeLimit.decideOffline(
          () -> Verification.of(decision, state, start, run.observations(), suppressions));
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
