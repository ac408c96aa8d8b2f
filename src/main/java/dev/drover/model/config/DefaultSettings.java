package dev.drover.model.config;

import static dev.drover.model.config.OperationOptions.ON_FAIL;

import dev.drover.model.AgentId;
import dev.drover.model.CheckOptions;
import dev.drover.model.DurationParser;
import dev.drover.model.ResourceKind;
import dev.drover.model.Role;
import dev.drover.model.RoleCommand;
import dev.drover.model.Score;
import dev.drover.model.config.ResourceConfig.GuestNodeConfig;
import dev.drover.model.config.ResourceConfig.OperationConfig;
import dev.drover.model.task.Task;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the options and monitors that a service of a cluster file has unless it states others. A
 * CIB has Pacemaker's defaults instead.
 */
public final class DefaultSettings {
  public static final String STICKINESS = "resource-stickiness";
  public static final String THRESHOLD = "migration-threshold";
  public static final String RETRY_AFTER = "x-drover-retry-after";

  /** The number of failures after which a service leaves a node. */
  public static final int FAILURES_PER_NODE = 3;

  /** The defaults of a configuration that is no cluster file. */
  public static final DefaultSettings NONE = new DefaultSettings();

  private static final int MONITOR_SECONDS = 10;

  private final Map<String, Map<String, String>> options = new HashMap<>();
  private final Map<String, List<OperationConfig>> monitors = new HashMap<>();
  private final Set<String> cloned = new HashSet<>();
  private final Set<String> blockingStops = new HashSet<>();

  private DefaultSettings() {}

  /** Returns the defaults that are in force. */
  public static DefaultSettings of(Configuration configuration) {
    return configuration.fileDefaults() == null ? NONE : asClusterFile(configuration);
  }

  /** Returns the defaults that a configuration would have as a cluster file. */
  static DefaultSettings asClusterFile(Configuration configuration) {
    DefaultSettings settings = new DefaultSettings();
    Map<String, String> general = SettingSet.combine(configuration.resourceDefaults());
    Set<String> followed = findFollowed(configuration);
    Set<String> companions = Companions.in(configuration);
    for (ResourceConfig resource : configuration.resources()) {
      if (isService(resource)) {
        settings.addOptions(resource, optionsOf(resource, general, followed), companions);
        settings.addMonitors(resource, general, isPromotableClone(resource, general));
      } else if (resource.kind() == ResourceKind.PRIMITIVE) {
        settings.options.put(resource.id(), Map.of(STICKINESS, "1"));
      }
    }
    if (configuration.allResources().anyMatch(SignerOptions::areSetIn)
        || SignerOptions.areSetIn(general)) {
      settings.addSidecars(configuration);
    }
    return settings;
  }

  /** A sidecar neither moves its signer, nor has the signer's node fenced without need. */
  private void addSidecars(Configuration configuration) {
    Sidecars search = new Sidecars(configuration);
    Set<String> sidecars = search.find();
    for (ResourceConfig resource : configuration.allResources().toList()) {
      Set<String> primitives = DependencyChains.primitivesIn(resource);
      if (!primitives.isEmpty() && sidecars.containsAll(primitives)) {
        Map<String, String> values = new LinkedHashMap<>(optionsOf(resource.id()));
        values.put(Sidecars.CRITICAL, "false");
        options.put(resource.id(), values);
      }
    }
    if (!SettingSet.combine(configuration.operationDefaults()).containsKey(ON_FAIL)) {
      configuration.resources().stream()
          .map(outermost ->
              outermost.selfAndDescendants().filter(DefaultSettings::runsService).toList())
          .filter(primitives -> primitives.size() == 1)
          .map(primitives -> primitives.get(0))
          .filter(each -> sidecars.contains(each.id()) && !search.isStopAwaited(each))
          .forEach(each -> blockingStops.add(each.id()));
    }
  }

  /** A device fences whether or not it runs, and a node's connection has its own recovery. */
  private static boolean isService(ResourceConfig outermost) {
    return outermost.kind() != ResourceKind.BUNDLE
        && outermost.selfAndDescendants().anyMatch(DefaultSettings::runsService);
  }

  private static boolean runsService(ResourceConfig resource) {
    AgentId agent = resource.agent();
    return agent != null && !agent.isFenceDevice() && !agent.isRemoteConnection();
  }

  /** Returns the resources with which another one must run. */
  private static Set<String> findFollowed(Configuration configuration) {
    Set<String> names = new HashSet<>();
    for (ColocationConstraint colocation : configuration.colocations()) {
      if (colocation.primary() != null && Score.INFINITY.equals(colocation.score())) {
        names.add(colocation.primary());
      }
    }
    return names;
  }

  private static Map<String, String> optionsOf(
      ResourceConfig outermost, Map<String, String> general, Set<String> followed) {
    Map<String, String> values = new LinkedHashMap<>();
    // The rules give the instances of every clone this stickiness.
    if (outermost.kind() != ResourceKind.CLONE) {
      values.put(STICKINESS, "1");
    }
    if (gainsByLeaving(outermost, general, followed)) {
      values.put(THRESHOLD, Integer.toString(FAILURES_PER_NODE));
    }
    values.put(RETRY_AFTER, "10s");
    return values;
  }

