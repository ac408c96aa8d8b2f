package dev.drover.simulator.page;

import dev.drover.model.status.InstanceName;
import dev.drover.protocol.ClusterActivity;
import dev.drover.simulator.page.Timeline.NodeRow;
import dev.drover.simulator.page.Timeline.ServiceRow;
import dev.drover.simulator.page.Timeline.Span;
import dev.drover.state.ServiceCondition;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Selects the nodes and services that the timeline of a real cluster draws, with their spans. */
final class ClusterRows {
  static final String UNKNOWN = "unknown";

  private static final int MAX_SERVICES = 40;

  private final ObservedCluster cluster;
  private final TimelineSelection selection;
  private final long from;
  private final long to;

  /** The group of each primitive, in the order of the configuration. Removed ones follow. */
  private final Map<String, String> groups = new LinkedHashMap<>();

  private final Map<String, List<StateTrack<ServiceCondition>>> instances = new HashMap<>();
  private final Map<String, ObservedDowntime> shown = new LinkedHashMap<>();
  private final int wantedCount;

  ClusterRows(
      ObservedCluster cluster,
      List<ClusterActivity.Service> configured,
      TimelineSelection selection,
      long from,
      long to) {
    this.cluster = cluster;
    this.selection = selection;
    this.from = from;
    this.to = to;
    configured.forEach(service -> groups.put(service.name(), service.group()));
    Set<String> onWantedNodes = new HashSet<>();
    for (ObservedNode node : cluster.nodes.values()) {
      node.services.forEach((name, service) -> {
        String primitive = InstanceName.primitiveOf(name);
        instances.computeIfAbsent(primitive, first -> new ArrayList<>()).add(service.track);
        if (wasActive(service.track)) {
          groups.putIfAbsent(primitive, primitive);
          if (selection.includes(node.name)) {
            onWantedNodes.add(primitive);
          }
        }
      });
    }
    List<String> wanted =
        groups.keySet().stream()
            .filter(name -> isNamed(name) || onWantedNodes.contains(name))
            .toList();
    wantedCount = wanted.size();
    Set<String> changedLast =
        wanted.stream()
            .sorted(Comparator.comparingLong(name -> -findLastChange(name)))
            .limit(MAX_SERVICES)
            .collect(Collectors.toSet());
    wanted.stream()
        .filter(changedLast::contains)
        .forEach(name -> shown.put(name, new ObservedDowntime(instancesOf(name), from, to)));
  }

  private List<StateTrack<ServiceCondition>> instancesOf(String primitive) {
    return instances.getOrDefault(primitive, List.of());
  }

  private boolean wasActive(StateTrack<ServiceCondition> track) {
    long start = Math.max(from, cluster.knownSince);
    return track.toSpans(start, to, condition -> label(condition, false), UNKNOWN).stream()
        .anyMatch(span -> span.state() != null);
  }

  private long findLastChange(String primitive) {
    return instancesOf(primitive).stream()
        .flatMap(track -> track.changes().stream())
        .mapToLong(StateTrack.Change::time)
        .filter(time -> time <= to)
        .max()
        .orElse(0);
  }

  private boolean isNamed(String resource) {
    return selection.includes(resource)
        || selection.includes(groups.getOrDefault(resource, resource));
  }

  /** Returns whether what concerns a resource on a node belongs to the timeline. */
  boolean includes(@Nullable String node, String resource) {
    String primitive = InstanceName.primitiveOf(resource);
    boolean isOmitted = wantedCount > shown.size() && !shown.containsKey(primitive);
    boolean hasNamedMember =
        shown.keySet().stream()
            .anyMatch(name -> primitive.equals(groups.get(name)) && isNamed(name));
    return hasNamedMember
        || (!isOmitted && (isNamed(primitive) || (node != null && selection.includes(node))));
  }

  List<NodeRow> create() {
    List<NodeRow> rows = new ArrayList<>();
    for (ObservedNode node : cluster.nodes.values()) {
      List<ServiceRow> services = new ArrayList<>();
      shown.keySet().forEach(primitive -> addServices(node, primitive, services));
      if (!services.isEmpty() || selection.includes(node.name)) {
        List<Span> states =
            node.track.toSpans(from, to, state -> state.name().toLowerCase(Locale.ROOT), UNKNOWN);
        rows.add(new NodeRow(node.name, states, services));
      }
    }
    return rows;
  }

  private void addServices(ObservedNode node, String primitive, List<ServiceRow> rows) {
    ObservedDowntime downtime = shown.get(primitive);
    boolean isPromotable = downtime != null && downtime.wasPromoted();
    node.services.forEach((name, service) -> {
      if (InstanceName.primitiveOf(name).equals(primitive)
          && wasActive(service.track)
          && includes(node.name, name)) {
        List<Span> roles =
            service.track.toSpans(from, to, condition -> label(condition, isPromotable), UNKNOWN);
        rows.add(new ServiceRow(name, groups.getOrDefault(primitive, primitive), false, roles));
      }
    });
  }

  private static @Nullable String label(ServiceCondition condition, boolean isPromotable) {
    if (condition == ServiceCondition.STARTED && isPromotable) {
      return "unpromoted";
    }
    return condition == ServiceCondition.STOPPED ? null : condition.name().toLowerCase(Locale.ROOT);
  }

  /** Returns the services with their downtimes, which count all nodes. */
  String describeDowntime() {
    if (cluster.knownSince > to) {
      return UNKNOWN;
    }
    return shown.isEmpty()
        ? "none"
        : shown.entrySet().stream()
            .map(each -> each.getKey() + " " + each.getValue().describe())
            .collect(Collectors.joining(", "));
  }

  /** Returns a note if services are left out. */
  List<String> describeOmission() {
    return shown.size() == wantedCount
        ? List.of()
        : List.of(
            "The timeline shows the %d of %d services that changed last. Name others to see them."
                .formatted(shown.size(), wantedCount));
  }
}
