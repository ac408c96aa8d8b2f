package dev.drover.simulator.page;

import dev.drover.model.plan.Decision;
import dev.drover.simulator.StepReport.ExpectationResult;
import dev.drover.simulator.page.DecisionLookup.RecordedDecision;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Holds what a page shows: where services ran, and what happened. All times are milliseconds since
 * the start.
 *
 * @param description what the scenario shows; may be empty
 * @param clock the time at the start, as text; null if the timeline has no times
 * @param isReal whether it is that of a real cluster, which has one period and starts in 1970
 * @param periods the steps of a scenario, or the states before and after one decision
 * @param downtime how long each service was down; null for the timeline of one decision
 * @param startup the first period, if it is an uneventful start-up
 */
record Timeline(
    String title,
    String description,
    @Nullable String clock,
    boolean isReal,
    List<Period> periods,
    List<NodeRow> nodes,
    List<Occurrence> occurrences,
    @Nullable String downtime,
    @Nullable Startup startup) {
  /**
   * A part of the timeline at whose end the cluster has nothing left to do.
   *
   * @param views who can explain the state at the end
   * @param problems what went wrong in it, apart from expectations
   */
  record Period(
      String title,
      long from,
      long to,
      List<View> views,
      List<ExpectationResult> expectationResults,
      List<String> problems,
      List<String> notes) {}

  /** How the members of a partition judge the cluster. */
  record View(List<String> members, Decision decision) {}

  /**
   * The state of a node, and of the services that ran there.
   *
   * @param name empty for the services that never ran anywhere
   */
  record NodeRow(String name, List<Span> states, List<ServiceRow> services) {}

  /**
   * A service on one node.
   *
   * @param group the outermost resource that contains it; its own name if there is none
   */
  record ServiceRow(String name, String group, boolean isFencingDevice, List<Span> roles) {}

  /**
   * A time in which a state does not change.
   *
   * @param period the index of the period, which contains the whole span
   * @param to null if the state lasts until the end of the period
   * @param state null if a service does not run
   * @param cause what began it; null if the state is that of the period before
   */
  record Span(
      int period, long from, @Nullable Long to, @Nullable String state, @Nullable String cause) {}

  /** Lists what an occurrence can be. */
  enum OccurrenceKind {
    /** It happened to the cluster. */
    EVENT,
    /** The cluster did it. */
    ACTION,
    /** A signer waited for a block, or a rule made a resource wait. */
    WAIT,
    /** Nobody knows whether some services ran. */
    UNKNOWN,
    /** A fencing device switched a node off, or tried to. */
    FENCING
  }

  /**
   * Something that happened, or that the cluster did.
   *
   * @param node null if it concerns no node, or several
   * @param resource null if it concerns no resource
   * @param reason why the cluster did it; null if that is unknown
   * @param isRoutine whether it found only what was expected and changed nothing
   * @param decision the simulated decision that led to it; null if there was none
   * @param recorded the same in a real cluster
   */
  record Occurrence(
      int period,
      long from,
      long to,
      OccurrenceKind kind,
      @Nullable String node,
      @Nullable String resource,
      String text,
      @Nullable String reason,
      boolean failed,
      boolean isRoutine,
      @Nullable Decision decision,
      @Nullable RecordedDecision recorded) {
    /** Creates an occurrence without a recorded decision. */
    Occurrence(
        int period,
        long from,
        long to,
        OccurrenceKind kind,
        @Nullable String node,
        @Nullable String resource,
        String text,
        @Nullable String reason,
        boolean failed,
        boolean isRoutine,
        @Nullable Decision decision) {
      this(period, from, to, kind, node, resource, text, reason, failed, isRoutine, decision, null);
    }

    /** Returns the time at which it is listed: the end of an action, or the beginning of a wait. */
    long listedAt() {
      return kind == OccurrenceKind.WAIT || kind == OccurrenceKind.UNKNOWN ? from : to;
    }

    Occurrence withReason(@Nullable String other) {
      return new Occurrence(
          period, from, to, kind, node, resource, text, other, failed, isRoutine, decision,
          recorded);
    }

    Occurrence withBeginning(long time) {
      return new Occurrence(
          period, time, to, kind, node, resource, text, reason, failed, isRoutine, decision,
          recorded);
    }

    Occurrence withOutcome(boolean hasFailed, boolean routine) {
      return new Occurrence(
          period, from, to, kind, node, resource, text, reason, hasFailed, routine, decision,
          recorded);
    }

    Occurrence withRecorded(RecordedDecision found) {
      return new Occurrence(
          period, from, to, kind, node, resource, text, reason, failed, isRoutine, decision, found);
    }
  }
}
