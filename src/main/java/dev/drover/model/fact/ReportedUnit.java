package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * Describes the systemd unit of a primitive on a node.
 *
 * @param resource the primitive's base name
 * @param nodeName the node's name
 * @param type the unit's {@code Type}, such as {@code oneshot}
 * @param remainsAfterExit its {@code RemainAfterExit}
 * @param startCommands the commands that start the unit, each preceded by a space; they may contain
 *     secrets
 * @param stopCommands the commands that stop the unit, each preceded by a space
 * @param stopTimeoutMs its {@code TimeoutStopSec} in milliseconds; 0 if there is no limit
 * @param ignoresStopFailures whether it has stop commands, and each has the prefix {@code -}
 * @param killMode its {@code KillMode}; empty if the node's release does not report it
 * @param mainCommands the commands of its {@code ExecStart} alone
 * @param guarded whether the configuration gives it a guard against foreign starts
 */
@InputFact(from = Stage.VERIFY)
public record ReportedUnit(
    String resource,
    String nodeName,
    String type,
    boolean remainsAfterExit,
    String startCommands,
    String stopCommands,
    long stopTimeoutMs,
    boolean ignoresStopFailures,
    String killMode,
    String mainCommands,
    boolean guarded) {

  /** Describes a unit without a guard. */
  public ReportedUnit(
      String resource,
      String nodeName,
      String type,
      boolean remainsAfterExit,
      String startCommands,
      String stopCommands,
      long stopTimeoutMs,
      boolean ignoresStopFailures,
      String killMode,
      String mainCommands) {
    this(
        resource,
        nodeName,
        type,
        remainsAfterExit,
        startCommands,
        stopCommands,
        stopTimeoutMs,
        ignoresStopFailures,
        killMode,
        mainCommands,
        false);
  }

  /** Describes a unit that has only main commands, and whose {@code KillMode} is unknown. */
  public ReportedUnit(
      String resource,
      String nodeName,
      String type,
      boolean remainsAfterExit,
      String startCommands,
      String stopCommands,
      long stopTimeoutMs,
      boolean ignoresStopFailures) {
    this(
        resource,
        nodeName,
        type,
        remainsAfterExit,
        startCommands,
        stopCommands,
        stopTimeoutMs,
        ignoresStopFailures,
        "",
        startCommands);
  }

  /** Describes a unit whose stop commands may fail. */
  public ReportedUnit(
      String resource,
      String nodeName,
      String type,
      boolean remainsAfterExit,
      String startCommands,
      String stopCommands,
      long stopTimeoutMs) {
    this(
        resource,
        nodeName,
        type,
        remainsAfterExit,
        startCommands,
        stopCommands,
        stopTimeoutMs,
        false);
  }

  /** Returns this unit with or without a guard. */
  public ReportedUnit withGuard(boolean isGuarded) {
    return new ReportedUnit(
        resource,
        nodeName,
        type,
        remainsAfterExit,
        startCommands,
        stopCommands,
        stopTimeoutMs,
        ignoresStopFailures,
        killMode,
        mainCommands,
        isGuarded);
  }

  /** Whether a start command names a program by this path. */
  public boolean runsAtStart(String program) {
    return (startCommands + " ").contains(" " + program + " ");
  }

  /** Leaves out the commands, which may contain secrets. */
  @Override
  public String toString() {
    return "unit of " + resource + " on " + nodeName;
  }
}
