package dev.drover.daemon.membership;

import dev.drover.model.DurationFormat;
import dev.drover.model.DurationParser;
import dev.drover.model.config.Configuration;
import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.problem.ProblemId;
import dev.drover.model.problem.RemedyKind;
import dev.drover.scheduler.conditions.ConditionContext;
import dev.drover.scheduler.conditions.SettingResolver;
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
import java.util.function.Supplier;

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
  private final InstantSource clock;
  private final Deque<NearMiss> nearMisses = new ArrayDeque<>();

  public NodeTimeout(
      Supplier<SiteConfiguration> site,
      Supplier<Configuration> configuration,
      InstantSource clock) {
    this.site = site;
    this.configuration = configuration;
    this.clock = clock;
  }

  /** Returns the cluster option, or else the site's period; at least the timeout of heartbeats. */
  public Duration get() {
    String text =
        SettingResolver.resolve(
                configuration.get().options(), ConditionContext.atTime(clock.instant()))
            .getOrDefault(Configuration.NODE_TIMEOUT, "0");
    long millis =
        Math.min(DurationParser.parseMillisOrZero(text), SiteConfiguration.Timeouts.MAX.toMillis());
    return Collections.max(
        List.of(
            millis > 0 ? Duration.ofMillis(millis) : site.get().timeouts().machine(),
            site.get().heartbeat().timeout()));
  }

  /** Handles the return of a node whose machine has not answered. */
  void returned(String node, Duration silence) {
    if (isNearMiss(silence)) {
      nearMisses.add(new NearMiss(node, silence, clock.instant()));
      if (nearMisses.size() > NEAR_MISSES_FOR_ADVICE) {
        nearMisses.remove();
      }
    }
  }

  private boolean isNearMiss(Duration silence) {
    return silence.multipliedBy(2).compareTo(get()) > 0;
  }

  /** Advises a longer timeout after several near misses, until it has been raised. */
  public Optional<ClusterProblem> advice() {
    Instant oldest = clock.instant().minus(MEMORY);
    nearMisses.removeIf(miss -> miss.time.isBefore(oldest) || !isNearMiss(miss.silence));
    if (nearMisses.size() < NEAR_MISSES_FOR_ADVICE) {
      return Optional.empty();
    }
    NearMiss longest = Collections.max(nearMisses, Comparator.comparing(NearMiss::silence));
    long advised =
        Math.min(3 * (longest.silence.toSeconds() + 1), SiteConfiguration.Timeouts.MAX.toSeconds());
    return Optional.of(
        ClusterProblem.warning(
            ProblemId.NODE_TIMEOUT_TIGHT,
            ClusterProblem.CLUSTER,
            "Nodes were almost lost %d times within a day: %s did not answer for %s, and the node timeout is %s"
                .formatted(
                    nearMisses.size(),
                    longest.node,
                    DurationFormat.format(longest.silence),
                    DurationFormat.format(get())),
            RemedyKind.SET_CLUSTER_OPTION.of(Configuration.NODE_TIMEOUT, advised + "s")));
  }
}
