package dev.drover.daemon.membership;

import dev.drover.analysis.observation.UnopenedLog;
import dev.drover.protocol.ClusterMessage;
import java.util.Set;

/** Says what a starting member does about its log. {@link LogSituation} decides that. */
sealed interface LogChoice {

  /**
   * The member opens the log that it has.
   *
   * @param continuesKilledProcess whether the previous process had contact when it was killed
   * @param metAfterAbsence the members that have answered, if this one had no contact since its
   *     boot
   */
  record Open(boolean continuesKilledProcess, Set<String> metAfterAbsence) implements LogChoice {}

  /** The member founds the cluster together with the others. */
  record Create() implements LogChoice {}

  /** The member sets any log of its own aside, and receives that of another member. */
  record Join(ClusterMessage.LogStatus other) implements LogChoice {}

  /** The member opens no log until it knows more. */
  record Wait(UnopenedLog cause) implements LogChoice {}
}
