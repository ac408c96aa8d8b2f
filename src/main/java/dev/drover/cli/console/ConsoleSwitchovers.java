package dev.drover.cli.console;

import dev.drover.change.ClusterStore;
import dev.drover.change.Switchover;
import dev.drover.cli.console.OperationPreviews.Effect;
import dev.drover.cli.console.Route.Parameters;
import dev.drover.cli.console.Route.RejectedRequestException;
import dev.drover.client.CommandClient;
import dev.drover.protocol.MessageCodec;
import dev.drover.protocol.OperatorRequest.BeginSwitchover;
import dev.drover.protocol.OperatorRequest.ShowSwitchover;
import dev.drover.protocol.SwitchoverId;
import dev.drover.protocol.SwitchoverProgress;
import dev.drover.protocol.SwitchoverReport;
import dev.drover.transport.http.HttpServer.Response;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Previews and begins switchovers, and tells the page how far they have come. Thread-safe. */
final class ConsoleSwitchovers {
  private static final Duration TIMEOUT = Duration.ofMinutes(10);
  private static final String NOTE =
      "The cluster then watches the service. If it fails, it returns, unless that is unsafe. No constraint remains.";

  private final CommandClient client;
  private final ClusterConnection connection;

  /** The latest switchover that this console has begun for each resource. */
  private final Map<String, SwitchoverReport> begun = new ConcurrentHashMap<>();

  ConsoleSwitchovers(CommandClient client, ClusterConnection connection) {
    this.client = client;
    this.connection = connection;
  }

  Effect simulate(Operation operation, String configurationIndex) throws IOException {
    SwitchoverReport report = send(operation, true);
    if (report.effect().isEmpty()) {
      return new Effect(configurationIndex, report.progress().text(), List.of());
    }
    List<String> notes = new ArrayList<>(report.outages());
    notes.add(NOTE);
    return new Effect(configurationIndex, report.effect(), notes);
  }

  /** Begins a switchover, and returns what it does. */
  String begin(Operation operation) throws IOException {
    SwitchoverReport report = send(operation, false);
    begun.put(operation.subject(), report);
    return report.progress().text();
  }

  Response showProgress(Parameters parameters) throws IOException {
    String subject = parameters.require("subject");
    SwitchoverReport report = begun.get(subject);
    if (report == null) {
      throw new RejectedRequestException(
          404, "this console has begun no switchover of `%s`".formatted(subject));
    }
    SwitchoverProgress progress =
        report.progress().hasEnded() ? report.progress() : ask(report.id());
    return Route.object(json -> {
      json.writeText("stage", progress.stage().name());
      json.writeText("text", progress.text());
      json.writeBoolean("hasEnded", progress.hasEnded());
    });
  }

  private SwitchoverProgress ask(SwitchoverId id) throws IOException {
    String text = connection.query(new ShowSwitchover(id));
    return MessageCodec.fromJson(text.getBytes(StandardCharsets.UTF_8), SwitchoverProgress.class);
  }

  private SwitchoverReport send(Operation operation, boolean isSimulation) throws IOException {
    var request =
        new BeginSwitchover(operation.subject(), operation.target(), TIMEOUT, false, isSimulation);
    try (ClusterStore store = client.openStore(true)) {
      return Switchover.begin(store, request).report();
    }
  }
}
