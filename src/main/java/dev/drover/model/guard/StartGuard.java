package dev.drover.model.guard;

/** The ways in which systemd refuses the foreign starts of a unit, from the weakest. */
public enum StartGuard {
  /** Anyone can start the unit on the node that holds its claim, and nobody on the others. */
  DEFAULT,

  /** Only Drover can start the unit, because it signs. */
  SIGNER,

  /** Only Drover can start the unit, because {@link GuardedUnits#OPTION} says so. */
  STATED;

  /** Whether each start needs a permit of its own. */
  public boolean isStrict() {
    return this != DEFAULT;
  }
}
