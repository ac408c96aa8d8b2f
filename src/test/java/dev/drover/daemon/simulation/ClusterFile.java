package dev.drover.daemon.simulation;

import dev.drover.daemon.simulation.Setup.Feature;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The cluster file of a {@link Setup}, and the edits that an operator makes to it. */
final class ClusterFile {
  /** A resource with this suffix is another name for the same service. */
  private static final String RENAMED = "-b";

  private final Setup setup;
  private final Map<String, String> options = new LinkedHashMap<>();
  private final Map<String, String> resourceDefaults = new LinkedHashMap<>();
  private final Map<String, String> webOptions = new LinkedHashMap<>(Map.of("priority", "10"));
  private final Map<String, String> webParameters = new LinkedHashMap<>();

  /** The value of {@code on-fail} for each operation of {@code web}. */
  private final Map<String, String> onFail = new LinkedHashMap<>();

  private final List<String> bannedNodes = new ArrayList<>();
  private final List<String> undiscoveredNodes = new ArrayList<>();
  private String web = "web";
  private String webAgent = "service";
  private String group = "stack";
  private String preferredNode;
  private boolean hasWeb = true;
  private boolean hasGroup;
  private boolean isUngrouped;

  ClusterFile(Setup setup) {
    this.setup = setup;
    preferredNode = setup.nodeNames().get(setup.nodeNames().size() - 1);
    hasGroup = setup.has(Feature.GROUP);
    options.put("fencing-action", setup.has(Feature.FENCING_OFF) ? "\"off\"" : "reboot");
    if (setup.has(Feature.PRIORITY_DELAY)) {
      options.put("priority-fencing-delay", "15s");
    }
    if (setup.has(Feature.POWER_CHECK)) {
      options.put("priority-fencing-power-check", "true");
    }
    if (setup.has(Feature.WATCHDOGS)) {
      options.put("fencing-watchdog-timeout", "-1");
    }
    if (setup.has(Feature.RECORDINGS)) {
      webParameters.put("password", Setup.PASSWORD);
    }
  }

  /** Returns the service that a resource controls, under any of its names. */
  static String serviceOf(String resource) {
    return resource.endsWith(RENAMED)
        ? resource.substring(0, resource.length() - RENAMED.length())
        : resource;
  }

  /** Applies edits such as {@code validator+prefer=n1}. An unknown name is a cluster option. */
  ClusterFile edit(String edits) {
    for (String edit : edits.split("\\+", -1)) {
      String[] parts = edit.split("=", 2);
      edit(parts[0], parts.length > 1 ? parts[1] : "");
    }
    return this;
  }

  private void edit(String name, String value) {
    switch (name) {
      case "base" -> {}
      case "validator" -> {
        resourceDefaults.put("resource-stickiness", "100");
        resourceDefaults.put("migration-threshold", "3");
      }
      case "failure-timeout", "multiple-active" -> resourceDefaults.put(name, value);
      case "target-role", "is-managed", "maintenance", "requires" -> webOptions.put(name, value);
      case "on-fail" -> onFail.put("monitor", value);
      case "start-on-fail" -> onFail.put("start", value);
      case "stop-on-fail" -> onFail.put("stop", value);
      case "parameters" -> webParameters.put("port", value);
      case "agent" -> webAgent = value;
      case "prefer" -> preferredNode = value;
      case "ban" -> bannedNodes.add(value);
      case "ban-undiscovered" -> undiscoveredNodes.add(value);
      case "rename" -> web += RENAMED;
      case "remove" -> hasWeb = false;
      case "ungroup" -> isUngrouped = true;
      case "rename-group" -> group = "pile";
      case "remove-group" -> hasGroup = false;
      default -> options.put(name, value);
    }
  }

  String text() {
    return """
        cluster: ring
        options: %s
        defaults: {%soperation: {timeout: 20s}}
        nodes: [%s]
        resources:%s
        constraints:%s
        """
        .formatted(
            mapping(options),
            resourceDefaults.isEmpty() ? "" : "resource: " + mapping(resourceDefaults) + ", ",
            setup.nodeNames().stream()
                .filter(node -> !setup.connections().contains(node))
                .collect(Collectors.joining(", ")),
            sequence(resources()),
            sequence(constraints()));
  }

