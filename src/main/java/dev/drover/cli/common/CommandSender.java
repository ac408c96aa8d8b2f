package dev.drover.cli.common;

import dev.drover.controller.protocol.ClusterMessage;
import dev.drover.daemon.command.client.CommandClient;
import dev.drover.daemon.command.client.CommandClient.CommandSession;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Map;

/** Sends an operator's commands to a running cluster, and prints the responses. */
public final class CommandSender {
  private final CommandClient client;
  private final PrintWriter out;
  private final PrintWriter err;

  public CommandSender(CommandClient client, PrintWriter out, PrintWriter err) {
    this.client = client;
    this.out = out;
    this.err = err;
  }

  /** Opens a session for several commands over one connection. */
  public CommandSession openSession() throws IOException {
    return client.open();
  }

  /** Sends a command to the first member that answers. */
  public ClusterMessage.CommandResponse send(String command, Map<String, String> arguments)
      throws IOException {
    return client.send(command, arguments);
  }

  /**
   * Sends a command and prints the response.
   *
   * @return the exit code of the response
   */
  public int sendAndPrint(String command, Map<String, String> arguments) throws IOException {
    return print(send(command, arguments));
  }

  /**
   * Sends a command that changes something else than the configuration, and prints the response, or
   * that it is done.
   *
   * @return the exit code of the response
   */
  public int sendAction(String command, Map<String, String> arguments) throws IOException {
    ClusterMessage.CommandResponse response = send(command, arguments);
    boolean isSilent = response.exitCode() == ExitCode.OK.number() && response.text().isEmpty();
    return isSilent ? print("done") : print(response);
  }

  /**
   * Sends a command that changes the configuration, and prints the new index of the configuration.
   * If the change does not have the expected effect, the response also explains that.
   *
   * @return the exit code of the response
   */
  public int sendChange(String command, Map<String, String> arguments) throws IOException {
    ClusterMessage.CommandResponse response = send(command, arguments);
    if (response.exitCode() != ExitCode.OK.number()) {
      return print(response);
    }
    return print(describeChange(response.text()));
  }

  /** Describes the response to a change: an index, and possibly why the change has no effect. */
  public static String describeChange(String response) {
    String[] indexAndExplanation = response.split("\n", 2);
    return indexAndExplanation.length == 1
        ? "done, the configuration's index is " + response
        : "%s%nThe command is stored, the configuration's index is %s"
            .formatted(indexAndExplanation[1], indexAndExplanation[0]);
  }

  /**
   * Prints a response: to standard output if the command succeeded, else to standard error.
   *
   * @return the exit code of the response
   */
  public int print(ClusterMessage.CommandResponse response) {
    if (response.exitCode() == ExitCode.OK.number()) {
      return print(response.text());
    }
    print(describeFailure(response), err);
    return response.exitCode();
  }

  /** Returns the text of a rejection, with a hint if the leader does not know the command. */
  public static String describeFailure(ClusterMessage.CommandResponse response) {
    return response.text()
        + (isUnknownCommand(response)
            ? "\nMaybe the leader runs an older release: update it first"
            : "");
  }

  /** Returns whether the leader does not know a command, because it runs an older release. */
  public static boolean isUnknownCommand(ClusterMessage.CommandResponse response) {
    return response.exitCode() != ExitCode.OK.number()
        && response
            .text()
            .matches("unknown command `.*|`.*` is not known here"); // as in the first release
  }

  /** Prints the result of a command that succeeded. */
  public int print(String result) {
    print(result, out);
    return ExitCode.OK.number();
  }

  /** Prints a warning. */
  public void warn(String text) {
    print("Warning: " + text, err);
  }

  private static void print(String text, PrintWriter writer) {
    if (!text.isEmpty()) {
      writer.println(text.stripTrailing());
      writer.flush();
    }
  }
}
