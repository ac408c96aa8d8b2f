package dev.drover.cli.common;

import dev.drover.change.FailedCommandException;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import java.io.PrintWriter;

/** Prints the responses of a running cluster. */
public final class ResponsePrinter {

  private final PrintWriter out;
  private final PrintWriter err;

  public ResponsePrinter(PrintWriter out, PrintWriter err) {
    this.out = out;
    this.err = err;
  }

  public PrintWriter out() {
    return out;
  }

  /**
   * Prints a response: to standard output if the command succeeded, else to standard error.
   *
   * @return the exit code of the response
   */
  public int print(CommandResponse response) {
    if (response.exitCode() == ExitCode.OK.number()) {
      return print(response.text());
    }
    Diagnostics.error(err, FailedCommandException.describe(response));
    return response.exitCode();
  }

  /** Prints the result of a command that succeeded. */
  public int print(String result) {
    if (!result.isEmpty()) {
      out.println(Highlighter.DIAGNOSTICS.apply(result.stripTrailing(), out));
      out.flush();
    }
    return ExitCode.OK.number();
  }
}
