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

  /** Returns the kind. A conclusion that Drover also inserts counts as a conclusion. */
  public Kind kind() {
    if (!concludedUntil.isEmpty()) {
      return Kind.CONCLUSION;
    }
    return insertedFor.isEmpty() ? Kind.INTERNAL : Kind.INPUT;
  }
}
