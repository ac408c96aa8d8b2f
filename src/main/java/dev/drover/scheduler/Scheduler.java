package dev.drover.scheduler;

import dev.drover.model.fact.DeferredDisplacement;
import dev.drover.model.plan.ConfigurationChecks;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.Decision.ExecutableDecision;
import dev.drover.model.status.ClusterState;
import dev.drover.rules.Conclusion;
import dev.drover.rules.RuleEngine;
import dev.drover.rules.RuleSession;
import dev.drover.rules.source.InvalidRulesException;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import dev.drover.rules.source.RuleCatalogue;
import dev.drover.rules.source.StageNames;
import dev.drover.scheduler.DecisionStages.Conclusions;
import dev.drover.scheduler.DecisionTracer.DecisionTrace;
import dev.drover.scheduler.facts.DecisionInput;
import dev.drover.scheduler.facts.MissingDigests;
import dev.drover.scheduler.facts.OptionDefaults;
import dev.drover.scheduler.placement.Prerequisites;
import dev.drover.scheduler.review.DecisionFacts;
import dev.drover.scheduler.review.DecisionReviewer;
import dev.drover.scheduler.review.RuleWarning;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Decides what to do from the cluster state, the rules and the clock.
 *
 * <p>The rules run stage by stage. Between the stages, Java code evaluates operation histories,
 * places resources and orders actions. The result depends on nothing but the arguments. Instances
 * are thread-safe.
 */
public final class Scheduler {
  private final RuleEngine rules;
  private final OptionDefaults defaults;
  private final DecisionExplainer explainer;
  private final @Nullable Consumer<DecisionFacts> observer;

  /**
   * Creates a scheduler for one set of rules.
   *
   * @param defaults the values of options that are not configured
   */
  public Scheduler(RuleEngine rules, OptionDefaults defaults, DecisionExplainer explainer) {
    this(rules, defaults, explainer, null);
  }

  private Scheduler(
      RuleEngine rules,
      OptionDefaults defaults,
      DecisionExplainer explainer,
      @Nullable Consumer<DecisionFacts> observer) {
    this.rules = rules;
    this.defaults = defaults;
    this.explainer = explainer;
    this.observer = observer;
  }

  /** Returns a scheduler that decides alike, and passes the facts of each decision on. */
  public Scheduler observedBy(Consumer<DecisionFacts> newObserver) {
    return new Scheduler(rules, defaults, explainer, newObserver);
  }

  public RuleEngine rules() {
    return rules;
  }

  /** Returns whether an operator has written or changed rules, so that they may never end. */
  public boolean hasOwnRules() {
    return !rules.isPackaged();
  }

  /** Decides what to do. */
  public Decision decide(ClusterState state, Instant now) {
    return decide(state, now, DecisionDetail.SCORES).decision();
  }

  /** Decides what to do, and lists for each conclusion the rule and the facts that led to it. */
  public Decision explain(ClusterState state, Instant now) {
    return decide(state, now, DecisionDetail.DERIVATIONS).decision();
  }

  /** Decides what to do, and builds the agent call for each action. The scores are left out. */
  public ExecutableDecision decideWithAgentCalls(ClusterState state, Instant now) {
    return decideWithAgentCalls(state, now, DecisionDetail.ACTIONS);
  }

  /** Decides what to do, and builds the agent call for each action. */
  public ExecutableDecision decideWithAgentCalls(
      ClusterState state, Instant now, DecisionDetail detail) {
    return decide(state, now, detail).makeExecutable();
  }

  /** Returns the state with the digests that Pacemaker needs: see {@link MissingDigests}. */
  public ClusterState withDigests(ClusterState state, Instant now) {
    return MissingDigests.add(state, now, defaults);
  }

  FinishedDecision decide(ClusterState state, Instant now, DecisionDetail detail) {
    FinishedDecision finished = runStages(state, now, detail, this::notifyObserver);
    Decision decision = finished.decision();
    if (detail == DecisionDetail.DERIVATIONS) {
      decision =
          decision.withDerivations(
              finished.conclusions().stream().map(Conclusion::toDerivation).toList());
    }
    return finished.withDecision(addReports(decision, state, now));
  }

  private void notifyObserver(DecisionStages stages) {
    if (observer != null) {
      observer.accept(stages.readFacts());
    }
  }

  /** Decides, and returns all facts of the decision. */
  public DecisionFacts inspect(ClusterState state, Instant now) {
    return read(state, now, DecisionStages::readFacts);
  }

  /** Decides, and returns the facts that the rules of a stage up to {@code 8-verify} have seen. */
  public DecisionFacts inspect(ClusterState state, Instant now, String stage) {
    if (!stage.equals(StageNames.VERIFY)) {
      return read(
          state,
          now,
          stages -> stages.readFacts().withFacts(stages.session().factsSeenBy(stage), List.of()));
    }
    try (RuleSession checks = rules.checks().openSession()) {
      checks.insertAll(factsForChecks(state, now, List.of()));
      checks.fireStage(StageNames.VERIFY);
      return inspect(state, now).withFacts(checks.facts(Object.class), checks.conclusions());
    }
  }

