package dev.drover.daemon.command;

import dev.drover.daemon.core.NodeContext;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.Future;

/**
 * Tells when a preview must end: after a time, which includes that in a queue, or when its client
 * has left. Thread-safe.
 */
public final class PreviewLimit {
  /** The limit for a forecast that is only shown. */
  public static final Duration BRIEF = Duration.ofSeconds(3);

  /** The limit for a forecast that the operator has asked for, or that can reject a command. */
  public static final Duration FULL = Duration.ofSeconds(15);

  private final Duration duration;
  private final InstantSource clock;
  private final Instant end;
  private final Future<?> disconnection;

  /** Creates a limit whose time begins now. */
  public PreviewLimit(Duration duration, NodeContext context, LeaderCommandContext request) {
    this.duration = duration;
    this.clock = context.monotonicClock();
    this.end = clock.instant().plus(duration);
    this.disconnection = request.disconnection();
  }

  Duration duration() {
    return duration;
  }

  public boolean isReached() {
    return hasClientLeft() || clock.instant().isAfter(end);
  }

  boolean hasClientLeft() {
    return disconnection.isDone();
  }

  /** Returns the clause that names this limit to an operator. */
  public String describe() {
    return "the simulation took longer than %d s".formatted(duration.toSeconds());
  }
}
