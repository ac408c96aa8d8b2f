package dev.drover.cli.simulation;

import dev.drover.cli.common.Diagnostics;
import dev.drover.cli.common.SchedulerLoader;
import dev.drover.controller.TransitionPlanner;
import dev.drover.daemon.rules.DecisionTimeLimit;
import dev.drover.daemon.rules.PlannerLoader;
import dev.drover.loading.BackgroundRules;
import dev.drover.loading.DefaultScheduler;
import dev.drover.rules.RuleEngine;
import dev.drover.rules.source.InvalidRulesException;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.StoredRules;
import dev.drover.scheduler.IdlePeriodScheduler;
import dev.drover.scheduler.Scheduler;
import dev.drover.simulator.exploration.ComparedSide;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The rules that decide in an exploration.
 *
 * @param folder the directory that the user has named; otherwise null
 * @param stored the rules if a cluster stores them; otherwise empty
 * @param hiddenPrefix the temporary directory of stored rules, which no message is to name
 * @param restartTimeout that of the running cluster; null for a file
 */
record ExploredRules(
    RuleEngine engine,
    @Nullable Path folder,
    StoredRules stored,
    String hiddenPrefix,
    @Nullable Duration restartTimeout)
    implements ComparedSide.Rules {
  private static final StoredRules NONE_STORED = new StoredRules(Map.of());

  /**
   * Starts loading a directory.
   *
   * @param folder null for the built-in rules
   */
  static Supplier<ExploredRules> loadInBackground(@Nullable Path folder, PrintWriter err) {
    Supplier<Scheduler> scheduler = SchedulerLoader.loadInBackground(folder, err);
    return () -> new ExploredRules(scheduler.get().rules(), folder, NONE_STORED, "", null);
  }

  /** Loads a directory without a warning, for a command that has checked it already. */
  static ExploredRules load(Path folder) {
    return new ExploredRules(RuleEngine.load(folder), folder, NONE_STORED, "", null);
  }

  static ExploredRules builtIn() {
    return new ExploredRules(BackgroundRules.loadBuiltIn(), null, NONE_STORED, "", null);
  }

  /** Loads rules in the names of this release, and tolerates what a cluster would tolerate. */
  static ExploredRules loadStored(StoredRules rules, PrintWriter err) {
    if (rules.isBuiltIn()) {
      return builtIn();
    }
    return PlannerLoader.loadFromTexts(
        rules.entries(),
        temporary -> {
          String prefix = temporary + "/";
          RuleEngine engine =
              RuleEngine.loadAccepted(
                  temporary,
                  problem ->
                      Diagnostics.warning(
                          err, "the stored rules have a problem: " + without(prefix, problem)));
          return new ExploredRules(engine, null, rules.withoutStamp(), prefix, null);
        });
  }

  ExploredRules withRestartTimeout(@Nullable Duration timeout) {
    return new ExploredRules(engine, folder, stored, hiddenPrefix, timeout);
  }

  /** Returns the files that the user has written. */
  RuleFolder ownFiles() {
    return folder == null ? stored.ruleFiles() : RuleFolder.readFiles(folder);
  }

  /** Returns a thread-safe planner. */
  TransitionPlanner planner() {
    return plannerOf(engine);
  }

  @Override
  public TransitionPlanner plannerOf(RuleEngine variant) {
    Scheduler scheduler =
        restartTimeout == null
            ? DefaultScheduler.withRules(variant)
            : DefaultScheduler.withRules(variant, restartTimeout);
    ThreadLocal<IdlePeriodScheduler> schedulers =
        ThreadLocal.withInitial(() -> new IdlePeriodScheduler(scheduler));
    return (state, now) -> {
      IdlePeriodScheduler periods = schedulers.get();
      try {
        return scheduler.hasOwnRules()
            ? DecisionTimeLimit.decideOffline(() -> periods.decideWithAgentCalls(state, now))
            : periods.decideWithAgentCalls(state, now);
      } catch (InvalidRulesException failed) {
        throw hiddenPrefix.isEmpty()
            ? failed
            : new InvalidRulesException(
                failed.problems().stream().map(each -> without(hiddenPrefix, each)).toList());
      }
    };
  }

  @Override
  public String positionOf(RuleDescription rule) {
    boolean isBuiltIn = !engine.ownRules().contains(rule);
    return isBuiltIn
        ? "built-in " + rule.file() + ":" + rule.line()
        : engine.positionOf(rule).replace(hiddenPrefix, "");
  }

  private static RuleProblem without(String prefix, RuleProblem problem) {
    return new RuleProblem(
        problem.file().replace(prefix, ""),
        problem.line(),
        problem.column(),
        problem.rule(),
        problem.found(),
        problem.expected(),
        problem.suggestion());
  }
}