  private DecisionFacts read(
      ClusterState state, Instant now, Function<DecisionStages, DecisionFacts> reader) {
    List<DecisionFacts> result = new ArrayList<>();
    runStages(state, now, DecisionDetail.ACTIONS, stages -> result.add(reader.apply(stages)));
    return result.get(0);
  }

  private List<String> reviewRules(ClusterState state, Instant now) {
    if (!hasOwnRules()) {
      return List.of();
    }
    try {
      return new DecisionReviewer(rules)
          .review(inspect(state, now)).stream().map(RuleWarning::toString).toList();
    } catch (InvalidRulesException beingUpgraded) {
      // The files of the built-in rules are missing while a package replaces them.
      return List.of();
    }
  }

  /** Adds the checks and the explanation, which run the rules again when they are asked. */
  Decision addReports(Decision decision, ClusterState state, Instant now) {
    return explainer.addTo(
        decision.withChecks(checksOf(state, now)), state, new TracerAtTime(this, now));
  }

  /** Returns the checks of a decision. They make it themselves when they run. */
  public ConfigurationChecks checksOf(ClusterState state, Instant now) {
    return new CheckRunner(
        rules, reported -> factsForChecks(state, now, reported), () -> reviewRules(state, now));
  }

  /** Decides, and returns all facts of that decision with those that only checks know. */
  private List<Object> factsForChecks(ClusterState state, Instant now, List<Object> reported) {
    List<Object> facts = new ArrayList<>(reported);
    FinishedDecision finished =
        runStages(
            state,
            now,
            DecisionDetail.ACTIONS,
            stages -> facts.addAll(stages.session().facts(Object.class)));
    return CheckFacts.addTo(facts, state, finished.input(), now);
  }

  /**
   * Runs all stages. What a resource needs in order to start is known only after placement, so they
   * run a second time if that knowledge leads to other places. They also run again if a resource
   * that waits would displace another one.
   *
   * @param reader gets the stages after the last one has run
   */
  private FinishedDecision runStages(
      ClusterState state, Instant now, DecisionDetail detail, Consumer<DecisionStages> reader) {
    Prerequisites known = Prerequisites.UNKNOWN;
    DeferredDisplacements deferred = DeferredDisplacements.NONE;
    boolean mayDefer = true;
    ClockDependence clockDependence = ClockDependence.NONE;
    while (true) {
      try (RuleSession session = rules.openSession()) {
        DecisionStages stages =
            new DecisionStages(
                new DecisionInput(state, now, defaults),
                state,
                now,
                session,
                detail,
                hasOwnRules());
        try {
          Conclusions conclusions = stages.run(known, deferred);
          clockDependence = clockDependence.plus(stages.findClockDependence());
          Optional<Prerequisites> overlooked =
              known == Prerequisites.UNKNOWN
                  ? stages.findOverlooked(conclusions)
                  : Optional.empty();
          if (overlooked.isPresent()) {
            known = overlooked.get();
          } else if (mayDefer && !session.facts(DeferredDisplacement.class).isEmpty()) {
            deferred = DeferredDisplacements.read(session);
            mayDefer = false;
          } else if (!deferred.arePlacedAlikeIn(session)) {
            deferred = DeferredDisplacements.NONE;
          } else {
            reader.accept(stages);
            return stages.finish(conclusions, clockDependence);
          }
        } catch (RuntimeException error) {
          throw withRuleAtFault(error, session);
        }
      }
    }
  }

  /** If a stage fails because of a conclusion, the error names its rule. */
  private static RuntimeException withRuleAtFault(RuntimeException error, RuleSession session) {
    RuleProblem cause =
        error instanceof InvalidRulesException || error instanceof CancellationException
            ? null
            : InvalidConclusionFinder.find(session);
    return cause == null ? error : new InvalidRulesException(cause);
  }

  /** Decides with the rules of a scheduler, and records what explains the decision. */
  private static final class TracerAtTime implements DecisionTracer {
    private final Scheduler scheduler;
    private final Instant now;

    TracerAtTime(Scheduler scheduler, Instant now) {
      this.scheduler = scheduler;
      this.now = now;
    }

    @Override
    public DecisionTrace trace(ClusterState state) {
      FinishedDecision finished =
          scheduler.runStages(state, now, DecisionDetail.DERIVATIONS, stages -> {});
      return new DecisionTrace(
          state,
          now,
          finished.input().nodes(),
          finished.decision(),
          finished.conclusions(),
          finished.scoreHistory());
    }

    @Override
    public RuleCatalogue rules() {
      return scheduler.rules.catalogue();
    }

    @Override
    public boolean hasOwnRules() {
      return scheduler.hasOwnRules();
    }

    @Override
    public OptionDefaults defaults() {
      return scheduler.defaults;
    }
  }
}
