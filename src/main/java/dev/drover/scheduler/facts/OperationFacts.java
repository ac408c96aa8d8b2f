package dev.drover.scheduler.facts;

import dev.drover.model.CheckOptions;
import dev.drover.model.DurationParser;
import dev.drover.model.Role;
import dev.drover.model.RoleCommand;
import dev.drover.model.config.DefaultSettings;
import dev.drover.model.config.ResourceConfig.OperationConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.model.fact.DuplicateOperation;
import dev.drover.model.fact.Operation;
import dev.drover.model.signer.OtherSignerCodes;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.scheduler.conditions.ConditionContext;
import dev.drover.scheduler.conditions.SettingResolver;
import dev.drover.scheduler.facts.ResourceDefinitions.MapInterner;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Creates one fact for each operation, with its options resolved. */
public final class OperationFacts {
  private static final long IMPLIED_MONITOR_MS = 10_000;

  private final List<SettingSet> defaults;
  private final Instant now;

  /** The operations by the primitive's number; each primitive has few. */
  private final List<List<Operation>> operationsByPrimitive = new ArrayList<>();

  private final List<Object> newFacts = new ArrayList<>();
  private final MapInterner optionInterner = new MapInterner();

  OperationFacts(List<SettingSet> defaults, Instant now) {
    this.defaults = defaults;
    this.now = now;
  }

  /** Returns the name of an operation in facts: a monitor without an interval is a probe. */
  static String factName(String operation, long intervalMs) {
    return intervalMs == 0 && Task.MONITOR.matches(operation) ? Task.PROBE.text() : operation;
  }

  /**
   * Creates all operations configured for a primitive. If two have the same name and interval, the
   * first one counts.
   */
  void addConfigured(PrimitiveDefinition primitive) {
    for (OperationConfig operation : primitive.operations()) {
      long interval = DurationParser.parseMillisOrZero(operation.interval());
      Operation first = find(primitive, factName(operation.name(), interval), interval);
      if (first == null) {
        add(
            primitive,
            createOperation(primitive, operation.id(), operation.name(), interval, operation));
      } else if (!first.id().equals(operation.id())) {
        newFacts.add(
            new DuplicateOperation(
                primitive.name(), factName(operation.name(), interval), interval));
      }
    }
    if (DefaultSettings.needsMonitorAtOnce(primitive.options())) {
      addMonitorIfMissing(primitive, false);
      if (primitive.isInClone()) {
        addMonitorIfMissing(primitive, true);
      }
    }
  }

  /** Adds a monitor for a role, because checks and role queries run only with one. */
  private void addMonitorIfMissing(PrimitiveDefinition primitive, boolean isPromoted) {
    if (monitors(primitive, isPromoted).findAny().isEmpty()) {
      String name = Task.MONITOR.text();
      long interval = IMPLIED_MONITOR_MS;
      while (find(primitive, name, interval) != null) {
        interval += 1000;
      }
      Map<String, String> options = isPromoted ? Map.of("role", "Promoted") : Map.of();
      var config = new OperationConfig("", name, interval + "ms", options, List.of(), List.of());
      add(primitive, createOperation(primitive, "", name, interval, config));
    }
  }

  private Stream<Operation> monitors(PrimitiveDefinition primitive, boolean isPromoted) {
    return operationsOf(primitive).stream()
        .filter(each -> each.configured() && each.recurs() && Task.MONITOR.matches(each.name()))
        .filter(
            each -> each.role() != Role.STOPPED && (each.role() == Role.PROMOTED) == isPromoted);
  }

  /**
   * Adds checks, role commands and exit codes to the parameters of a monitor, so that a change
   * restarts the monitor, and not the service. Only the first enabled monitor of each role runs the
   * checks.
   */
  Map<String, String> withChecks(
      PrimitiveDefinition primitive, Operation operation, Map<String, String> parameters) {
    Map<String, String> all = new LinkedHashMap<>(parameters);
    primitive
        .options()
        .forEach((name, value) -> {
          if (name.startsWith(RoleCommand.PREFIX)
              || name.equals(OtherSignerCodes.OPTION)
              || (CheckOptions.belongsToMonitor(name, primitive.options())
                  && runsChecks(primitive, operation))) {
            all.put(name, value);
          }
        });
    return all;
  }

  boolean runsChecks(PrimitiveDefinition primitive, Operation operation) {
    return monitors(primitive, operation.role() == Role.PROMOTED)
        .filter(each -> !each.isOff("enabled"))
        .limit(1)
        .anyMatch(operation::equals);
  }

  /** Returns an operation with its options, and creates it if it is not configured. */
  public Operation findOrCreate(PrimitiveDefinition primitive, TaskName task, long intervalMs) {
    Operation found = find(primitive, factName(task.text(), intervalMs), intervalMs);
    if (found == null) {
      found = createOperation(primitive, "", task.text(), intervalMs, null);
      add(primitive, found);
    }
    return found;
  }

  private @Nullable Operation find(PrimitiveDefinition primitive, String name, long intervalMs) {
    List<Operation> operations = operationsOf(primitive);
    for (int i = 0; i < operations.size(); i++) {
      Operation operation = operations.get(i);
      if (operation.intervalMs() == intervalMs && operation.name().equals(name)) {
        return operation;
      }
    }
    return null;
  }

  /** Returns the facts created since the last call. */
  List<Object> newFacts() {
    List<Object> found = List.copyOf(newFacts);
    newFacts.clear();
    return found;
  }

  private List<Operation> operationsOf(PrimitiveDefinition primitive) {
    while (operationsByPrimitive.size() <= primitive.number()) {
      operationsByPrimitive.add(new ArrayList<>(4));
    }
    return operationsByPrimitive.get(primitive.number());
  }

  private void add(PrimitiveDefinition primitive, Operation operation) {
    operationsOf(primitive).add(operation);
    newFacts.add(operation);
  }

  private Operation createOperation(
      PrimitiveDefinition primitive,
      String id,
      String operation,
      long interval,
      @Nullable OperationConfig config) {
    ConditionContext context =
        ConditionContext.atTime(now).withAgent(primitive.agent()).forOperation(operation, interval);
    Map<String, String> options = new LinkedHashMap<>();
    if (config != null) {
      options.putAll(config.attributes());
      SettingResolver.addTo(options, config.meta(), context);
    } else if (primitive.isRemoved()) {
      options.putAll(primitive.formerSettings().optionsOf(TaskName.of(operation)));
    }
    SettingResolver.addTo(options, defaults, context);
    return new Operation(
        id,
        primitive.name(),
        factName(operation, interval),
        interval,
        config != null,
        optionInterner.intern(options));
  }
}
