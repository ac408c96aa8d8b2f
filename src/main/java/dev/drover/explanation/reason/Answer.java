package dev.drover.explanation.reason;

import java.util.List;

/**
 * The first sentence about a resource, and what is behind it.
 *
 * @param names the lists of nodes that the state names
 * @param needsChange whether the resource stays stopped or unpromoted until something changes
 */
public record Answer(
    String subject, State state, List<List<String>> names, Reason reason, boolean needsChange) {
  /** Lists what a resource does. */
  public enum State {
    RUNS,
    RUNS_PARTLY,
    HAS_FAILED,
    RESTARTS,
    MOVES,
    CANNOT_MOVE,
    CANNOT_RESTART,
    AWAITS_FENCING_TO_RESTART,
    AWAITS_FENCING_TO_MOVE,
    STOPS,
    STOPS_AFTER_FENCING,
    HAS_TO_STOP,
    STOPPED,
    /** It may still run on a node that is lost. */
    UNKNOWN,
    /** It starts after the fencing of a lost node, on which it was running. */
    MAY_STILL_RUN,
    STARTING,
    PROMOTED,
    BEING_PROMOTED,
    UNPROMOTED,
    NOT_PROMOTED,
    NOT_PROMOTED_YET,
    /** It is promoted after the fencing of a lost node, on which it had that role. */
    MAY_STILL_BE_PROMOTED,
    BEING_DEMOTED,
    HAS_TO_BE_DEMOTED,
    /** The subject is a node, and the reason is the whole sentence. */
    NODE
  }

  /** Creates an answer that names some nodes, and needs no change. */
  public static Answer of(String subject, State state, List<String> nodes, Reason reason) {
    return new Answer(subject, state, List.of(nodes), reason, false);
  }

  /** Returns whether the subject may have its role on a node that is lost. */
  public boolean isUncertain() {
    return state == State.UNKNOWN
        || state == State.MAY_STILL_RUN
        || state == State.MAY_STILL_BE_PROMOTED;
  }

  /** Returns that the subject does not run, even if its state is unknown, for another reason. */
  public Answer stoppedBecause(Reason other) {
    State known = isUncertain() ? State.STOPPED : state;
    return new Answer(subject, known, names, other, needsChange);
  }

  /** Returns this answer with another reason. */
  public Answer because(Reason other) {
    return new Answer(subject, state, names, other, needsChange);
  }
}
