package dev.drover.simulator;

import dev.drover.model.DurationParser;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.FencingTargetOptions;
import dev.drover.simulator.cluster.FencingAttempt;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Two partitions fence each other at about the same time. In the simulator the first always wins.
 */
public record FencingRace(FencingAttempt winner, FencingAttempt loser) {
  /** Two devices that end within this time of each other have both been called. */
  private static final Duration WINDOW = Duration.ofSeconds(2);

  /** Returns the first race of a step; empty if there is none, or if a delay or slot decides it. */
  public static Optional<FencingRace> find(StepReport step) {
    List<FencingAttempt> attempts = step.trace().fencings();
    for (FencingAttempt winner : attempts.stream().filter(FencingAttempt::hasSucceeded).toList()) {
      for (FencingAttempt loser : attempts) {
        if (!winner.isInSlot()
            && winner.targetsPartitionOf(loser)
            && loser.targetsPartitionOf(winner)) {
          return Optional.of(new FencingRace(winner, loser))
              .filter(race -> race.isClose(step.configuration()));
        }
      }
    }
    return Optional.empty();
  }

  private boolean isClose(Configuration configuration) {
    Duration lead = Duration.between(winner.endTime(), loser.endTime());
    return !lead.isNegative()
        && lead.compareTo(WINDOW.plus(longestRandomDelay(configuration, winner.target()))) < 0;
  }

  /** Returns whether no random delay keeps both fencings from succeeding. */
  public boolean canFenceBoth(Configuration configuration) {
    return Stream.of(winner, loser)
        .allMatch(attempt -> longestRandomDelay(configuration, attempt.target()).isZero());
  }

  /** Returns the upper limit of the random delay before a node is fenced. */
  public static Duration longestRandomDelay(Configuration configuration, String node) {
    return FencingTargetOptions.allOf(configuration).stream()
        .filter(device -> device.mayFence(node))
        .flatMap(device -> configuration.findResource(device.id()).stream())
        .map(FencingTargetOptions::delayMax)
        .map(text -> Duration.ofMillis(DurationParser.parseMillisOrZero(text)))
        .max(Comparator.naturalOrder())
        .orElse(Duration.ZERO);
  }
}
