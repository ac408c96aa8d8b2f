package dev.drover.cli.status;

import dev.drover.cli.common.Highlighter;
import dev.drover.cli.common.ResponsePrinter;
import dev.drover.format.PrintableText;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.OperatorRequest.ShowStatus;

/** Prints the response to a request for the status. */
final class StatusPrinter {

  private final ShowStatus request;
  private final ResponsePrinter printer;

  StatusPrinter(ShowStatus request, ResponsePrinter printer) {
    this.request = request;
    this.printer = printer;
  }

  /** Returns whether a response has no status. The problems that a check finds are a status. */
  boolean isError(CommandResponse response) {
    return response.exitCode()
        > (request.showsOnlyProblems() ? CommandResponse.REJECTED : CommandResponse.OK);
  }

  /** Prints the status or the error, and returns the exit code. */
  int print(CommandResponse response) {
    if (isError(response)) {
      return printer.print(response);
    }
    String text = PrintableText.of(response.text());
    boolean isForPrograms = request.isJson() || request.isXml();
    printer.print(isForPrograms ? text : Highlighter.STATUS.apply(text, printer.out()));
    return response.exitCode();
  }
}
