package dev.drover.explanation.reason;

import dev.drover.explanation.reason.Reason.AfterEvent;
import dev.drover.explanation.reason.Reason.Arrived;
import dev.drover.explanation.reason.Reason.FailedAttempts;
import dev.drover.explanation.reason.Reason.HeldAfterStop;
import dev.drover.explanation.reason.Reason.Moved;
import dev.drover.explanation.reason.Reason.NeedsFencing;
import dev.drover.explanation.reason.Reason.NoUsableDevice;
import dev.drover.explanation.reason.Reason.Noted;
import dev.drover.explanation.reason.Reason.ThereSince;
import dev.drover.explanation.reason.Reason.WasFenced;
import dev.drover.explanation.reason.Wording.Length;
import dev.drover.model.status.ClusterMemory.Fencing;
import dev.drover.model.status.ClusterMemory.Move;
import java.util.List;
import java.util.Objects;

/** Puts the reasons about fencing and about past events into words. */
final class EventWording {
  private final Wording wording;

  EventWording(Wording wording) {
    this.wording = wording;
  }

  /** If the fencing does not happen, that matters more than its cause. */
  String of(NeedsFencing fencing) {
    Reason obstacle = fencing.obstacle();
    boolean omitsCause = wording.is(obstacle == null ? Length.SHORTEST : Length.SHORT);
    String need =
        wording.say("{has|have} to be fenced", fencing.node())
            + (fencing.isAwaited() ? " first" : "")
            + (omitsCause ? failedTask(fencing) : ", because " + wording.of(fencing.reason()));
    String attempts =
        fencing.failures() == 1 ? "%d attempt%s has failed" : "%d attempts%s have failed";
    if (obstacle instanceof NoUsableDevice missing) {
      List<String> causes =
          missing.causes().stream()
              .map(wording::of)
              .distinct()
              .limit(wording.is(Length.SHORTER) ? 1 : 2)
              .toList();
      return wording.say(
              "no fencing device can fence %s (%s)", fencing.node(), Wording.join(causes, ", and "))
          + (wording.is(Length.SHORTER) ? "" : ", which " + need)
          + (fencing.failures() == 0 || wording.is(Length.SHORT)
              ? ""
              : ", and " + attempts.formatted(fencing.failures(), ""));
    }
    String text = wording.say("%s ", fencing.node()) + need;
    if (obstacle instanceof FailedAttempts failed) {
      String means =
          " with " + (failed.devices().isEmpty() ? "its watchdog" : wording.list(failed.devices()));
      return text
          + ", but "
          + Wording.note(
              attempts.formatted(fencing.failures(), means),
              wording.is(Length.SHORTEST) ? "" : failed.error());
    }
    return obstacle == null
        ? text
        : text + wording.say(", but {is|are} not fenced: ", fencing.node()) + wording.of(obstacle);
  }

  /** Without these words, a reader would assume that the node is lost. */
  private static String failedTask(NeedsFencing fencing) {
    return fencing
        .reason()
        .find(Reason.Failure.class)
        .map(failure -> " after a failed " + failure.task())
        .orElse("");
  }

  String of(WasFenced fenced) {
    Fencing fencing = fenced.fencing();
    boolean omitsCause =
        fencing.reason().isEmpty() || fencing.isConfirmed() || wording.is(Length.SHORTER);
    return wording.say(
            fencing.isConfirmed()
                ? "%s {was|were} confirmed to be off by an operator"
                : "%s {was|were} fenced",
            fenced.node())
        + wording.at(fencing.time())
        + (omitsCause
            ? ""
            : ", because " + wording.glossary().past(fenced.node(), fencing.reason()));
  }

  String of(Moved moved) {
    return (isRestart(moved) ? "it was restarted" : "it moved there")
        + wording.at(moved.move().time())
        + cause(moved);
  }

  String of(AfterEvent after) {
    return wording.of(after.reason()) + after(after.event());
  }

  String of(Reason.DownAfter down) {
    return wording.of(down.reason())
        + (wording.is(Length.SHORTEST) ? "" : "; it went down after " + event(down.event()));
  }

  String of(HeldAfterStop held) {
    String hold = wording.of(held.reason());
    String stay =
        wording.decider(held.reason()).map("stays stopped because of "::concat).orElse(hold);
    return wording.is(Length.SHORTEST) ? hold : "it stopped" + cause(held.stop()) + ", and " + stay;
  }

  /** If what moved the resource still applies, the present says all. */
  String of(Arrived arrived) {
    Moved moved = arrived.moved();
    if (!isRestart(moved) && Sentences.toRemember(arrived.reason()).equals(moved.move().reason())) {
      return wording.of(arrived.reason());
    }
    String stay =
        wording
            .decider(arrived.reason())
            .map(" because of "::concat)
            .orElseGet(() -> ", because " + wording.of(arrived.reason()));
    return wording.of(moved) + (wording.is(Length.SHORTER) ? "" : "; it stays" + stay);
  }

  String of(ThereSince there) {
    return wording.is(Length.SHORTER)
        ? "it was there already, and " + wording.of(there.reason())
        : "it has been there since %s, and no other node is possible now: %s"
            .formatted(wording.date(there.time()), wording.of(there.reason()));
  }

  String after(Reason event) {
    Reason shown =
        wording.is(Length.SHORT) && event instanceof Noted noted ? noted.reason() : event;
    return wording.is(Length.SHORTEST) ? "" : ", after " + wording.of(shown);
  }

  private static boolean isRestart(Moved moved) {
    return moved.move().source().equals(moved.move().target());
  }

  private String cause(Moved moved) {
    Reason event = moved.event();
    return event != null
        ? ", after " + event(event)
        : ", " + Objects.requireNonNullElse(moved.move().reason(), "after its scores changed");
  }

  private String event(Reason event) {
    return event instanceof WasFenced fenced
            && wording.is(Length.SHORT)
            && !fenced.fencing().isConfirmed()
        ? fenced.node() + " was fenced"
        : wording.of(event);
  }

  String past(String subject, Moved moved) {
    Move move = moved.move();
    String what =
        isRestart(moved)
            ? "was restarted on " + move.target()
            : "moved from %s to %s".formatted(move.source(), move.target());
    return "%s %s%s%s.".formatted(subject, what, wording.at(move.time()), cause(moved));
  }
}
