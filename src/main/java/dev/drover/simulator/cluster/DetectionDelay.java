package dev.drover.simulator.cluster;

import dev.drover.model.DurationFormat;
import dev.drover.model.DurationParser;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ConfigurationSettings;
import dev.drover.model.config.SettingSet;
import dev.drover.scheduler.conditions.ConditionContext;
import dev.drover.scheduler.conditions.SettingResolver;
import dev.drover.simulator.scenario.ScenarioEvent;
import dev.drover.simulator.scenario.ScenarioEvent.NodeEvent;
import dev.drover.transport.peer.SiteConfiguration;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.stream.Stream;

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

  /** Returns a configuration that states the node timeout of the site files, unless it has one. */
  public static Configuration state(Configuration configuration, Duration ofSite, Instant time) {
    if (ofSite.isZero() || !of(configuration, time).isZero()) {
      return configuration;
    }
    SettingSet timeout =
        SettingSet.unconditional(
            "site", Map.of(Configuration.NODE_TIMEOUT, DurationFormat.format(ofSite)));
    return ConfigurationSettings.replaceSets(
        configuration,
        (section, owner, sets) ->
            section == ConfigurationSettings.Section.CLUSTER_OPTIONS
                ? Stream.concat(
                        SettingSet.without(sets, Configuration.NODE_TIMEOUT::equals).stream(),
                        Stream.of(timeout))
                    .toList()
                : sets);
  }

  /** Whether an event makes a node silent. */
  public static boolean appliesTo(ScenarioEvent event) {
    return event instanceof NodeEvent.LosesPower
        || event instanceof NodeEvent.DaemonFails
        || event instanceof ScenarioEvent.LinkBreaks
        || event instanceof ScenarioEvent.NetworkSplits;
  }
}
