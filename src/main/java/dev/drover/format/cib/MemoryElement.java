package dev.drover.format.cib;

import dev.drover.format.InputException;
import dev.drover.format.signer.SignerElement;
import dev.drover.format.xml.XmlElement;
import dev.drover.model.Role;
import dev.drover.model.fact.MoveCause;
import dev.drover.model.status.ClusterMemory;
import dev.drover.model.status.ClusterMemory.Fencing;
import dev.drover.model.status.ClusterMemory.Location;
import dev.drover.model.status.ClusterMemory.Move;
import dev.drover.model.status.DefaultMonitor;
import dev.drover.model.status.Destination;
import dev.drover.model.status.RememberedAttributes.Value;
import dev.drover.model.status.RememberedStart;
import dev.drover.model.status.TrackedCondition;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes and reads the cluster's memory as a part of a CIB's status, which Pacemaker ignores. It
 * has no {@code id}, {@code name} or {@code value}, so that agents that search a CIB find no old
 * values.
 */
final class MemoryElement {
  static final String NAME = "drover_memory";

  private MemoryElement() {}

  static XmlElement write(ClusterMemory memory) {
    XmlElement element = XmlElement.of(NAME);
    memory
        .fencings()
        .forEach((node, last) ->
            element
                .add("fenced")
                .with("host", node)
                .with("at-ms", last.time())
                .with("reason", last.reason())
                .with("result", last.result())
                .with("confirmed", last.isConfirmed()));
    memory
        .locations()
        .forEach((resource, last) -> {
          XmlElement location =
              element
                  .add("ran")
                  .with("primitive", resource)
                  .with("promoted", last.role() == Role.PROMOTED)
                  .with("host", last.node())
                  .with("at-ms", last.since())
                  .with("cause", last.departure())
                  .with("reason", last.reason());
          last.moves().forEach(move -> write(location, "moved", move));
          Stream.ofNullable(last.restart()).forEach(move -> write(location, "restarted", move));
        });
    for (var node : memory.attributes().entrySet()) {
      for (Map.Entry<String, Value> last : node.getValue().values().entrySet()) {
        element
            .add("reported")
            .with("host", node.getKey())
            .with("attribute", last.getKey())
            .with("last", last.getValue().text())
            .with("at-ms", last.getValue().changedAt())
            .with("erased-ms", last.getValue().erasedAt())
            .with("earlier-positive", last.getValue().earlierPositive());
      }
    }
    for (var skipped : memory.skippedWaits().entrySet()) {
      for (long end : skipped.getValue().ends()) {
        element.add("skipped").with("for", skipped.getKey()).with("until-ms", end);
      }
    }
    memory
        .reboots()
        .forEach((node, time) -> element.add("rebooted").with("host", node).with("at-ms", time));
    for (RememberedStart start : memory.lastStarts()) {
      element
          .add("started")
          .with("primitive", start.resource())
          .with("host", start.node())
          .with("at-ms", start.time());
    }
    for (TrackedCondition each : memory.trackedConditions()) {
      XmlElement tracked =
          element
              .add("tracked")
              .with("that", each.name())
              .with("of", each.subject())
              .with("holds", each.isTrue());
      each.starts().forEach(time -> tracked.add("began").with("at-ms", time));
    }
    for (Destination each : memory.plannedDestinations()) {
      element
          .add("planned")
          .with("primitive", each.primitive())
          .with("promoted", each.isPromotion())
          .with("host", each.node());
    }
    for (DefaultMonitor each : memory.defaultMonitors()) {
      element
          .add("monitored")
          .with("primitive", each.primitive())
          .with("every-ms", each.intervalMs())
          .with("succeeded", each.hasSucceeded())
          .with("missing-on", String.join(" ", each.missingOn()));
    }
    memory.signerRecords().forEach((name, record) -> SignerElement.write(element, name, record));
    return element;
  }

  private static void write(XmlElement location, String name, Move move) {
    location
        .add(name)
        .with("from", move.source())
        .with("to", move.target())
        .with("at-ms", move.time())
        .with("cause", move.cause())
        .with("reason", move.reason());
  }

