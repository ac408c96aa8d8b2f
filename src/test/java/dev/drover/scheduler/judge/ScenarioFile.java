package dev.drover.scheduler.judge;

import dev.drover.scheduler.judge.Cluster.Colocation;
import dev.drover.scheduler.judge.Cluster.Location;
import dev.drover.scheduler.judge.Cluster.Order;
import dev.drover.scheduler.judge.Cluster.Role;
import dev.drover.scheduler.judge.Resource.Kind;
import dev.drover.scheduler.judge.Resource.Service;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Writes a generated cluster and its steps as a scenario file. */
final class ScenarioFile {
  private static final String AGENT = "agent: \"ocf:pacemaker:Dummy\", operations: {monitor: 10s}";
  private static final String PROMOTABLE_AGENT =
      "agent: \"ocf:pacemaker:Stateful\", operations: [{operation: monitor, interval: 10s, role: Unpromoted},"
          + " {operation: monitor, interval: 9s, role: Promoted}]";

  private ScenarioFile() {}

  /** Returns all that comes before the first step. */
  static String head(String name, Cluster cluster) {
    List<String> lines = new ArrayList<>();
    lines.add("scenario: " + name);
    lines.add("quorum: given");
    lines.add("cluster:");
    lines.add(
        "  options: {placement-strategy: %s, symmetric-cluster: %s}"
            .formatted(Cluster.lowerCase(cluster.strategy), !cluster.isOptIn));
    // The judge has no clock: its failures last, as in the CIB of the same cluster. A retry would
    // clear them at a time that depends on how long the steps take.
    lines.add(
        "  defaults: {resource: {migration-threshold: %d, x-drover-retry-after: 0}}"
            .formatted(cluster.failureThreshold));
    lines.add("  nodes:");
    cluster.nodes.forEach(node -> lines.add("    %s: %s".formatted(node, node(cluster, node))));
    lines.add("  resources:");
    lines.add(
        "    - {primitive: %s, agent: \"stonith:fence_ipmilan\"}"
            .formatted(Cluster.FENCING_DEVICE));
    cluster.resources.forEach(resource -> lines.addAll(resource(resource)));
    List<String> constraints = new ArrayList<>();
    Settings.withDevice(cluster, cluster.locations)
        .forEach(location -> constraints.add(location(location)));
    cluster.colocations.forEach(colocation -> constraints.add(colocation(colocation)));
    cluster.orders.forEach(order -> constraints.add(order(order)));
    lines.add(constraints.isEmpty() ? "  constraints: []" : "  constraints:");
    constraints.forEach(constraint -> lines.add("    - " + constraint));
    lines.add("steps:");
    return String.join("\n", lines) + "\n";
  }

  static String step(Step step) {
    List<String> events = new ArrayList<>();
    for (String action : step.interruptedActions()) {
      events.add(
          "{during: {action: %s, optional: true, event: {leader: changes}}}".formatted(action));
    }
    if (step.event() != null) {
      events.add(step.event().yaml());
    }
    return events.isEmpty()
        ? "  - step: the cluster starts\n"
        : "  - when:\n      - " + String.join("\n      - ", events) + "\n";
  }

  private static String node(Cluster cluster, String node) {
    return "{attributes: %s, utilization: %s}"
        .formatted(
            map(Settings.promotionScoresOn(cluster, node)),
            cluster.usesCapacity() ? "{cpu: " + cluster.capacities.get(node) + "}" : "{}");
  }

  private static List<String> resource(Resource resource) {
    Map<String, String> options = Settings.of(resource);
    if (resource.kind == Kind.PRIMITIVE) {
      return List.of("    - " + primitive(resource.first(), options));
    }
    List<String> lines = new ArrayList<>();
    lines.add("    - %s: %s".formatted(resource.isClone() ? "clone" : "group", resource.id));
    lines.add("      options: " + map(options));
    if (resource.isClone()) {
      lines.add("      of: " + primitive(resource.first(), Map.of()));
    } else {
      lines.add("      members:");
      for (Service member : resource.services) {
        lines.add("        - " + primitive(member, Settings.ofMember(member)));
      }
    }
    return lines;
  }

  private static String primitive(Service service, Map<String, String> options) {
    return "{primitive: %s, %s%s%s}"
        .formatted(
            service.id,
            options.isEmpty() ? "" : "options: " + map(options) + ", ",
            service.load == 0 ? "" : "utilization: {cpu: " + service.load + "}, ",
            service.resource.isPromotable() ? PROMOTABLE_AGENT : AGENT);
  }

  static String location(Location location) {
    return "{locate: %s, %son: %s, score: %s, id: %s}"
        .formatted(
            location.target(),
            role("role", location.role()),
            location.node(),
            Cluster.scoreText(location.score()),
            location.id());
  }

  private static String colocation(Colocation colocation) {
    return "{colocate: %s, with: %s, %sscore: %s%s}"
        .formatted(
            colocation.dependent(),
            colocation.primary(),
            role("with-role", colocation.primaryRole()),
            Cluster.scoreText(colocation.score()),
            colocation.hasInfluence() ? "" : ", influence: false");
  }

  private static String order(Order order) {
    return "{order: [%s %s, %s %s]%s%s}"
        .formatted(
            Cluster.lowerCase(order.firstAction()),
            order.first(),
            Cluster.lowerCase(order.thenAction()),
            order.then(),
            order.isMandatory() ? "" : ", kind: Optional",
            order.isSymmetrical() ? "" : ", symmetrical: false");
  }

  private static String role(String key, Role role) {
    return role == Role.ANY ? "" : key + ": " + Cluster.roleText(role) + ", ";
  }

  private static String map(Map<String, String> values) {
    return values.entrySet().stream()
        .map(entry -> entry.getKey() + ": " + entry.getValue())
        .collect(Collectors.joining(", ", "{", "}"));
  }
}
