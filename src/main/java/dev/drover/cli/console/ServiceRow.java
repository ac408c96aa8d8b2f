package dev.drover.cli.console;

import static dev.drover.cli.console.StatusDocument.all;
import static java.util.stream.Collectors.toMap;

import dev.drover.cli.console.StatusDocument.Change;
import dev.drover.cli.console.StatusDocument.Resource;
import dev.drover.format.report.JsonObjectWriter;
import dev.drover.format.report.ReadinessReport;
import java.io.IOException;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A row in the overview's table of services.
 *
 * @param mode why the cluster does not act on the service; null if it does
 * @param place its nodes in words; empty if it is active nowhere
 * @param changed when its state last changed; null if that is unknown
 */
record ServiceRow(
    String id,
    ServiceState state,
    @Nullable String mode,
    String place,
    @Nullable Instant changed,
    Badge failover) {

  static List<ServiceRow> allOf(StatusDocument document) {
    ServiceStateFinder states = new ServiceStateFinder(document);
    FailoverOutlook outlook = new FailoverOutlook(document.readiness());
    Map<String, Instant> changes =
        all(document.serviceChanges())
            .collect(toMap(Change::service, each -> Instant.parse(each.at()), (one, other) -> one));
    return document.services().stream()
        .map(service -> {
          ServiceState state = states.find(service);
          Instant changed = changes.get(service.id());
          return new ServiceRow(
              service.id(),
              state,
              findMode(service),
              describePlace(service, states),
              state == ServiceState.UNKNOWN ? findLoss(service, changed, document) : changed,
              outlook.describe(service.id(), state));
        })
        .toList();
  }

  private static @Nullable String findMode(Resource service) {
    if (service.selfAndDescendants().anyMatch(part -> part.has("maintenance"))) {
      return "in maintenance";
    } else if (service.has("orphan")) {
      return "removed";
    }
    return service.selfAndDescendants().anyMatch(part -> part.has("unmanaged"))
        ? "unmanaged"
        : null;
  }

  private static Stream<String> nodesOf(Resource service) {
    return service.primitives().stream().flatMap(part -> part.roles().keySet().stream()).distinct();
  }

  /** Lists the nodes, beginning with those on which the service is promoted. */
  private static String describePlace(Resource service, ServiceStateFinder states) {
    List<String> promoted =
        service.primitives().stream()
            .flatMap(part -> part.roles().entrySet().stream())
            .filter(role -> role.getValue().equals("promoted"))
            .map(Map.Entry::getKey)
            .toList();
    return ReadinessReport.join(
        Stream.concat(promoted.stream(), nodesOf(service).sorted())
            .distinct()
            .map(node -> describeNode(node, promoted.contains(node), states.isDoubtful(node)))
            .toList());
  }

  private static String describeNode(String node, boolean isPromoted, boolean isDoubtful) {
    if (isDoubtful) {
      return node + (isPromoted ? " (last seen promoted)" : " (last seen)");
    }
    return isPromoted ? node + " (promoted)" : node;
  }

  /** Returns when the last link to a node of the service went down, unless it changed later. */
  private static @Nullable Instant findLoss(
      Resource service, @Nullable Instant changed, StatusDocument document) {
    Stream<Instant> losses =
        nodesOf(service)
            .flatMap(node -> document.findUnreachableDaemon(node).stream())
            .flatMap(daemon -> all(daemon.links()))
            .map(link -> Instant.parse(link.since()));
    return Stream.concat(losses, Stream.ofNullable(changed))
        .max(Comparator.naturalOrder())
        .orElse(null);
  }

  Badge describeState() {
    Badge badge = state.toBadge();
    if (mode == null) {
      return badge;
    }
    return new Badge(
        badge.tone() == Tone.OK ? Tone.WARNING : badge.tone(), badge.text() + ", " + mode);
  }

  void write(JsonObjectWriter json) throws IOException {
    json.writeText("id", id);
    describeState().write("state", json);
    json.writeText("place", place);
    json.writeText("changed", changed == null ? null : changed.toString());
    failover.write("failover", json);
  }
}