  static ClusterMemory read(CibDocument document, XmlElement element) throws InputException {
    Map<String, Fencing> fencings = new TreeMap<>();
    Map<String, Location> locations = new TreeMap<>();
    Map<String, Map<String, Value>> attributes = new TreeMap<>();
    List<TrackedCondition> conditions = new ArrayList<>();
    List<Destination> destinations = new ArrayList<>();
    List<RememberedStart> lastStarts = new ArrayList<>();
    List<DefaultMonitor> monitors = new ArrayList<>();
    for (XmlElement child : element.children()) {
      long time = document.number(child, "at-ms", 0);
      String node = child.get("host", "");
      switch (child.name()) {
        case "fenced" ->
            fencings.put(
                node,
                new Fencing(
                    time,
                    child.get("reason", ""),
                    child.get("result", ""),
                    null,
                    document.booleanValue(child, "confirmed", false)));
        case "ran" -> {
          Role role =
              document.booleanValue(child, "promoted", false) ? Role.PROMOTED : Role.STARTED;
          locations.put(
              child.get("primitive", ""),
              new Location(
                  role,
                  node,
                  time,
                  cause(child),
                  moves(document, child, "moved"),
                  child.get("reason"),
                  moves(document, child, "restarted").stream().findFirst().orElse(null)));
        }
        case "started" ->
            lastStarts.add(new RememberedStart(child.get("primitive", ""), node, time));
        case "monitored" ->
            monitors.add(
                new DefaultMonitor(
                    child.get("primitive", ""),
                    document.number(child, "every-ms", 0),
                    document.booleanValue(child, "succeeded", false),
                    Arrays.stream(child.get("missing-on", "").split(" "))
                        .filter(name -> !name.isEmpty())
                        .toList()));
        case "reported" ->
            attributes
                .computeIfAbsent(node, first -> new TreeMap<>())
                .put(
                    child.get("attribute", ""),
                    new Value(
                        child.get("last", ""),
                        time,
                        document.number(child, "erased-ms", 0),
                        child.get("earlier-positive")));
        case "planned" ->
            destinations.add(
                new Destination(
                    child.get("primitive", ""),
                    node,
                    document.booleanValue(child, "promoted", false)));
        case "tracked" -> {
          List<Long> starts = new ArrayList<>();
          for (XmlElement start : child.children()) {
            starts.add(document.number(start, "at-ms", 0));
          }
          boolean holds = document.booleanValue(child, "holds", false);
          if (!starts.isEmpty()) {
            conditions.add(
                new TrackedCondition(child.get("that", ""), child.get("of", ""), holds, starts));
          }
        }
        default -> {}
      }
    }
    ClusterMemory memory = ClusterMemory.of(fencings, locations, attributes);
    for (XmlElement reboot : element.children("rebooted").toList()) {
      memory = memory.withReboot(reboot.get("host", ""), document.number(reboot, "at-ms", 0));
    }
    List<XmlElement> skipped = element.children("skipped").toList();
    for (int i = skipped.size() - 1; i >= 0; i--) {
      memory =
          memory.withSkippedWait(
              skipped.get(i).get("for", ""), document.number(skipped.get(i), "until-ms", 0));
    }
    return memory
        .withConditions(conditions)
        .withDestinations(destinations)
        .withStarts(lastStarts)
        .withDefaultMonitors(monitors)
        .withSigners(SignerElement.readAll(document::number, element));
  }

  private static List<Move> moves(CibDocument document, XmlElement location, String name)
      throws InputException {
    List<Move> moves = new ArrayList<>();
    for (XmlElement move : location.children(name).toList()) {
      moves.add(
          new Move(
              document.number(move, "at-ms", 0),
              move.get("from", ""),
              move.get("to", ""),
              Objects.requireNonNullElse(cause(move), MoveCause.PLACEMENT),
              move.get("reason")));
    }
    return moves;
  }

  private static @Nullable MoveCause cause(XmlElement element) {
    return Arrays.stream(MoveCause.values())
        .filter(cause -> cause.name().equals(element.get("cause")))
        .findFirst()
        .orElse(null);
  }
}
