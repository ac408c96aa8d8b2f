package dev.drover.cli.console;

import dev.drover.change.ClusterStore;
import dev.drover.change.Switchover;
import dev.drover.cli.console.Route.Parameters;
import dev.drover.cli.console.Route.RejectedRequestException;
import dev.drover.client.CommandClient;
import dev.drover.format.report.JsonObjectWriter;
import dev.drover.protocol.JsonResponse;
import dev.drover.protocol.OperatorRequest.BeginSwitchover;
import dev.drover.protocol.OperatorRequest.ShowSwitchover;
import dev.drover.protocol.SwitchoverId;
import dev.drover.protocol.SwitchoverProgress;
import dev.drover.protocol.SwitchoverReport;
import dev.drover.transport.http.HttpServer.Response;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeoutException;

/**
 * Previews and begins switchovers. Every page of this console shows their progress, and then their
 * outcome until it is dismissed. Thread-safe.
 */
final class ConsoleSwitchovers {
  private static final Duration TIMEOUT = Duration.ofMinutes(10);
  private static final Duration QUERY_TIMEOUT = Duration.ofSeconds(2);

  /**
   * A switchover whose outcome was not dismissed yet.
   *
   * @param isHidden whether its progress was dismissed
   */
  private record Followed(SwitchoverId id, SwitchoverProgress progress, boolean isHidden) {
    Followed with(SwitchoverProgress latest) {
      return new Followed(id, progress.followedBy(latest), isHidden && !latest.hasEnded());
    }
  }

  private final CommandClient client;
  private final ClusterConnection connection;

  /** The latest switchover that this console has begun for each resource. */
  private final Map<String, Followed> followed = new ConcurrentSkipListMap<>();

  ConsoleSwitchovers(CommandClient client, ClusterConnection connection) {
    this.client = client;
    this.connection = connection;
  }

  SwitchoverReport simulate(Operation operation) throws IOException {
    return send(operation, true);
  }

  void begin(Operation operation) throws IOException {
    SwitchoverReport report = send(operation, false);
    followed.put(operation.subject(), new Followed(report.id(), report.progress(), false));
  }

  boolean hasAny() {
    return !followed.isEmpty();
  }

  Response showAll(Parameters unused) {
    followed.forEach((subject, known) -> {
      if (!known.progress.hasEnded()) {
        ask(known.id).ifPresent(latest -> followed.replace(subject, known, known.with(latest)));
      }
    });
    return listShown();
  }

  /** Forgets an outcome, or hides the progress until there is an outcome. */
  Response dismiss(Parameters parameters) throws RejectedRequestException {
    boolean hasSeenEnd = "true".equals(parameters.find("hasEnded"));
    followed.computeIfPresent(
        parameters.require("subject"),
        (subject, known) -> {
          if (!known.progress.hasEnded()) {
            return new Followed(known.id, known.progress, true);
          }
          return hasSeenEnd ? null : known;
        });
    return listShown();
  }

  private Response listShown() {
    List<Map.Entry<String, Followed>> shown =
        followed.entrySet().stream().filter(each -> !each.getValue().isHidden).toList();
    return Route.object(json ->
        json.writeList("switchovers", shown, each -> write(each.getKey(), each.getValue(), json)));
  }

  private static void write(String subject, Followed switchover, JsonObjectWriter json)
      throws IOException {
    json.writeText("subject", subject);
    labelOf(switchover.progress).write("label", json);
    json.writeText("title", "Switchover of %s to %s".formatted(subject, switchover.id.node()));
    json.writeText("text", switchover.progress.text());
    json.writeBoolean("hasEnded", switchover.progress.hasEnded());
  }

  private static Badge labelOf(SwitchoverProgress progress) {
    return switch (progress.stage()) {
      case MOVING, AWAITING_SCORES -> new Badge(Tone.WARNING, "In progress");
      case COMPLETED -> new Badge(Tone.OK, "Done");
      case FAILED -> new Badge(Tone.ERROR, "Failed");
      case TIMED_OUT -> new Badge(Tone.ERROR, "Timed out");
    };
  }

  private Optional<SwitchoverProgress> ask(SwitchoverId id) {
    try {
      return JsonResponse.read(
          connection.send(new ShowSwitchover(id), QUERY_TIMEOUT), SwitchoverProgress.class);
    } catch (IOException | TimeoutException noLeader) {
      return Optional.empty();
    }
  }

  private SwitchoverReport send(Operation operation, boolean isSimulation) throws IOException {
    var request =
        new BeginSwitchover(operation.subject(), operation.target(), TIMEOUT, false, isSimulation);
    try (ClusterStore store = client.openStore(true)) {
      return Switchover.begin(store, request).report();
    }
  }
}
