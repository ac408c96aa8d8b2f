package dev.drover.cli.common;

import dev.drover.controller.TransitionPlanner;
import dev.drover.daemon.rules.LoadedRules;
import dev.drover.daemon.rules.PlannerLoader.RuleLoader;
import dev.drover.daemon.rules.RulesOrigin;
import dev.drover.loading.BackgroundRules;
import dev.drover.loading.DefaultScheduler;
import dev.drover.rules.RuleCoverage;
import dev.drover.rules.RuleEngine;
import dev.drover.rules.compiler.CompiledRules;
import dev.drover.rules.source.BuiltInRules;
import dev.drover.scheduler.Scheduler;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Loads rules, in the background if requested, and creates schedulers with them. */
public final class SchedulerLoader {
  /** Loads rules for a daemon, and creates transition planners with them. */
  public static final class TransitionPlannerLoader implements RuleLoader {

    /** How long the daemon of another node may take to restart. */
    private final Duration restartTimeout;

    public TransitionPlannerLoader(Duration restartTimeout) {
      this.restartTimeout = restartTimeout;
    }

    @Override
    public TransitionPlanner load(Path folder) {
      return DefaultScheduler.withRules(RuleEngine.load(folder), restartTimeout)
          ::decideWithAgentCalls;
    }

    @Override
    public TransitionPlanner loadAccepted(Path folder, Consumer<String> warnings) {
      return SchedulerLoader.createWithAcceptedRules(folder, restartTimeout, warnings)
          ::decideWithAgentCalls;
    }

    @Override
    public LoadedRules loadShared(
        Path folder, RulesOrigin origin, List<CompiledRules> received, Consumer<String> warnings) {
      RuleEngine engine =
          origin == RulesOrigin.NEW
              ? RuleEngine.loadReusing(folder, received)
              : RuleEngine.loadAcceptedReusing(
                  folder, received, problem -> warnings.accept(problem.toString()));
      return new LoadedRules(
          DefaultScheduler.withRules(engine, restartTimeout)::decideWithAgentCalls,
          engine.compilations());
    }

    @Override
    public List<String> trialCommand() {
      return RulesTrialProcess.command();
    }
  }

  private SchedulerLoader() {}

  /** Creates the scheduler of a running cluster that has no rules of its own. */
  public static Scheduler createWithBuiltInRules(Duration restartTimeout) {
    return DefaultScheduler.withRules(BackgroundRules.loadBuiltIn(), restartTimeout);
  }

  /** Creates a scheduler with the rules in a directory. */
  public static Scheduler create(Path rules) {
    return DefaultScheduler.withRules(RuleEngine.load(rules));
  }

  /** Creates a scheduler with the rules in a directory, which records what they do. */
  public static Scheduler createWithCoverage(Path rules, RuleCoverage coverage) {
    RuleEngine engine = RuleEngine.loadWithCoverage(rules, coverage);
    return DefaultScheduler.withRules(engine);
  }

  /**
   * Creates a scheduler with rules that the cluster accepted before. An earlier version of Drover
   * may have accepted rules that are invalid today.
   *
   * @param restartTimeout how long the daemon of another node may take to restart
   * @param warnings receives a line for each problem that makes the rules invalid today
   */
  static Scheduler createWithAcceptedRules(
      Path rules, Duration restartTimeout, Consumer<String> warnings) {
    RuleEngine engine =
        RuleEngine.loadAccepted(rules, problem -> warnings.accept(problem.toString()));
    return DefaultScheduler.withRules(engine, restartTimeout);
  }

  /**
   * Starts loading the default rules before the command line is parsed, if the command is a
   * simulation that uses them. Loading rules takes most of the time of a short simulation.
   */
  public static void preloadIfSimulating(String... args) {
    boolean simulates = args.length > 0 && Set.of("simulate", "test").contains(args[0]);
    boolean usesOtherRules =
        Stream.of(args)
            .anyMatch(arg ->
                arg.startsWith("--rules")
                    || Set.of("--coverage", "--watch", "--steps").contains(arg));
    if (simulates && !usesOtherRules) {
      BackgroundRules.preloadBuiltIn();
    }
  }

  /**
   * Starts loading rules in the background.
   *
   * @param folder the directory of the rules; null for the default rules
   * @param err receives a warning if the directory seems to lack its manifest
   * @return a supplier that waits for the scheduler, and throws if the rules are invalid
   */
  public static Supplier<Scheduler> loadInBackground(@Nullable Path folder, PrintWriter err) {
    FutureTask<RuleEngine> loading =
        folder == null ? startLoadingBuiltInRules() : startLoading(folder);
    return () -> {
      RuleEngine engine = BackgroundRules.waitFor(loading);
      if (folder != null) {
        RuleWarnings.printIfManifestIsMissing(folder, err);
      }
      return DefaultScheduler.withRules(engine);
    };
  }

  private static FutureTask<RuleEngine> startLoadingBuiltInRules() {
    return BackgroundRules.findPreloaded().orElseGet(() -> startLoading(BuiltInRules.path()));
  }

  private static FutureTask<RuleEngine> startLoading(Path rules) {
    return BackgroundRules.start(RuleReview.loaderOf(rules));
  }
}
