package dev.drover.analysis.switchover;

import dev.drover.protocol.SwitchoverProgress.Stage;

/**
 * States how far a service has come on its way to the target, or back.
 *
 * @param detail the cause of a failure or wait; otherwise empty
 */
record MoveStatus(Stage stage, String detail) {
  static final MoveStatus MOVING = new MoveStatus(Stage.MOVING, "");
  static final MoveStatus ARRIVED = new MoveStatus(Stage.COMPLETED, "");

  static MoveStatus failed(String cause) {
    return new MoveStatus(Stage.FAILED, cause);
  }
}
