package dev.drover.cli.common;

import dev.drover.client.CommandClient;
import dev.drover.client.CommandClient.CommandSession;
import dev.drover.protocol.ClusterMessage;
import dev.drover.protocol.OperatorRequest;
import java.io.IOException;
import java.io.PrintWriter;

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

  public CommandClient client() {
    return client;
  }

  public PrintWriter err() {
    return err;
  }

  /** Opens a session for several commands over one connection. */
  public CommandSession openSession() throws IOException {
    return client.open();
  }

  /** Sends a command to the first member that answers. */
  public ClusterMessage.CommandResponse send(OperatorRequest request) throws IOException {
    return client.send(request);
  }

  /**
   * Sends a command and prints the response.
   *
   * @return the exit code of the response
   */
  public int sendAndPrint(OperatorRequest request) throws IOException {
    return print(send(request));
  }

  /**
   * Sends a command that changes something else than the configuration, and prints the response, or
   * that it is done.
   *
   * @return the exit code of the response
   */
  public int sendAction(OperatorRequest request) throws IOException {
    ClusterMessage.CommandResponse response = send(request);
    boolean isSilent = response.exitCode() == ExitCode.OK.number() && response.text().isEmpty();
    return isSilent ? print("done") : print(response);
  }

  /** Prints a response or its error, and returns its exit code. */
  public int print(ClusterMessage.CommandResponse response) {
    return printer().print(response);
  }

  /** Prints the result of a command that succeeded. */
  public int print(String result) {
    return printer().print(result);
  }

  public ResponsePrinter printer() {
    return new ResponsePrinter(out, err);
  }

  /** Prints a warning. */
  public void warn(String text) {
    Diagnostics.warning(err, text);
  }
}
