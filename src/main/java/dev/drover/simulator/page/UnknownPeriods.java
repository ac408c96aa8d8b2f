package dev.drover.simulator.page;

import dev.drover.simulator.page.Timeline.NodeRow;
import dev.drover.simulator.page.Timeline.Occurrence;
import dev.drover.simulator.page.Timeline.OccurrenceKind;
import dev.drover.simulator.page.Timeline.ServiceRow;
import dev.drover.simulator.page.Timeline.Span;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/** Lists the periods in which nobody knows whether services ran, for those who see no chart. */
final class UnknownPeriods {
  private static final long MIN_LISTED_MS = 500;
  private static final int MAX_NAMED = 3;

  private UnknownPeriods() {}

  /** Returns an occurrence for the services of a node that share such a period. */
  static List<Occurrence> in(List<NodeRow> nodes, long end) {
    List<Occurrence> found = new ArrayList<>();
    for (NodeRow node : nodes) {
      Map<Span, List<String>> services = new LinkedHashMap<>();
      for (ServiceRow service : node.services()) {
        service.roles().stream()
            .filter(span -> ClusterRows.UNKNOWN.equals(span.state()) && span.cause() != null)
            .filter(
                span -> Objects.requireNonNullElse(span.to(), end) - span.from() >= MIN_LISTED_MS)
            .forEach(span ->
                services.computeIfAbsent(span, first -> new ArrayList<>()).add(service.name()));
      }
      services.forEach((span, names) -> found.add(describe(node.name(), span, names, end)));
    }
    return found;
  }

  private static Occurrence describe(String node, Span span, List<String> names, long end) {
    long to = Objects.requireNonNullElse(span.to(), end);
    String subject =
        names.size() > MAX_NAMED ? names.size() + " services" : String.join(", ", names);
    String length =
        span.to() == null
            ? "until the end"
            : String.format(Locale.ROOT, "for %.1f s", (to - span.from()) / 1000.0);
    return ObservedEntry.describe(
            OccurrenceKind.UNKNOWN, span.from(), to, node, null, subject + ": unknown")
        .withReason(length + ", after " + span.cause());
  }
}
