package dev.drover.daemon.leader;

import dev.drover.controller.dispatch.EventLine;
import dev.drover.state.EventFact;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Remembers since when a member lacks a leader, because nobody can record an event meanwhile. */
final class LeaderlessPeriod {
  /** An election is shorter, and explains no wait. */
  private static final Duration MIN_REPORTED = Duration.ofSeconds(10);

  private @Nullable Instant since;

  void leaderLost(Instant now) {
    since = now;
  }

  void leaderFound() {
    since = null;
  }

  /** Ends the period, and returns its event if it was long. */
  Optional<EventLine> end(String member, Instant now) {
    Instant began = since;
    since = null;
    if (began == null || Duration.between(began, now).compareTo(MIN_REPORTED) < 0) {
      return Optional.empty();
    }
    String text =
        "%s: no quorum and no leader for %d s, from %s on"
            .formatted(
                member,
                Duration.between(began, now).toSeconds(),
                began.truncatedTo(ChronoUnit.SECONDS));
    return Optional.of(
        EventLine.info(text)
            .with(
                EventFact.ofNode(EventFact.Kind.WAIT, null).withTimes(began.toEpochMilli(), null)));
  }
}
