package dev.drover.daemon.simulation;

import dev.drover.cli.common.SchedulerLoader;
import dev.drover.daemon.simulation.Setup.Feature;
import dev.drover.format.DurableFiles;
import dev.drover.rules.source.RuleCatalogue;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.SafetyRules;
import dev.drover.scheduler.Scheduler;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * Creates schedulers that lack safety rules, so that only the safety gate protects the services.
 */
final class UnsafePolicy {
  /** Without the rules in this file no node is usable, so nothing would run at all. */
  private static final String USABLE_NODES = "usable-nodes.drl";

  private static final Map<List<String>, Scheduler> SCHEDULERS = new ConcurrentHashMap<>();

  private UnsafePolicy() {}

  /** Returns the stages whose safety rules a setup disables. */
  static List<String> disabledStages(Setup setup) {
    List<String> stages = new ArrayList<>();
    if (setup.has(Feature.NO_FENCING_RULES)) {
      stages.add("2-fence");
    }
    if (setup.has(Feature.NO_ORDERING_RULES)) {
      stages.add("6-order");
    }
    return stages;
  }

  static Scheduler scheduler(Path builtInRules, List<String> stages) {
    return SCHEDULERS.computeIfAbsent(stages, first -> load(builtInRules, stages));
  }

  private static Scheduler load(Path builtInRules, List<String> stages) {
    String manifest =
        RuleCatalogue.of(RuleFolder.read(builtInRules)).rules().stream()
            .filter(rule -> SafetyRules.isMarked(rule) && stages.contains(rule.stage()))
            .filter(rule -> !rule.file().endsWith(USABLE_NODES))
            .map(rule -> "  - \"" + rule.name() + "\"\n")
            .collect(Collectors.joining("", "disable:\n", ""));
    try {
      Path policy = Files.createTempDirectory("unsafe-policy");
      try {
        Files.writeString(policy.resolve("policy.yaml"), manifest);
        return SchedulerLoader.create(policy);
      } finally {
        DurableFiles.delete(policy);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
