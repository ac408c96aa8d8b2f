package dev.drover.controller;

import dev.drover.controller.dispatch.EventLine;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.TimedWaits.Wait;
import dev.drover.state.EventFact;
import dev.drover.state.EventFact.Kind;
import dev.drover.state.EventRetention;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Adds an event for each wait that a rule begins. A decision that only waits has no actions, so no
 * recording tells of it.
 */
final class WaitAnnouncer {
  /** The name of a rule takes a second decision, which is too slow in a larger cluster. */
  private static final int MAX_PRIMITIVES = 500;

  /** A rule for all resources must not displace the other events. */
  private static final int MAX_UNANNOUNCED = 20;

  private record NewWait(Wait timedWait, Decision decision, Instant since) {}

  /** A wait stays the same if its end moves, or if a measured value in its reason changes. */
  private record Identity(String resource, @Nullable String node, String patternOfReason) {
    static Identity of(Wait wait) {
      return new Identity(
          wait.resource(), wait.node(), EventRetention.patternOf(String.valueOf(wait.reason())));
    }
  }

  private final List<NewWait> unannounced = new ArrayList<>();
  private Set<Identity> known = Set.of();

  void decisionMade(Decision decision, Instant now) {
    List<Wait> waits = decision.executionPolicy().timedWaits().waits();
    for (Wait wait : waits) {
      if (unannounced.size() < MAX_UNANNOUNCED && !known.contains(Identity.of(wait))) {
        unannounced.add(new NewWait(wait, decision, now));
      }
    }
    known = waits.stream().map(Identity::of).collect(Collectors.toSet());
  }

  /** Adds the events. No action may be waiting, because this takes a second decision. */
  void announce(Consumer<EventLine> events) {
    unannounced.forEach(wait -> events.accept(describe(wait)));
    unannounced.clear();
  }

  private static EventLine describe(NewWait found) {
    Wait wait = found.timedWait;
    String subject =
        wait.node() != null
            ? "%s on %s: banned ".formatted(wait.resource(), wait.node())
            : wait.resource() + ": waits ";
    return EventLine.info(subject + wait.describe(wait.until().toString(), findRule(found)))
        .with(
            EventFact.ofService(Kind.WAIT, wait.node(), wait.resource())
                .withTimes(found.since.toEpochMilli(), null));
  }

  private static @Nullable String findRule(NewWait found) {
    if (found.decision.placements().size() > MAX_PRIMITIVES) {
      return null;
    }
    try {
      return found.decision.explanation().findWaitRule(found.timedWait).orElse(null);
    } catch (RuntimeException | StackOverflowError unexplainable) {
      // The wait applies all the same.
      return null;
    }
  }
}
