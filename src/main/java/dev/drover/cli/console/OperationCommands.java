package dev.drover.cli.console;

import dev.drover.change.ClusterStore;
import dev.drover.change.ConfigurationChange.Mode;
import dev.drover.change.ConfigurationChange.Result;
import dev.drover.cli.console.OperationPreviews.Effect;
import dev.drover.cli.simulation.LiveSimulation;
import dev.drover.client.CommandClient;
import dev.drover.format.InputException;
import dev.drover.format.ShellCommand;
import dev.drover.format.report.transition.ChangeReport;
import dev.drover.protocol.OperatorRequest.CleanUpResource;
import dev.drover.protocol.OperatorRequest.ShowConfigurationIndex;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Simulates and runs operations as the commands do that the page shows. */
final class OperationCommands implements OperationPreviews.Cluster {
  private static final String CLEANUP_NOTE =
      "The cluster forgets the failures, and probes the resource again. This preview assumes that it is stopped where it has failed, and unchanged elsewhere.";

  private final CommandClient client;

  /** What commands need to find the cluster. */
  private final List<String> siteArguments;

  private final ClusterConnection connection;
  private final LiveSimulation simulation;
  private final ConsoleSwitchovers switchovers;

  OperationCommands(
      CommandClient client,
      List<String> siteArguments,
      ClusterConnection connection,
      LiveSimulation simulation,
      ConsoleSwitchovers switchovers) {
    this.client = client;
    this.siteArguments = siteArguments;
    this.connection = connection;
    this.simulation = simulation;
    this.switchovers = switchovers;
  }

  /** Returns the command for a shell. */
  String describe(Operation operation) {
    return Stream.concat(operation.arguments().stream(), siteArguments.stream())
        .map(ShellCommand::quote)
        .collect(Collectors.joining(" ", "drover ", ""));
  }

  @Override
  public Effect simulate(Operation operation) throws IOException, InputException {
    String index = connection.query(new ShowConfigurationIndex());
    if (operation.kind() == Operation.Kind.SWITCHOVER) {
      return switchovers.simulate(operation, index);
    }
    if (operation.kind() == Operation.Kind.CLEANUP) {
      // A cleanup is no change of the configuration, and its effect depends on what probes find.
      String effect = ChangeReport.withWarnings(simulation.decideAfterCleanup(operation.subject()));
      return new Effect(index, effect, List.of(CLEANUP_NOTE));
    }
    Result result = change(operation, new Mode(true, false, true));
    return new Effect(
        index, result.effect().isEmpty() ? result.message() : result.effect(), result.notes());
  }

  @Override
  public String run(Operation operation) throws IOException, InputException {
    if (operation.kind() == Operation.Kind.SWITCHOVER) {
      return switchovers.begin(operation);
    }
    if (operation.kind() != Operation.Kind.CLEANUP) {
      return change(operation, Mode.PLAIN).message();
    }
    connection.query(new CleanUpResource(operation.subject(), null));
    return "cleaned up " + operation.subject();
  }

  private Result change(Operation operation, Mode mode) throws IOException, InputException {
    try (ClusterStore store = client.openStore(!operation.editsFile())) {
      Result result = operation.send(store, mode);
      if (result.exitCode() != 0) {
        throw new IOException(result.message());
      }
      return result;
    }
  }
}
