package dev.drover.simulator.exploration;

import java.util.Comparator;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * One thing that differs after the same faults.
 *
 * @param subject a service, a node, an action or a safety check
 * @param before what is true of the subject in the baseline
 * @param after what is true of it after the change
 * @param reason why it has a lasting outage after the change; otherwise null
 */
public record Change(
    Kind kind,
    String subject,
    State before,
    State after,
    Verdict verdict,
    @Nullable String reason) {
  /** Puts the worse changes first, and then the better ones. Among them, the greater harm leads. */
  static final Comparator<Change> MAIN_FIRST =
      Comparator.comparing((Change change) -> change.verdict == Verdict.CHANGED)
          .thenComparing(Change::verdict)
          .thenComparing(Change::level, Comparator.reverseOrder())
          .thenComparing(Change::extent, Comparator.reverseOrder())
          .thenComparing(Change::kind);

  /** What differs. */
  public enum Kind {
    SAFETY,
    /** The placement or the downtime of a service. */
    SERVICE,
    FENCING,
    ORDER,
    /** An action takes place on only one side, but its service ends alike. */
    ACTION;

    /** Returns the name in JSON. */
    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** How the outcome compares with that of the baseline. */
  public enum Verdict {
    WORSE,
    /** Neither is worse, or the same harm now follows the same fault of another node. */
    CHANGED,
    BETTER;

    /** Returns the name in JSON. */
    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * What is true of the subject on one side.
   *
   * @param text a predicate, such as {@code stays down}
   */
  public record State(String text, Harm harm) {
    static State harmless(String text) {
      return new State(text, Harm.NONE);
    }
  }

  /** Creates a change that is judged by its two harms. */
  static Change of(Kind kind, String subject, State before, State after, @Nullable String reason) {
    int growth = after.harm.compareTo(before.harm);
    Verdict verdict = growth > 0 ? Verdict.WORSE : Verdict.BETTER;
    return new Change(
        kind, subject, before, after, growth == 0 ? Verdict.CHANGED : verdict, reason);
  }

  Change with(Verdict other) {
    return new Change(kind, subject, before, after, other, reason);
  }

  /** Returns the level of the greater harm. */
  public Harm.Level level() {
    return (after.harm.compareTo(before.harm) > 0 ? after : before).harm.level();
  }

  /** Returns how much of the greater harm the other side lacks; at least 1. */
  long extent() {
    long former = before.harm.level() == level() ? before.harm.amount() : 0;
    long present = after.harm.level() == level() ? after.harm.amount() : 0;
    return Math.max(1, Math.abs(present - former));
  }

  /** Whether another change concerns the same subject, and the same side has the greater harm. */
  boolean resembles(Change other) {
    return kind == other.kind
        && subject.equals(other.subject)
        && level() == other.level()
        && direction() == other.direction();
  }

  private int direction() {
    return Integer.signum(after.harm.compareTo(before.harm));
  }
}
