package dev.drover.cli.console;

import dev.drover.change.ClusterStore;
import dev.drover.change.ConfigurationChange.Mode;
import dev.drover.change.ConfigurationChange.Result;
import dev.drover.change.FailedCommandException;
import dev.drover.cli.console.OperationPreviews.Effect;
import dev.drover.cli.simulation.LiveSimulation;
import dev.drover.client.CommandClient;
import dev.drover.format.InputException;
import dev.drover.format.report.transition.ChangeReport;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.ForecastSummary;
import dev.drover.protocol.OperatorRequest.CleanUpResource;
import dev.drover.protocol.OperatorRequest.ShowConfigurationIndex;
import dev.drover.protocol.OperatorRequest.ShowStatus;
import dev.drover.protocol.ResponseData.ChangePreview;
import dev.drover.protocol.SwitchoverReport;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Simulates and runs operations as the commands do that the page shows. */
final class OperationCommands implements OperationPreviews.Cluster {
  private static final String CLEANUP_NOTE =
      "The cluster forgets the failures, and probes the resource again. This preview assumes that it is stopped where it has failed, and unchanged elsewhere.";
  private static final String SWITCHOVER_NOTE =
      "The cluster then watches the service. If it fails, it returns, unless that is unsafe. No constraint remains.";

  private final CommandClient client;
  private final ClusterConnection connection;
  private final LiveSimulation simulation;
  private final ConsoleSwitchovers switchovers;

  OperationCommands(
      CommandClient client,
      ClusterConnection connection,
      LiveSimulation simulation,
      ConsoleSwitchovers switchovers) {
    this.client = client;
    this.connection = connection;
    this.simulation = simulation;
    this.switchovers = switchovers;
  }

  @Override
  public Effect simulate(Operation operation) throws IOException, InputException {
    String index = connection.query(new ShowConfigurationIndex());
    if (operation.kind() == Operation.Kind.SWITCHOVER) {
      return simulateSwitchover(operation, index);
    }
    if (operation.kind() == Operation.Kind.CLEANUP) {
      // A cleanup is no change of the configuration, and its effect depends on what probes find.
      String effect = ChangeReport.withWarnings(simulation.decideAfterCleanup(operation.subject()));
      return new Effect(index, List.of(), effect, List.of(CLEANUP_NOTE));
    }
    try (ClusterStore store = openStore(operation)) {
      Result result = requireSuccess(operation.send(store, new Mode(true, false, true)));
      String effect = result.effect().isEmpty() ? result.message() : result.effect();
      return new Effect(index, describeOutages(result.preview()), effect, result.notes());
    }
  }

  private Effect simulateSwitchover(Operation operation, String index) throws IOException {
    SwitchoverReport report = switchovers.simulate(operation);
    if (report.effect().isEmpty()) {
      return new Effect(index, List.of(), report.progress().text(), List.of());
    }
    return new Effect(index, report.outages(), report.effect(), List.of(SWITCHOVER_NOTE));
  }

  private List<String> describeOutages(@Nullable ChangePreview preview) throws IOException {
    ForecastSummary forecast = preview == null ? null : preview.forecast();
    if (forecast == null || forecast.outages().isEmpty()) {
      return List.of();
    }
    Set<String> active =
        ServiceRow.allOf(StatusDocument.read(connection.query(ShowStatus.full(true)))).stream()
            .filter(row -> !row.state().isInactive())
            .map(ServiceRow::id)
            .collect(Collectors.toSet());
    return OperationWording.describeOutages(forecast.outages(), active);
  }

  @Override
  public String run(Operation operation) throws IOException, InputException {
    List<String> lines = new ArrayList<>(List.of(OperationWording.describeAccepted(operation)));
    switch (operation.kind()) {
      case SWITCHOVER -> switchovers.begin(operation);
      case CLEANUP -> connection.query(new CleanUpResource(operation.subject(), null));
      default -> {
        try (ClusterStore store = openStore(operation)) {
          Result result = requireSuccess(operation.send(store, Mode.PLAIN));
          if (!result.isApplied()) {
            return result.message();
          }
          lines.addAll(store.remarks());
        }
      }
    }
    return String.join("\n", lines);
  }

  private ClusterStore openStore(Operation operation) throws IOException {
    return client.openStore(!operation.editsFile());
  }

  private static Result requireSuccess(Result result) throws FailedCommandException {
    FailedCommandException.requireSuccess(CommandResponse.of(result.exitCode(), result.message()));
    return result;
  }
}
