package dev.drover.simulator.cluster;

import dev.drover.model.DurationParser;
import dev.drover.model.config.Configuration;
import dev.drover.scheduler.conditions.ConditionContext;
import dev.drover.scheduler.conditions.SettingResolver;
import dev.drover.simulator.scenario.ScenarioEvent;
import dev.drover.simulator.scenario.ScenarioEvent.NodeEvent;
import dev.drover.transport.peer.SiteConfiguration;
import java.time.Duration;
import java.time.Instant;

/** Tells how much later than the simulator a real cluster notices a lost node. */
public final class DetectionDelay {
  private DetectionDelay() {}

  /** Returns the cluster option {@code node-timeout}; zero if it is not set. */
  public static Duration of(Configuration configuration, Instant time) {
    String text =
        SettingResolver.resolve(configuration.options(), ConditionContext.atTime(time))
            .getOrDefault(Configuration.NODE_TIMEOUT, "0");
    return Duration.ofMillis(
        Math.min(
            DurationParser.parseMillisOrZero(text), SiteConfiguration.Timeouts.MAX.toMillis()));
  }

  /** Whether an event makes a node silent. */
  public static boolean appliesTo(ScenarioEvent event) {
    return event instanceof NodeEvent.LosesPower
        || event instanceof NodeEvent.DaemonFails
        || event instanceof ScenarioEvent.LinkBreaks
        || event instanceof ScenarioEvent.NetworkSplits;
  }
}
