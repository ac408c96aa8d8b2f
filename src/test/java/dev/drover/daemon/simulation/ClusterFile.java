package dev.drover.daemon.simulation;

import dev.drover.daemon.simulation.Setup.Feature;
import dev.drover.model.config.SafeToRunTwice;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The cluster file of a {@link Setup}, and the edits that an operator makes to it. */
public final class ClusterFile {
  /** A resource with this suffix is another name for the same service. */
  static final String RENAMED = "-b";

  /** Begins the name of the fencing device of one node. */
  private static final String DEVICE_OF = "power-";

  private static final String MARK = SafeToRunTwice.OPTION + ": true";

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
  private String preference = "50";
  private String dbChecks = "";
  private String dbStart = "";
  private String preferredPrimary = "";
  private boolean isWebMarked = true;
  private boolean hasSigner;
  private boolean hasWeb = true;
  private boolean hasGroup;
  private boolean isUngrouped;
  private boolean isVmMonitored = true;

  /** The only edit that applies to a {@link GivenFile}. */
  private boolean hasExtraResource;

  /** Empty until it is written. */
  private String text = "";

  private String edits = "base";

  public ClusterFile(Setup setup) {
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
    if (setup.has(Feature.VALIDATOR)) {
      edit("validator");
    }
    if (setup.has(Feature.SAFE_TWICE)) {
      options.put("fencing-enabled", "false");
    }
    if (setup.has(Feature.GUARDED_UNIT)) {
      edit("x-drover-refuse-foreign-starts=true");
    } else if (setup.has(Feature.UNIT) && !setup.has(Feature.DEFAULT_GUARD)) {
      edit("x-drover-refuse-foreign-starts=false");
    }
    if (setup.has(Feature.RECORDINGS)) {
      webParameters.put("password", Setup.PASSWORD);
    }
  }

  /** Returns the service that a resource controls, under any of its names. */
  static String serviceOf(String resource) {
    if (resource.startsWith(DEVICE_OF)) {
      return "power";
    }
    return resource.endsWith(RENAMED)
        ? serviceOf(resource.substring(0, resource.length() - RENAMED.length()))
        : resource;
  }

