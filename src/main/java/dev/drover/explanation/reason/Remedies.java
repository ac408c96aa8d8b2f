package dev.drover.explanation.reason;

import dev.drover.explanation.reason.Reason.Cited;
import dev.drover.model.problem.Remedy;
import dev.drover.model.problem.RemedyKind;
import java.util.stream.Stream;

/** Collects the remedies of reasons. */
public final class Remedies {
  private Remedies() {}

  /** Returns the remedies of a reason and of all that it follows from. */
  public static Stream<Remedy> of(Reason reason) {
    return reason.all().flatMap(Remedies::ownRemedies).distinct();
  }

  private static Stream<Remedy> ownRemedies(Reason reason) {
    if (reason instanceof Reason.About about && about.topic() == Reason.Topic.UNHEALTHY) {
      return about.names().stream().map(RemedyKind.REPAIR_NODE::of);
    }
    return reason instanceof Cited cited ? cited.remedies().stream() : Stream.empty();
  }

  /** Returns the advice to wait for the next attempt, whose time is in milliseconds since 1970. */
  public static Remedy awaitAttempt(String resource, long time, Style style) {
    return RemedyKind.AWAIT_ATTEMPT.of(resource, style.time(time));
  }
}
