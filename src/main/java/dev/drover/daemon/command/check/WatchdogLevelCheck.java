package dev.drover.daemon.command.check;

import dev.drover.controller.transition.WatchdogFencingTimeout;
import dev.drover.daemon.core.NodeContext;
import dev.drover.devices.FencingTopology;
import dev.drover.model.DurationParser;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.Configuration.FencingLevel;
import dev.drover.protocol.OperatorRequest.ConfigurationFile;
import dev.drover.scheduler.conditions.ConditionContext;
import dev.drover.scheduler.conditions.SettingResolver;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Rejects a new fencing level with the watchdog if the cluster could not rely on it. */
public final class WatchdogLevelCheck {

  private final NodeContext context;

  public WatchdogLevelCheck(NodeContext context) {
    this.context = context;
  }

  /**
   * Checks the levels that a file adds. A level without effect only fails to fence, so a backup may
   * have one.
   *
   * @return the warnings about a backup
   * @throws IllegalArgumentException with the cause
   */
  public List<String> check(ConfigurationFile file, Configuration next, Configuration present) {
    List<String> warnings = new ArrayList<>();
    for (FencingLevel level : next.fencingLevels()) {
      boolean isStored =
          present.fencingLevels().contains(level) && present.isWatchdog(FencingLevel.WATCHDOG);
      String problem =
          !isStored && level.devices().stream().anyMatch(next::isWatchdog)
              ? findProblem(level, next)
              : "";
      if (!problem.isEmpty()) {
        String text =
            "%s: found `watchdog` in fencing level %d, but %s"
                .formatted(file.name(), level.index(), problem);
        if (!file.isRestored()) {
          throw new IllegalArgumentException(text);
        }
        warnings.add("warning: " + text);
      }
    }
    return warnings.stream().distinct().toList();
  }

  private String findProblem(FencingLevel level, Configuration next) {
    List<FencingLevel> levels =
        new FencingTopology(next.fencingLevels(), Map.of()).levelsWithSameTarget(level);
    if (level.devices().size() > 1 || levels.indexOf(level) < levels.size() - 1) {
      return "it must be alone in the last level";
    }
    String timeout =
        SettingResolver.resolve(next.options(), ConditionContext.atTime(context.clock().instant()))
            .getOrDefault("fencing-watchdog-timeout", "0");
    return timeout.startsWith("-") || DurationParser.parseMillisOrZero(timeout) > 0
        ? WatchdogFencingTimeout.quorumProblem(context.site().members().size())
        : "`fencing-watchdog-timeout` is 0\nhint: set it to `-1` first";
  }
}