  /**
   * Whether a service should give up a node on which it keeps failing. A database would lose its
   * primary, and another clone only an instance, unless that lets its dependents move. The host of
   * a guest node would count the failures of that node's connection.
   */
  private static boolean gainsByLeaving(
      ResourceConfig outermost, Map<String, String> general, Set<String> followed) {
    if (outermost.kind() == ResourceKind.CLONE) {
      return !isPromotableClone(outermost, general)
          && outermost.selfAndDescendants().anyMatch(part -> followed.contains(part.id()));
    }
    return outermost.selfAndDescendants().allMatch(part -> GuestNodeConfig.of(part).isEmpty());
  }

  private static Map<String, String> inherit(ResourceConfig resource, Map<String, String> outer) {
    Map<String, String> values = new HashMap<>(outer);
    values.putAll(SettingSet.combine(resource.meta()));
    return values;
  }

  static boolean isPromotableClone(ResourceConfig outermost, Map<String, String> general) {
    return outermost.kind() == ResourceKind.CLONE
        && ResourceConfig.isPromotable(inherit(outermost, general));
  }

  private void addOptions(
      ResourceConfig outermost, Map<String, String> values, Set<String> companions) {
    Map<String, String> withoutThreshold = new LinkedHashMap<>(values);
    withoutThreshold.remove(THRESHOLD);
    for (String part : outermost.selfAndDescendants().map(ResourceConfig::id).toList()) {
      options.put(part, companions.contains(part) ? withoutThreshold : values);
      if (outermost.kind() == ResourceKind.CLONE) {
        cloned.add(part);
      }
    }
  }

  private void addMonitors(ResourceConfig resource, Map<String, String> outer, boolean promotable) {
    Map<String, String> stated = inherit(resource, outer);
    resource.members().forEach(member -> addMonitors(member, stated, promotable));
    if (!runsService(resource) || needsMonitorAtOnce(stated)) {
      return;
    }
    List<OperationConfig> all = new ArrayList<>(resource.operations());
    addMonitorIfMissing(resource.id(), all, false);
    if (promotable) {
      addMonitorIfMissing(resource.id(), all, true);
    }
    monitors.put(resource.id(), List.copyOf(all.subList(resource.operations().size(), all.size())));
  }

  /** Whether a primitive has checks or role commands, which give it monitors even in a CIB. */
  public static boolean needsMonitorAtOnce(Map<String, String> options) {
    return options.keySet().stream()
        .anyMatch(name ->
            name.startsWith(RoleCommand.PREFIX) || CheckOptions.belongsToMonitor(name, options));
  }

  private static void addMonitorIfMissing(
      String primitive, List<OperationConfig> operations, boolean isPromoted) {
    List<OperationConfig> recurring =
        operations.stream()
            .filter(each -> Task.MONITOR.matches(each.name()) && intervalMs(each) > 0)
            .toList();
    if (recurring.stream().anyMatch(monitor -> covers(monitor, isPromoted))) {
      return;
    }
    Set<Long> used =
        recurring.stream().map(DefaultSettings::intervalMs).collect(Collectors.toSet());
    int seconds = MONITOR_SECONDS;
    while (used.contains(seconds * 1000L)) {
      seconds++;
    }
    operations.add(
        new OperationConfig(
            "%s-monitor-%ds".formatted(primitive, seconds),
            Task.MONITOR.text(),
            seconds + "s",
            isPromoted ? Map.of("role", Role.PROMOTED.label()) : Map.of(),
            List.of(),
            List.of()));
  }

  private static boolean covers(OperationConfig monitor, boolean isPromoted) {
    String general = SettingSet.combine(monitor.meta()).getOrDefault("role", "");
    Role role = Role.parse(monitor.attributes().getOrDefault("role", general)).orElse(Role.STARTED);
    return role != Role.STOPPED && (role == Role.PROMOTED) == isPromoted;
  }

  private static long intervalMs(OperationConfig operation) {
    return DurationParser.parseMillisOrZero(operation.interval());
  }

  /** Returns the options of a resource that apply where nothing else sets them. */
  public Map<String, String> optionsOf(String resource) {
    return options.getOrDefault(resource, Map.of());
  }

  /** Whether a resource is part of a cloned service. */
  public boolean isCloned(String resource) {
    return cloned.contains(resource);
  }

  /** Returns the stated operations of a primitive, with its default response to a failed stop. */
  public List<OperationConfig> withStopResponse(ResourceConfig primitive) {
    if (!blockingStops.contains(primitive.id())) {
      return primitive.operations();
    }
    List<OperationConfig> operations = new ArrayList<>(primitive.operations());
    if (operations.stream().noneMatch(each -> Task.STOP.matches(each.name()))) {
      operations.add(OperationConfig.of(primitive.id() + "-stop", Task.STOP.text(), "0", null));
    }
    operations.replaceAll(each -> Task.STOP.matches(each.name()) ? blockByDefault(each) : each);
    return operations;
  }

  private static OperationConfig blockByDefault(OperationConfig stop) {
    Map<String, String> attributes = new LinkedHashMap<>(stop.attributes());
    if (!SettingSet.combine(stop.meta()).containsKey(ON_FAIL)) {
      attributes.putIfAbsent(ON_FAIL, "block");
    }
    return new OperationConfig(
        stop.id(), stop.name(), stop.interval(), attributes, stop.meta(), stop.parameters());
  }

  /** Returns a monitor for each role for which a primitive states none. */
  public List<OperationConfig> monitorsOf(String primitive) {
    return monitors.getOrDefault(primitive, List.of());
  }

  /** Whether a primitive has the monitor with this interval only by default. */
  public boolean hasMonitor(String primitive, long intervalMs) {
    return monitorsOf(primitive).stream().anyMatch(monitor -> intervalMs(monitor) == intervalMs);
  }
}
