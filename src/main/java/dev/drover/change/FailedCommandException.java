package dev.drover.change;

import dev.drover.protocol.ClusterMessage.CommandResponse;
import java.io.IOException;

/** Reports that the cluster rejected a command, or could not carry it out. */
public final class FailedCommandException extends IOException {
  private static final long serialVersionUID = 1L;

  private final int exitCode;

  /** Creates an exception with the text and exit code of a response. */
  public FailedCommandException(CommandResponse response) {
    super(describe(response).stripTrailing());
    exitCode = response.exitCode();
  }

  /** Rejects a command without asking the cluster. */
  public FailedCommandException(String reason) {
    this(CommandResponse.rejected(reason));
  }

  /**
   * Returns a response that reports success.
   *
   * @throws FailedCommandException if it does not
   */
  public static CommandResponse requireSuccess(CommandResponse response)
      throws FailedCommandException {
    if (!response.succeeded()) {
      throw new FailedCommandException(response);
    }
    return response;
  }

  /** Returns the text of a rejection, with a hint if the leader does not know the command. */
  public static String describe(CommandResponse response) {
    return response.text()
        + (response.result().isUnknownCommand()
            ? "\nhint: if the leader runs an older release, upgrade it first"
            : "");
  }

  /** Returns the exit code of the response. */
  public int exitCode() {
    return exitCode;
  }
}
