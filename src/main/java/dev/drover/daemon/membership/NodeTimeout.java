package dev.drover.daemon.membership;

import dev.drover.devices.FencingDevice;
import dev.drover.model.DurationFormat;
import dev.drover.model.config.Configuration;
import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.problem.ProblemId;
import dev.drover.model.problem.RemedyKind;
import dev.drover.protocol.Capability;
import dev.drover.scheduler.facts.NodeTimeouts;
import dev.drover.transport.peer.SiteConfiguration;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Knows how long a node may be silent before it is lost, and when one almost was. On the event loop
 * only.
 */
public final class NodeTimeout {
  private static final int NEAR_MISSES_FOR_ADVICE = 3;
  private static final Duration MEMORY = Duration.ofHours(24);

  private record NearMiss(String node, Duration silence, Instant time) {}

  private final Supplier<SiteConfiguration> site;
  private final Supplier<Configuration> configuration;
  private final Supplier<List<String>> pair;
  private final Predicate<String> knowsVirtualMachines;
  private final InstantSource clock;
  private final Deque<NearMiss> nearMisses = new ArrayDeque<>();
  private @Nullable NodeTimeouts configured;

  /**
   * Creates an instance that remembers no pause.
   *
   * @param pair returns the members of a pair; nothing in a larger cluster
   * @param knowsVirtualMachines whether a member has reported {@link
   *     Capability#VIRTUAL_NODE_TIMEOUT}
   */
  public NodeTimeout(
      Supplier<SiteConfiguration> site,
      Supplier<Configuration> configuration,
      Supplier<List<String>> pair,
      Predicate<String> knowsVirtualMachines,
      InstantSource clock) {
    this.site = site;
    this.configuration = configuration;
    this.pair = pair;
    this.knowsVirtualMachines = knowsVirtualMachines;
    this.clock = clock;
  }

  /**
   * Returns the longest timeout of any member. It applies to both members of a pair, because their
   * turns to fence assume that they notice a split together.
   */
  public Duration get() {
    List<String> both = pair.get();
    if (both.isEmpty()) {
      return longestOf(site.get().memberNames());
    }
    return longestOf(both.stream().allMatch(knowsVirtualMachines) ? both : List.of());
  }

  /** Returns the timeout of a node, which is at least that of heartbeats. */
  public Duration of(String node) {
    return pair.get().contains(node) ? get() : longestOf(List.of(node));
  }

  private Duration longestOf(List<String> nodes) {
    return Collections.max(
        List.of(
            configured().longestOf(nodes, site.get().timeouts().machine(), clock.instant()),
            site.get().heartbeat().timeout()));
  }

  /** Returns the hypervisors that may fence a node. */
  List<FencingDevice> hypervisorsOf(String node) {
    return configured().hypervisorsOf(node);
  }

  private NodeTimeouts configured() {
    Configuration current = configuration.get();
    if (configured == null || !configured.configuration().equals(current)) {
      configured = new NodeTimeouts(current, clock.instant());
    }
    return configured;
  }

  /** Handles the return of a node whose machine has not answered. */
  void returned(String node, Duration silence) {
    if (isNearMiss(node, silence)) {
      nearMisses.add(new NearMiss(node, silence, clock.instant()));
      if (nearMisses.size() > NEAR_MISSES_FOR_ADVICE) {
        nearMisses.remove();
      }
    }
  }

  private boolean isNearMiss(String node, Duration silence) {
    return silence.multipliedBy(2).compareTo(of(node)) > 0;
  }

  /** Advises a longer timeout after several near misses, until it has been raised. */
  public Optional<ClusterProblem> advice() {
    Instant oldest = clock.instant().minus(MEMORY);
    nearMisses.removeIf(miss -> miss.time.isBefore(oldest) || !isNearMiss(miss.node, miss.silence));
    if (nearMisses.size() < NEAR_MISSES_FOR_ADVICE) {
      return Optional.empty();
    }
    NearMiss longest = Collections.max(nearMisses, Comparator.comparing(NearMiss::silence));
    // The option would also replace the longer timeout of a virtual machine.
    Duration ofAnyNode =
        longestOf(
            Stream.concat(site.get().memberNames().stream(), site.get().workerNodes().stream())
                .toList());
    long needed = Math.max(3 * (longest.silence.toSeconds() + 1), ofAnyNode.toSeconds());
    long advised = Math.min(needed, SiteConfiguration.Timeouts.MAX.toSeconds());
    return Optional.of(
        ClusterProblem.warning(
            ProblemId.NODE_TIMEOUT_TIGHT,
            ClusterProblem.CLUSTER,
            "Nodes were almost lost %d times within a day: %s did not answer for %s, and the node timeout is %s"
                .formatted(
                    nearMisses.size(),
                    longest.node,
                    DurationFormat.format(longest.silence),
                    DurationFormat.format(of(longest.node))),
            RemedyKind.SET_CLUSTER_OPTION.of(Configuration.NODE_TIMEOUT, advised + "s")));
  }
}
