package dev.drover.rules.source;

/**
 * The part that a fact plays in a decision, as its annotations declare it.
 *
 * @param knownFrom the first stage whose rules can use the fact
 * @param insertedFor the first stage that sees the facts which Drover inserts; empty if it inserts
 *     none
 * @param concludedUntil the last stage in which a rule can conclude the fact with effect; empty if
 *     it is no conclusion
 */
public record FactContract(String knownFrom, String insertedFor, String concludedUntil) {
  /** Says who makes a fact, and for whom. */
  public enum Kind {
    /** Drover inserts it, and rules read it. */
    INPUT,
    /** Rules conclude it, and Drover acts on it. */
    CONCLUSION,
    /** It passes between built-in rules. */
    INTERNAL
  }

  /** Returns whether the rules of a stage can match the fact. */
  public boolean isKnownIn(String stage) {
    return stage.equals(StageNames.DIAGNOSE)
        ? knownFrom.equals(stage)
        : StageNames.moment(knownFrom) <= StageNames.moment(stage);
  }

  /** Returns whether the fact has an effect if a rule of a stage concludes it. */
  public boolean canBeConcludedIn(String stage) {
    if (StageNames.onlyReports(knownFrom) && !knownFrom.equals(stage)) {
      return false;
    }
    return switch (kind()) {
      case INPUT -> false;
      case CONCLUSION -> StageNames.moment(stage) <= StageNames.moment(concludedUntil);
      case INTERNAL -> StageNames.moment(stage) == StageNames.moment(knownFrom);
    };
  }

  /** Returns the kind. A conclusion that Drover also inserts counts as a conclusion. */
  public Kind kind() {
    if (!concludedUntil.isEmpty()) {
      return Kind.CONCLUSION;
    }
    return insertedFor.isEmpty() ? Kind.INTERNAL : Kind.INPUT;
  }
}
