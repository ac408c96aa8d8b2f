package dev.drover.takeover;

/**
 * A step of the world.
 *
 * @param cause empty if time passes
 */
record Move(String cause, World next) {
  boolean isTick() {
    return cause.isEmpty();
  }
}
