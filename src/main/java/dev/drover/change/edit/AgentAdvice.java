package dev.drover.change.edit;

import dev.drover.change.edit.OperationChanges.NamedOperation;
import dev.drover.format.xml.AgentMetadata;
import dev.drover.format.xml.AgentMetadata.Action;
import dev.drover.format.yaml.OperationReader;
import dev.drover.model.AgentId;
import dev.drover.model.DurationParser;
import dev.drover.model.Role;
import dev.drover.model.task.Task;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The operations and options that an agent advises for a new resource, as {@code pcs} uses them.
 */
public final class AgentAdvice {
  /** The advice of an agent whose metadata are unavailable. */
  public static final AgentAdvice NONE = new AgentAdvice(List.of(), false, true);

  private static final String MONITOR = Task.MONITOR.text();
  private static final String INTERVAL = "interval";

  /** Actions that are not part of running a resource. */
  private static final Set<String> IGNORED_ACTIONS = Set.of("meta-data", "validate-all");

  private final List<NamedOperation> operations;
  private final boolean providesUnfencing;
  private final boolean isMissing;

  private AgentAdvice(
      List<NamedOperation> operations, boolean providesUnfencing, boolean isMissing) {
    this.isMissing = isMissing;
    this.operations = operations;
    this.providesUnfencing = providesUnfencing;
  }

  /** Returns whether an agent describes itself. For others, see {@link #forService}. */
  public static boolean hasMetadata(AgentId agent) {
    return agent.standard().equals("ocf") || agent.isFenceDevice();
  }

  /**
   * Returns the advice for a service without metadata. Only an init script gets timeouts, because
   * the nodes ask a unit or a Compose project for its own.
   */
  public static AgentAdvice forService(AgentId agent) {
    if (!agent.standard().equals("lsb")) {
      return new AgentAdvice(
          List.of(new NamedOperation(MONITOR, Map.of(INTERVAL, "1min"))), false, false);
    }
    String timeout = "15s";
    Map<String, String> monitor = new LinkedHashMap<>();
    monitor.put(INTERVAL, "15s");
    monitor.put("timeout", timeout);
    return new AgentAdvice(
        List.of(
            new NamedOperation(Task.START.text(), Map.of("timeout", timeout)),
            new NamedOperation(Task.STOP.text(), Map.of("timeout", timeout)),
            new NamedOperation(MONITOR, monitor)),
        false,
        false);
  }

  /** Reads the advice in an agent's metadata. For a fencing device, only its monitor counts. */
  public static AgentAdvice read(AgentId agent, AgentMetadata metadata) {
    List<Action> actions = metadata.actions();
    List<NamedOperation> operations = new ArrayList<>();
    Set<String> usedIntervals = new HashSet<>();
    for (Action action : actions) {
      String name = action.name();
      boolean isUsed =
          agent.isFenceDevice()
              ? name.equals(MONITOR)
              : OperationReader.NAMES.contains(name) && !IGNORED_ACTIONS.contains(name);
      if (isUsed) {
        NamedOperation operation = toOperation(action, usedIntervals);
        if (!operation.settings().isEmpty()) {
          operations.add(operation);
        }
      }
    }
    return new AgentAdvice(
        operations,
        agent.isFenceDevice() && actions.stream().anyMatch(AgentAdvice::isUnfencing),
        false);
  }

  private static boolean isUnfencing(Action action) {
    return action.name().equals("on") && action.isTrue("on_target") && action.isTrue("automatic");
  }

  /**
   * Converts an action, without the values that are invalid.
   *
   * @param usedIntervals the names and intervals of earlier operations; this one is added
   */
  private static NamedOperation toOperation(Action action, Set<String> usedIntervals) {
    String name = action.name();
    String interval = action.get(INTERVAL);
    if (DurationParser.parse(interval).isEmpty()) {
      interval = name.equals(MONITOR) ? "1min" : "0";
    }
    // Results are recorded by name and interval, so monitors for two roles need different ones.
    long millis = DurationParser.parseMillisOrZero(interval);
    boolean isRepeated = false;
    while (!usedIntervals.add(name + " " + millis)) {
      isRepeated = true;
      millis += 1000;
    }
    Map<String, String> settings = new LinkedHashMap<>();
    if (name.equals(MONITOR) || (millis > 0 && !isRepeated)) {
      settings.put(INTERVAL, isRepeated ? millis / 1000 + "s" : interval);
    } else if (isRepeated) {
      return new NamedOperation(name, Map.of());
    }
    for (String option : List.of("timeout", "start-delay")) {
      String value = action.get(option);
      if (DurationParser.parseMillisOrZero(value) > 0) {
        settings.put(option, value);
      }
    }
    Role.parse(action.get("role")).ifPresent(role -> settings.put("role", role.label()));
    String depth = action.get("depth");
    if (!depth.equals("0") && !depth.isEmpty()) {
      settings.put("OCF_CHECK_LEVEL", depth);
    }
    return new NamedOperation(name, settings);
  }

  /** Returns this advice without other operations than monitors. */
  public AgentAdvice onlyMonitors() {
    return new AgentAdvice(
        operations.stream().filter(operation -> operation.name().equals(MONITOR)).toList(),
        providesUnfencing,
        isMissing);
  }

  boolean isMissing() {
    return isMissing;
  }

  boolean providesUnfencing() {
    return providesUnfencing;
  }

  /** Adds the advice for all names that a command does not use. The result contains a monitor. */
  List<NamedOperation> complete(List<NamedOperation> given) {
    List<NamedOperation> all = new ArrayList<>(given);
    for (NamedOperation advised : operations) {
      if (given.stream().noneMatch(operation -> operation.name().equals(advised.name()))) {
        all.add(new NamedOperation(advised.name(), new LinkedHashMap<>(advised.settings())));
      }
    }
    if (all.stream().noneMatch(operation -> operation.name().equals(MONITOR))) {
      all.add(new NamedOperation(MONITOR, new LinkedHashMap<>()));
    }
    return all;
  }
}
