package dev.drover.simulator.cluster;

import dev.drover.model.DurationFormat;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ConfigurationSettings;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.model.config.StatedWitnesses;
import dev.drover.scheduler.facts.NodeTimeouts;
import dev.drover.simulator.scenario.ScenarioEvent;
import dev.drover.simulator.scenario.ScenarioEvent.NodeEvent;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Tells how much later than the simulator a real cluster notices a lost node. */
public final class DetectionDelay {
  private DetectionDelay() {}

  /**
   * Returns the wait for the nodes that an event makes silent; zero for the usual second. A virtual
   * machine without power is not awaited, because its hypervisor reports that.
   */
  public static Duration of(ScenarioEvent event, Configuration configuration, Instant time) {
    NodeTimeouts timeouts = new NodeTimeouts(configuration, time);
    if (event instanceof NodeEvent.LosesPower loss
        && !timeouts.hypervisorsOf(loss.node()).isEmpty()) {
      return Duration.ZERO;
    }
    List<String> members = members(configuration);
    List<String> silent = silencedBy(event);
    boolean isPair =
        members.size() == 2 && StatedWitnesses.of(configuration).orElse(List.of()).isEmpty();
    boolean concernsPair = isPair && silent.stream().anyMatch(members::contains);
    return timeouts.longestOf(concernsPair ? members : silent, Duration.ZERO, time);
  }

  private static List<String> silencedBy(ScenarioEvent event) {
    if (event instanceof NodeEvent ofNode) {
      return List.of(ofNode.node());
    }
    if (event instanceof ScenarioEvent.LinkBreaks link) {
      return List.of(link.one(), link.other());
    }
    if (event instanceof ScenarioEvent.NetworkSplits split) {
      return split.withoutReach().isEmpty() ? outsideLargestPartition(split) : split.withoutReach();
    }
    return List.of();
  }

  private static List<String> outsideLargestPartition(ScenarioEvent.NetworkSplits split) {
    return split.partitions().stream()
        .sorted(Comparator.comparingInt(partition -> -partition.size()))
        .skip(1)
        .flatMap(List::stream)
        .toList();
  }

  private static List<String> members(Configuration configuration) {
    return configuration.memberNodes().stream().map(NodeConfig::name).toList();
  }

  /** Says when a lost node is noticed, such as "at once". */
  public static String describe(Configuration configuration, Instant time) {
    NodeTimeouts timeouts = new NodeTimeouts(configuration, time);
    List<String> members = members(configuration);
    Duration longest = timeouts.longestOf(members, Duration.ZERO, time);
    if (longest.isZero()) {
      return "at once";
    }
    return members.stream().allMatch(node -> timeouts.hypervisorsOf(node).isEmpty())
        ? "after " + DurationFormat.format(longest)
        : "after up to %s, or at once if its hypervisor reports it off"
            .formatted(DurationFormat.format(longest));
  }

  /**
   * Returns a configuration that states the node timeout of the site files, unless it has one. That
   * applies to all nodes, so it is at least the timeout of a virtual machine among them.
   */
  public static Configuration state(Configuration configuration, Duration ofSite, Instant time) {
    NodeTimeouts timeouts = new NodeTimeouts(configuration, time);
    if (ofSite.isZero() || !timeouts.stated(time).isZero()) {
      return configuration;
    }
    List<String> nodes = configuration.nodes().stream().map(NodeConfig::name).toList();
    String longest = DurationFormat.format(timeouts.longestOf(nodes, ofSite, time));
    SettingSet timeout =
        SettingSet.unconditional("site", Map.of(Configuration.NODE_TIMEOUT, longest));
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
