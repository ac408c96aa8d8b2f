package dev.drover.model.status;

import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import java.util.Optional;

/** The exit codes of OCF resource agents, in which the results of all agents are recorded. */
public final class OcfExitCode {
  /** The action succeeded, or the resource runs. */
  public static final int OK = 0;

  public static final int GENERIC_ERROR = 1;
  public static final int INVALID_ARGUMENTS = 2;

  /** The agent does not know the action. */
  public static final int NOT_SUPPORTED = 3;

  public static final int NO_PERMISSION = 4;

  /** The agent, or a program that it needs, is missing on this node. */
  public static final int NOT_INSTALLED = 5;

  /** The parameters of the resource are invalid on every node. */
  public static final int NOT_CONFIGURED = 6;

  public static final int NOT_RUNNING = 7;

  /** The resource runs in the promoted role. */
  public static final int PROMOTED = 8;

  /** The resource has failed in the promoted role. */
  public static final int FAILED_PROMOTED = 9;

  /** Drover's own code for a unit whose process has exited because it detected another signer. */
  public static final int OTHER_SIGNER = 180;

  /** The resource runs, but may fail soon. */
  public static final int DEGRADED = 190;

  /** The resource runs in the promoted role, but may fail soon. */
  public static final int DEGRADED_PROMOTED = 191;

  private OcfExitCode() {}

  /**
   * Returns the healthy counterpart of a degraded result, and any other exit code as it is. A stop
   * has no degraded result, because the service would still run.
   */
  public static int withoutDegraded(TaskName operation, int code) {
    return switch (code) {
      case DEGRADED -> operation == Task.STOP ? code : OK;
      case DEGRADED_PROMOTED -> operation == Task.STOP ? code : PROMOTED;
      default -> code;
    };
  }

  /** Returns whether a monitor with this exit code found the resource running, in any role. */
  public static boolean isRunning(int code) {
    return switch (code) {
      case OK, PROMOTED, DEGRADED, DEGRADED_PROMOTED -> true;
      default -> false;
    };
  }

  /** Returns whether a probe with this exit code shows that the resource cannot run there. */
  public static boolean showsUnfitNode(int code) {
    return code == NOT_INSTALLED || code == INVALID_ARGUMENTS;
  }

  /** Returns a text for any exit code from 0 to 255. */
  public static String describe(int code) {
    return meaning(code).orElse("Exit code " + code);
  }

  /** Returns the meaning of an exit code; empty if OCF does not define one. */
  public static Optional<String> meaning(int code) {
    return Optional.ofNullable(
        switch (code) {
          case 0 -> "OK";
          case 1 -> "Error occurred";
          case 2 -> "Invalid parameter";
          case 3 -> "Unimplemented";
          case 4 -> "Insufficient privileges";
          case 5 -> "Not installed";
          case 6 -> "Not configured";
          case 7 -> "Not running";
          case 8 -> "Promoted";
          case 9 -> "Failed in promoted role";
          case 190 -> "Degraded";
          case 191 -> "Degraded in promoted role";
          default -> null;
        });
  }
}