  private List<String> resources() {
    List<String> resources = new ArrayList<>();
    if (hasWeb) {
      resources.add(
          "{primitive: %s, agent: \"ocf:simulated:%s\", operations: %s, options: %s%s}"
              .formatted(
                  web,
                  webAgent,
                  webOperations(),
                  mapping(webOptions),
                  webParameters.isEmpty() ? "" : ", parameters: " + mapping(webParameters)));
    }
    if (!setup.has(Feature.WATCHDOGS) || setup.voterNames().size() < 3) {
      resources.add(
          "{primitive: power, agent: \"stonith:fence_simulated\", parameters: {pcmk_host_list: \"%s\"%s}}"
              .formatted(
                  Stream.concat(setup.nodeNames().stream(), setup.spares().stream())
                      .filter(node -> !setup.isGuest(node))
                      .collect(Collectors.joining(",")),
                  setup.has(Feature.DEVICE_DELAY) ? ", pcmk_delay_base: 25s" : ""));
    }
    setup.connections().forEach(node -> resources.add(resourceBehind(node)));
    if (hasGroup) {
      List<String> members = List.of(primitive("disk", ""), primitive("app", ""));
      resources.addAll(
          isUngrouped ? members : List.of("{group: %s, members: %s}".formatted(group, members)));
    }
    if (setup.has(Feature.ANTI_COLOCATION)) {
      resources.add(primitive("spare", ""));
    }
    if (setup.has(Feature.PROMOTABLE)) {
      resources.add(
          "{clone: db-clone, options: {promotable: true, notify: true}, of: {primitive: db, agent: \"ocf:simulated:database\","
              + " operations: [{operation: monitor, interval: 9s, role: Promoted}, {operation: monitor, interval: 10s, role: Unpromoted}]}}");
      resources.add(primitive("address", ""));
    }
    return resources;
  }

  private String webOperations() {
    if (onFail.isEmpty()) {
      return "{monitor: 10s}";
    }
    return Stream.of("monitor", "start", "stop")
        .filter(task -> task.equals("monitor") || onFail.containsKey(task))
        .map(
            task ->
                "{operation: %s%s%s}"
                    .formatted(
                        task,
                        task.equals("monitor") ? ", interval: 10s" : "",
                        onFail.containsKey(task) ? ", on-fail: " + onFail.get(task) : ""))
        .toList()
        .toString();
  }

  private List<String> constraints() {
    List<String> constraints = new ArrayList<>();
    if (hasWeb) {
      constraints.add("{locate: %s, on: %s, score: 50}".formatted(web, preferredNode));
      bannedNodes.forEach(
          node -> constraints.add("{locate: %s, on: %s, score: -INFINITY}".formatted(web, node)));
    }
    for (String node : undiscoveredNodes) {
      constraints.add(
          "{locate: %s, on: %s, score: -INFINITY, discovery: never}"
              .formatted(hasGroup && !isUngrouped ? group : web, node));
    }
    if (hasGroup && isUngrouped) {
      constraints.add("{colocate: app, with: disk, score: INFINITY}");
      constraints.add("{order: [start disk, start app]}");
    }
    if (hasWeb && setup.has(Feature.ANTI_COLOCATION)) {
      constraints.add("{colocate: spare, with: %s, score: -INFINITY}".formatted(web));
      constraints.add("{order: [stop spare, start %s], symmetrical: false}".formatted(web));
      constraints.add("{order: [stop %s, start spare], symmetrical: false}".formatted(web));
    }
    if (setup.has(Feature.PROMOTABLE)) {
      constraints.add("{colocate: address, with: db-clone, with-role: Promoted, score: INFINITY}");
      constraints.add("{order: [promote db-clone, start address]}");
    }
    return constraints;
  }

  /** Returns the resource that makes a worker node a remote or guest node. */
  private String resourceBehind(String node) {
    return setup.isGuest(node)
        ? primitive(
            Setup.VM,
            ", options: {remote-node: %s, remote-connect-timeout: 20s, allow-migrate: %s}"
                .formatted(node, setup.has(Feature.LIVE_MIGRATION)))
        : "{primitive: %s, agent: \"ocf:pacemaker:remote\", operations: {monitor: 30s}%s}"
            .formatted(
                node,
                setup.has(Feature.RECONNECT_INTERVAL)
                    ? ", parameters: {reconnect_interval: 30s}"
                    : "");
  }

  private static String primitive(String name, String more) {
    return "{primitive: %s, agent: \"ocf:simulated:service\", operations: {monitor: 10s}%s}"
        .formatted(name, more);
  }

  private static String mapping(Map<String, String> values) {
    return values.entrySet().stream()
        .map(entry -> entry.getKey() + ": " + entry.getValue())
        .collect(Collectors.joining(", ", "{", "}"));
  }

  private static String sequence(List<String> items) {
    return items.isEmpty() ? " []" : "\n  - " + String.join("\n  - ", items);
  }
}
