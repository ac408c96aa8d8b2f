package dev.drover.simulator.exploration;

import dev.drover.model.plan.StoppedResource;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * What a fault does to a service.
 *
 * @param nodes where the service runs afterwards; of a promotable clone, where it is promoted
 * @param downtime how long it was unavailable; zero if it stays down
 * @param reason why it stays down, or is blocked, impaired, failing or unsafe, or why a pair would
 *     behave differently; otherwise null
 * @param risk what is at stake if it is unsafe; otherwise null
 * @param stopped the part that the reason explains, if the rules keep one down; otherwise null
 */
public record Effect(
    String service,
    Kind kind,
    List<String> nodes,
    Duration downtime,
    @Nullable String reason,
    @Nullable String risk,
    @Nullable StoppedResource stopped) {
  public Effect(
      String service,
      Kind kind,
      List<String> nodes,
      Duration downtime,
      @Nullable String reason,
      @Nullable String risk) {
    this(service, kind, nodes, downtime, reason, risk, null);
  }

  /** Returns the footnote of the effect in a table; null if it has none. */
  public @Nullable String note() {
    return risk == null ? reason : risk;
  }

  /** Returns this effect with a reason, unless it has one or changes nothing. */
  Effect withCaveat(String caveat) {
    return isChange() && reason == null
        ? new Effect(service, kind, nodes, downtime, caveat, risk)
        : this;
  }

  /** The kinds of effects. */
  public enum Kind {
    UNAFFECTED,
    /** The service ran neither before nor after the fault. */
    NOT_RUNNING,
    STARTS,
    /** A clone stays available with fewer instances. */
    LOSES_INSTANCE,
    GAINS_INSTANCE,
    RESTARTS_INSTANCE,
    MOVES_INSTANCE,
    /**
     * The service keeps running, but on a red node, far behind, or without something that it needs.
     */
    IMPAIRED,
    RESTARTS,
    MOVES,
    /** The service runs on both members of a pair, as its mark permits. */
    RUNS_TWICE,
    /** The service runs, but its check, or that of an instance that it needs, still fails there. */
    KEEPS_FAILING,
    /** The service has failed, and the cluster may not recover it. */
    BLOCKED,
    STAYS_DOWN,
    UNSAFE;

    /** Returns the name in JSON. */
    public String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /** Whether the fault changes anything for the service. */
  public boolean isChange() {
    return kind != Kind.UNAFFECTED && kind != Kind.NOT_RUNNING;
  }

  /** Whether the service does not serve again without an operator. */
  boolean isLastingOutage() {
    return kind == Kind.STAYS_DOWN || kind == Kind.KEEPS_FAILING || kind == Kind.BLOCKED;
  }

  /** Describes the effect in a few words, without the reason. */
  public String description() {
    String seconds = Outage.format(downtime);
    return switch (kind) {
      case UNAFFECTED -> "unaffected";
      case NOT_RUNNING -> "not running";
      case STARTS -> "starts on " + String.join(", ", nodes);
      case LOSES_INSTANCE -> "loses an instance";
      case GAINS_INSTANCE -> "gains an instance";
      case RESTARTS_INSTANCE -> "restarts an instance";
      case MOVES_INSTANCE -> "moves an instance";
      case IMPAIRED -> downtime.isZero() ? "impaired" : "impaired, " + seconds;
      case RESTARTS -> "restarts, " + seconds;
      case MOVES -> "moves to " + String.join(", ", nodes) + ", " + seconds;
      case RUNS_TWICE -> downtime.isZero() ? "runs twice" : "runs twice, " + seconds;
      case KEEPS_FAILING -> "keeps failing";
      case BLOCKED -> "blocked";
      case STAYS_DOWN -> "stays down";
      case UNSAFE -> "UNSAFE";
    };
  }
}
