package dev.drover.recording;

/** The state in which a member makes a decision. */
public enum Decider {
  LEADER("leader"),
  /** The member of a pair that has lost the other one, and does not lead yet. */
  SURVIVOR("survivor of the pair"),
  WITHOUT_QUORUM("without quorum"),
  SHUTTING_DOWN_ALONE("shutting down alone");

  private final String label;

  Decider(String label) {
    this.label = label;
  }

  /** Returns the words that follow the member's name in reports. */
  public String label() {
    return label;
  }
}
