package dev.drover.loading;

import dev.drover.controller.TransitionPlanner;
import dev.drover.daemon.rules.DecisionTimeLimit;
import dev.drover.model.plan.Decision.Derivation;
import dev.drover.model.plan.Decision.ExecutableDecision;
import dev.drover.model.status.ClusterState;
import dev.drover.scheduler.DecisionDetail;
import dev.drover.scheduler.IdlePeriodScheduler;
import dev.drover.scheduler.Scheduler;
import dev.drover.simulator.preview.DecisionFunction;
import dev.drover.simulator.scenario.Expectation;
import dev.drover.simulator.scenario.Scenario;
import java.time.Instant;
import java.util.AbstractList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Creates the planners of simulations, which compute no more than is needed. */
public final class ScenarioDecisions {
  private ScenarioDecisions() {}

  /** Creates the planner of a scenario. */
  public static TransitionPlanner forScenario(
      Scheduler scheduler, boolean withDerivations, Scenario scenario) {
    boolean expectsReasons =
        scenario
            .allExpectations()
            .anyMatch(each ->
                each instanceof Expectation.ReasonGiven
                    || each instanceof Expectation.RulesMention);
    return expectsReasons ? explainingOnDemand(scheduler) : create(scheduler, withDerivations);
  }

  /**
   * Creates a planner.
   *
   * @param withDerivations whether decisions contain the rules and facts behind them
   */
  public static TransitionPlanner create(Scheduler scheduler, boolean withDerivations) {
    DecisionDetail detail = withDerivations ? DecisionDetail.DERIVATIONS : DecisionDetail.SCORES;
    IdlePeriodScheduler periods = new IdlePeriodScheduler(scheduler, detail);
    return new Planner(
        limitAndCache(scheduler, periods::decideWithAgentCalls), periods::keepsDecisionUntil);
  }

  private record Planner(
      BiFunction<ClusterState, Instant, ExecutableDecision> decisions,
      BiFunction<ClusterState, Instant, Instant> periodEnds)
      implements TransitionPlanner {
    @Override
    public ExecutableDecision plan(ClusterState state, Instant now) {
      return decisions.apply(state, now);
    }

    @Override
    public Instant keepsPlanUntil(ClusterState state, Instant now) {
      return periodEnds.apply(state, now);
    }
  }

  /** Creates the decision function of a single transition, which calls no agents. */
  public static DecisionFunction forPreview(Scheduler scheduler, boolean withDerivations) {
    return limitAndCache(scheduler, withDerivations ? scheduler::explain : scheduler::decide)
        ::apply;
  }

  /**
   * Creates a planner that computes derivations only when they are read. Few decisions of a
   * scenario need them.
   */
  private static TransitionPlanner explainingOnDemand(Scheduler scheduler) {
    TransitionPlanner plain = create(scheduler, false);
    TransitionPlanner explaining = create(scheduler, true);
    BiFunction<ClusterState, Instant, ExecutableDecision> decisions =
        (state, now) -> {
          ExecutableDecision executable = plain.plan(state, now);
          return executable.withDecision(
              executable
                  .decision()
                  .withDerivations(
                      new LazyDerivations(
                          () -> explaining.plan(state, now).decision().derivations())));
        };
    return new Planner(decisions, plain::keepsPlanUntil);
  }

  /**
   * Limits the time of an operator's own rules, and does not decide twice in a row about the same
   * state.
   */
  private static <T> BiFunction<ClusterState, Instant, T> limitAndCache(
      Scheduler scheduler, BiFunction<ClusterState, Instant, T> decide) {
    return new BiFunction<>() {
      private @Nullable ClusterState state;
      private @Nullable Instant moment;
      private @Nullable T decision;

      @Override
      public T apply(ClusterState requestedState, Instant now) {
        T result = decision;
        if (result == null || !now.equals(moment) || !requestedState.equals(state)) {
          result =
              scheduler.hasOwnRules()
                  ? DecisionTimeLimit.decideOffline(() -> decide.apply(requestedState, now))
                  : decide.apply(requestedState, now);
          state = requestedState;
          moment = now;
          decision = result;
        }
        return result;
      }
    };
  }

  /** Computes derivations when they are first read. */
  private static final class LazyDerivations extends AbstractList<Derivation> {
    private final Supplier<List<Derivation>> source;
    private @Nullable List<Derivation> derivations;

    LazyDerivations(Supplier<List<Derivation>> source) {
      this.source = source;
    }

    private List<Derivation> derivations() {
      List<Derivation> result = derivations == null ? source.get() : derivations;
      derivations = result;
      return result;
    }

    @Override
    public Derivation get(int index) {
      return derivations().get(index);
    }

    @Override
    public int size() {
      return derivations().size();
    }
  }
}