  /** Applies edits such as {@code validator+prefer=n1}. An unknown name is a cluster option. */
  public ClusterFile edit(String edits) {
    this.edits += "+" + edits;
    text = "";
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
      case "failure-timeout", "multiple-active", "migration-threshold", "resource-stickiness" ->
          resourceDefaults.put(name, value);
      case "manage" -> {
        options.remove("maintenance-mode");
        webOptions.keySet().removeAll(List.of("is-managed", "maintenance"));
      }
      case "target-role",
          "is-managed",
          "maintenance",
          "requires",
          "x-drover-refuse-foreign-starts" ->
          webOptions.put(name, value);
      case "on-fail" -> onFail.put("monitor", value);
      case "start-on-fail" -> onFail.put("start", value);
      case "stop-on-fail" -> onFail.put("stop", value);
      case "parameters" -> webParameters.put("port", value);
      case "agent" -> webAgent = value;
      case "prefer" -> preferredNode = value;
      case "prefer-primary" -> preferredPrimary = value;
      case "db-start-timeout" -> dbStart = "{operation: start, timeout: %s}, ".formatted(value);
      case "db-check" ->
          dbChecks =
              " checks: {%s: {http: \"http://192.0.2.1/\", startup: 20min}},".formatted(value);
      case "score" -> preference = value;
      case "ban" -> bannedNodes.add(value);
      case "ban-undiscovered" -> undiscoveredNodes.add(value);
      case "rename" -> web += RENAMED;
      case "remove" -> hasWeb = false;
      case "unmark" -> isWebMarked = false;
      case "signer" -> hasSigner = true;
      case "unmonitored-vm" -> isVmMonitored = false;
      case "extra-resource" -> hasExtraResource = true;
      case "ungroup" -> isUngrouped = true;
      case "rename-group" -> group = "pile";
      case "remove-group" -> hasGroup = false;
      default -> options.put(name, value);
    }
  }

  /** Returns the edits that have led to this file. */
  String edits() {
    return edits;
  }

  /** Returns a cluster option, or its default. */
  String option(String name, String defaultValue) {
    return options.getOrDefault(name, defaultValue);
  }

  /** Whether a service has the mark that it is safe to run twice. */
  boolean marks(String service) {
    if (setup.file() != null) {
      List<String> marked = setup.file().markedServices();
      return service.equals("extra") ? !marked.isEmpty() : marked.contains(service);
    }
    return setup.has(Feature.SAFE_TWICE)
        && !service.equals("signer")
        && (isWebMarked || !service.equals("web"));
  }

  boolean marksAllServices() {
    return marks("web") && !hasSigner;
  }

  /** Whether a service is configured, and not disabled. */
  boolean wants(String service) {
    if (isWithWeb(service)) {
      return hasWeb && !"Stopped".equals(webOptions.get("target-role"));
    }
    return hasGroup || !isInStack(service);
  }

  boolean contains(String service) {
    return isWithWeb(service) ? hasWeb : hasGroup || !isInStack(service);
  }

  boolean manages(String service) {
    return !isInMaintenance(service)
        && !(isWithWeb(service) && "false".equals(webOptions.get("is-managed")));
  }

  boolean isInMaintenance(String service) {
    return "true".equals(options.get("maintenance-mode"))
        || (isWithWeb(service) && "true".equals(webOptions.get("maintenance")));
  }

  /** Whether no constraint bans a service from a node. */
  boolean allows(String service, String node) {
    boolean isUndiscovered = hasGroup && !isUngrouped ? isInStack(service) : isWithWeb(service);
    return !(isWithWeb(service) && bannedNodes.contains(node))
        && !(isUndiscovered && undiscoveredNodes.contains(node));
  }

  /** Whether a failure of {@code web} may keep the cluster from stopping it. */
  boolean mayBlock() {
    return onFail.containsValue("block");
  }

  /** Returns whether the cluster must leave a service alone after its monitor has failed. */
  boolean blocksAfterFailedMonitor(String service) {
    return service.equals("web") && "block".equals(onFail.get("monitor"));
  }

  /** Whether a failure of {@code web} may have its node fenced. */
  boolean mayFence() {
    return onFail.containsValue("fence");
  }

  /** Returns the number of failures on a node after which a service waits for a cleanup. */
  int failureLimit(String service) {
    return service.equals("web") && !onFail.isEmpty()
        ? 1
        : Integer.parseInt(resourceDefaults.getOrDefault("migration-threshold", "1000000"));
  }

  /** Returns the name of the resource that controls a service. */
  String resourceOf(String service) {
    return service.equals("web") ? web : service.equals("stack") ? group : service;
  }

  private static boolean isWithWeb(String service) {
    return service.equals("web") || service.equals("vip1");
  }

  private static boolean isInStack(String service) {
    return service.equals("disk") || service.equals("app");
  }

  /** Returns the resource to which the options and constraints of {@code web} belong. */
  private String outerWeb() {
    return setup.has(Feature.VALIDATOR) ? "peer" : web;
  }

  public String text() {
    if (setup.file() != null) {
      String given = hasExtraResource ? setup.file().textWithExtraResource() : setup.file().text();
      return setup.has(Feature.NO_HANDOVER) ? SignerSettings.withoutHandover(given) : given;
    }
    if (text.isEmpty()) {
      text = write() + (setup.has(Feature.WATCHDOG_LEVEL) ? levels() : "");
    }
    return text;
  }

  private String levels() {
    List<String> levels = new ArrayList<>();
    devices()
        .forEach((device, nodes) -> {
          String level =
              "{pattern: '^(" + nodes.replaceAll("[ ,]+", "|") + ")$', level: %d, devices: [%s]}";
          levels.add(level.formatted(1, device));
          levels.add(level.formatted(2, "watchdog"));
        });
    return "fencing:" + sequence(levels) + "\n";
  }

  private String write() {
    return """
    cluster: ring
    options: %s
    defaults: {resource: %s, operation: {timeout: 20s}}
    nodes: [%s]
    resources:%s
    constraints:%s
    """
        .formatted(
            mapping(options),
            allDefaults(),
            setup.nodeNames().stream()
                .filter(node -> !setup.connections().contains(node))
                .collect(Collectors.joining(", ")),
            sequence(resources()),
            sequence(constraints()));
  }

  /** The checkers expect no threshold, retry or stickiness that a story has not asked for. */
  private String allDefaults() {
    Map<String, String> all = new LinkedHashMap<>(resourceDefaults);
    all.putIfAbsent("migration-threshold", "INFINITY");
    all.putIfAbsent("x-drover-retry-after", "0");
    all.putIfAbsent("resource-stickiness", "0");
    return mapping(all);
  }

  /** Returns the stickiness that the instances of a clone have unless a story sets another. */
  private String cloneStickiness() {
    return "resource-stickiness: " + resourceDefaults.getOrDefault("resource-stickiness", "1");
  }

  private List<String> resources() {
    List<String> resources = new ArrayList<>();
    if (hasWeb) {
      resources.add(webResource());
    }
    if (hasSigner) {
      resources.add(primitive("signer", ""));
    }
    if (setup.has(Feature.SAFE_TWICE)) {
      // It keeps its mark, so the pair never becomes one that has merely disabled fencing.
      resources.add(primitive("proxy", ""));
    }
    devices().forEach((name, targets) -> resources.add(device(name, targets)));
    setup.connections().forEach(node -> resources.add(resourceBehind(node)));
    if (hasGroup) {
      List<String> members = List.of(primitive("disk", ""), primitive("app", ""));
      resources.addAll(
          isUngrouped ? members : List.of("{group: %s, members: %s}".formatted(group, members)));
    }
    if (setup.has(Feature.VALIDATOR)) {
      resources.add(
          "{group: citizen, members: [%s, %s]}"
              .formatted(primitive("vip2", ""), primitive("spare", "").replace("10s", "1min")));
    } else if (setup.has(Feature.ANTI_COLOCATION)) {
      resources.add(primitive("spare", ""));
    }
    if (setup.has(Feature.ORDERED_CLONES)) {
      resources.add(
          "{clone: queues, options: {%s}, of: %s}"
              .formatted(cloneStickiness(), primitive("queue", "")));
      resources.add(
          "{clone: workers, options: {%s}, of: %s}"
              .formatted(cloneStickiness(), primitive("worker", "")));
    }
    if (setup.has(Feature.PROMOTABLE)) {
      resources.add(
          "{clone: db-clone, options: {promotable: true, notify: %s, %s}, of: {primitive: db, "
                  .formatted(!setup.has(Feature.READY_SPARES), cloneStickiness())
              + (setup.has(Feature.CHECKS)
                  ? SimulatedRequests.ROLES
                  : "agent: \"ocf:simulated:database\",")
              + dbChecks
              + " operations: ["
              + dbStart
              + "{operation: monitor, interval: 9s, role: Promoted}, {operation: monitor, interval: 10s, role: Unpromoted}]}}");
      resources.add(primitive("address", ""));
    }
    return resources;
  }

  private String webResource() {
    String primitive =
        "primitive: %s, agent: \"%s:%s\", operations: %s"
                .formatted(
                    web,
                    setup.has(Feature.UNIT) ? "systemd" : "ocf:simulated",
                    webAgent,
                    webOperations())
            + (setup.has(Feature.CHECKS) ? SimulatedRequests.CHECKS : "");
    String parameters = webParameters.isEmpty() ? "" : ", parameters: " + mapping(webParameters);
    if (setup.has(Feature.VALIDATOR)) {
      return "{group: peer, options: %s, members: [%s, {%s%s%s}]}"
          .formatted(
              mapping(webOptions), primitive("vip1", ""), primitive, parameters, markOf("web"));
    }
    Map<String, String> own = new LinkedHashMap<>(webOptions);
    if (marks("web")) {
      own.put(SafeToRunTwice.OPTION, "true");
    }
    return "{%s, options: %s%s}".formatted(primitive, mapping(own), parameters);
  }

  /** Returns the nodes that each fencing device can fence. */
  private Map<String, String> devices() {
    Map<String, String> devices = new LinkedHashMap<>();
    if (setup.has(Feature.SAFE_TWICE)) {
      return devices;
    }
    if (!setup.has(Feature.WATCHDOGS)
        || setup.has(Feature.WATCHDOG_LEVEL)
        || setup.voterNames().size() < 3) {
      Stream.concat(setup.nodeNames().stream(), setup.spares().stream())
          .filter(node -> !setup.isGuest(node))
          .forEach(node ->
              devices.merge(
                  setup.has(Feature.VALIDATOR) && setup.memberNames().contains(node)
                      ? DEVICE_OF + node
                      : "power",
                  node,
                  (others, next) -> others + "," + next));
    }
    return devices;
  }

  private String device(String name, String targets) {
    return "{primitive: %s, agent: \"stonith:fence_simulated\", parameters: {pcmk_host_list: \"%s\"%s}}"
        .formatted(name, targets, setup.has(Feature.DEVICE_DELAY) ? ", pcmk_delay_base: 25s" : "");
  }

  private String webOperations() {
    String interval = setup.has(Feature.VALIDATOR) ? "1min" : "10s";
    if (onFail.isEmpty()) {
      return "{monitor: %s}".formatted(interval);
    }
    return Stream.of("monitor", "start", "stop")
        .filter(task -> task.equals("monitor") || onFail.containsKey(task))
        .map(task ->
            "{operation: %s%s%s}"
                .formatted(
                    task,
                    task.equals("monitor") ? ", interval: " + interval : "",
                    onFail.containsKey(task) ? ", on-fail: " + onFail.get(task) : ""))
        .toList()
        .toString();
  }

  private List<String> constraints() {
    List<String> constraints = new ArrayList<>();
    if (hasWeb) {
      constraints.add(
          "{locate: %s, on: %s, score: %s}".formatted(outerWeb(), preferredNode, preference));
      bannedNodes.forEach(node ->
          constraints.add("{locate: %s, on: %s, score: -INFINITY}".formatted(outerWeb(), node)));
    }
    for (String node : undiscoveredNodes) {
      constraints.add(
          "{locate: %s, on: %s, score: -INFINITY, discovery: never}"
              .formatted(hasGroup && !isUngrouped ? group : outerWeb(), node));
    }
    if (hasGroup && isUngrouped) {
      constraints.add("{colocate: app, with: disk, score: INFINITY}");
      constraints.add("{order: [start disk, start app]}");
    }
    if (hasWeb && setup.services().contains("spare")) {
      String spare = setup.has(Feature.VALIDATOR) ? "citizen" : "spare";
      String order = "{order: [stop %s, start %s], symmetrical: false}";
      constraints.add("{colocate: %s, with: %s, score: -INFINITY}".formatted(spare, outerWeb()));
      constraints.add(order.formatted(spare, outerWeb()));
      constraints.add(order.formatted(outerWeb(), spare));
    }
    devices()
        .forEach((name, target) -> {
          if (name.startsWith(DEVICE_OF)) {
            constraints.add("{locate: %s, on: %s, score: -INFINITY}".formatted(name, target));
          }
        });
    if (setup.has(Feature.ORDERED_CLONES)) {
      constraints.add("{order: [queues, workers]}");
    }
    if (setup.has(Feature.PROMOTABLE)) {
      constraints.add("{colocate: address, with: db-clone, with-role: Promoted, score: INFINITY}");
      constraints.add("{order: [promote db-clone, start address]}");
      if (!preferredPrimary.isEmpty()) {
        constraints.add(
            "{locate: db-clone, on: %s, role: Promoted, score: 500}".formatted(preferredPrimary));
      }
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
            .replace(
                "{monitor: 10s}",
                isVmMonitored ? "{monitor: 10s}" : "{monitor: {interval: 10s, enabled: false}}")
        : "{primitive: %s, agent: \"ocf:pacemaker:remote\", operations: {monitor: 30s}%s}"
            .formatted(
                node,
                setup.has(Feature.RECONNECT_INTERVAL)
                    ? ", parameters: {reconnect_interval: 30s}"
                    : "");
  }

  private String markOf(String service) {
    return marks(service) ? ", options: {" + MARK + "}" : "";
  }

  private String primitive(String name, String more) {
    return "{primitive: %s, agent: \"ocf:simulated:service\", operations: {monitor: 10s}%s}"
        .formatted(name, more + markOf(name));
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
