package dev.drover.cli.common;

import dev.drover.change.ForecastRetry;
import dev.drover.change.Polling;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.ForecastSummary;
import dev.drover.protocol.OperatorRequest;
import dev.drover.protocol.OperatorRequest.PredictOutages;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Optional;

/** Warns before a command takes a service down, or rejects that command. */
public final class OutageGuard {

  private final PrintWriter err;

  /** Whether the operator has given {@code --safe}. */
  private final boolean isSafe;

  public OutageGuard(PrintWriter err, boolean isSafe) {
    this.err = err;
    this.isSafe = isSafe;
  }

  /** Port: sends a request to the leader. */
  @FunctionalInterface
  public interface Sender {
    CommandResponse send(OperatorRequest request) throws IOException;
  }

  /** Sends a command that has no other test for {@code --safe}, unless its forecast rejects it. */
  public CommandResponse send(OperatorRequest command, Sender sender, Polling.Timer timer)
      throws IOException {
    for (int attempt = 1; ; attempt++) {
      CommandResponse response = judgeAndSend(command, sender);
      if (attempt == ForecastRetry.MAX_ATTEMPTS || !ForecastRetry.isOutdated(response)) {
        return response;
      }
      timer.pause(ForecastRetry.DELAY);
    }
  }

  private CommandResponse judgeAndSend(OperatorRequest command, Sender sender) throws IOException {
    CommandResponse response = sender.send(new PredictOutages(command.encode()));
    Optional<CommandResponse> rejection = judge(response);
    if (rejection.isPresent()) {
      return rejection.get();
    }
    String basis = ForecastSummary.in(response).map(ForecastSummary::basis).orElse(null);
    return sender.send(
        isSafe && basis != null
            ? new OperatorRequest.ConditionalChange(command.encode(), basis)
            : command);
  }

  /** Checks a change of overrides. */
  public Optional<CommandResponse> checkChange(OperatorRequest command, Sender sender)
      throws IOException {
    return judge(sender.send(new PredictOutages(command.encode())));
  }

  private Optional<CommandResponse> judge(CommandResponse response) {
    if (!response.succeeded()) {
      // Otherwise the command itself reports invalid names, or a missing leader.
      return isSafe ? Optional.of(response) : Optional.empty();
    }
    if (isSafe && !response.text().isEmpty()) {
      return Optional.of(
          CommandResponse.rejected(
              "nothing was changed, because %s%nhint: omit `--safe` to accept that"
                  .formatted(response.text())));
    }
    response.text().lines().forEach(line -> Diagnostics.warning(err, line));
    err.flush();
    return Optional.empty();
  }
}
