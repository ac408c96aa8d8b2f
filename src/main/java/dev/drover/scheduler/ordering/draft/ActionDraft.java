package dev.drover.scheduler.ordering.draft;

import dev.drover.model.fact.DependencyType;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.scheduler.resources.ScheduledResource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Represents an action whose dependencies are still being worked out.
 *
 * <p>It is mutable: the rules decide how it begins, and the propagation of flags then makes it
 * required, unrunnable or unmigratable.
 */
public final class ActionDraft {
  /** The number of dependents from which on a search for duplicates uses an index. */
  private static final int INDEX_THRESHOLD = 16;

  /** The position among all actions, from 1. */
  public int id;

  public final ExecutorKind kind;
  public final String key;

  /** The actions of the same resource with the same key, which share data. */
  public final ActionsWithKey actionsWithKey;

  public final @Nullable ScheduledResource scheduledResource;
  public TaskName task;
  public final long intervalMs;

  /**
   * The id of the node on which the action runs; null for the pseudo actions of a group, clone or
   * bundle, and while the node is unknown.
   */
  public @Nullable String node;

  public boolean required;
  public boolean runnable = true;

  /** Whether the action is in the graph even if it is not required. */
  public boolean alwaysInGraph;

  public boolean pseudo;
  public boolean migratable;
  public boolean migrationAbort;

  /** Whether a recurring monitor is scheduled again when its resource restarts. */
  public boolean reschedule;

  /**
   * Whether the resource is managed; true if there is none. Stored here because it is read very
   * often.
   */
  public boolean managed = true;

  /** Whether the cluster itself executes the action, so that the node need not be online. */
  public boolean runsWithoutNode;

  public @Nullable String reason;

  /**
   * The number of {@link DependencyType#ANY_N_OF} dependencies whose first action must be runnable;
   * 0 if the action has none.
   */
  public int runnableNeeded;

  public int runnableFound;

  /** Whether the action is executed; null until the graph is built. */
  public @Nullable Boolean executed;

  /** Whether the action has a dependency that is dropped if it forms a cycle. */
  public boolean mayFormCycle;

  private @Nullable Map<String, String> parameters;
  private List<DependencyDraft> dependencies = List.of();
  private List<DependencyDraft> dependents = List.of();
  private @Nullable Map<ActionDraft, Integer> typesByDependent;

  ActionDraft(
      int id,
      ExecutorKind kind,
      ActionsWithKey actionsWithKey,
      @Nullable ScheduledResource scheduledResource,
      TaskName task,
      long intervalMs,
      @Nullable String node) {
    this.id = id;
    this.kind = kind;
    this.key = actionsWithKey.key;
    this.actionsWithKey = actionsWithKey;
    this.scheduledResource = scheduledResource;
    this.task = task;
    this.intervalMs = intervalMs;
    this.node = node;
    this.pseudo = kind == ExecutorKind.PSEUDO;
  }

  /** Returns the action's parameters. */
  public Map<String, String> parameters() {
    return parameters == null ? Map.of() : parameters;
  }

  /**
   * Returns the parameters for permanent storage. Actions with equal parameters may share one map.
   */
  public Map<String, String> finalParameters() {
    return parameters instanceof LinkedHashMap
        ? Collections.unmodifiableMap(parameters)
        : parameters();
  }

  public void putParameter(String name, String value) {
    if (!(parameters instanceof LinkedHashMap)) {
      parameters = new LinkedHashMap<>(parameters());
    }
    parameters.put(name, value);
  }

  /**
   * Adds parameters that many actions share. The map is stored without a copy, and never changed.
   */
  public void putSharedParameters(Map<String, String> shared) {
    if (parameters == null) {
      parameters = shared;
    } else {
      shared.forEach(this::putParameter);
    }
  }

  /** Sets the reason if there is none. */
  public void addReason(String text) {
    if (reason == null) {
      reason = text;
    }
  }

  /**
   * Makes another action wait for this one.
   *
   * @return false if a dependency with any of these types already exists; nothing is added then
   */
  public boolean addDependent(ActionDraft then, Set<DependencyType> dependencyTypes) {
    return addDependent(then, DependencyTypeBits.of(dependencyTypes));
  }

  public boolean addDependent(ActionDraft then, int types) {
    if (types == DependencyTypeBits.NONE || (typesTo(then) & types) != 0) {
      return false;
    }
    DependencyDraft dependencyDraft = new DependencyDraft(this, then, types);
    then.mayFormCycle |= DependencyTypeBits.hasAny(types, DependencyTypeBits.MAY_FORM_CYCLE);
    then.dependencies = append(then.dependencies(), dependencyDraft);
    dependents = append(dependents(), dependencyDraft);
    if (dependents.size() == INDEX_THRESHOLD) {
      typesByDependent = new HashMap<>();
      dependents.forEach(this::index);
    } else if (dependents.size() > INDEX_THRESHOLD) {
      index(dependencyDraft);
    }
    return true;
  }

  /**
   * Returns the list with one more dependency. Most actions are probes with one or two
   * dependencies, for which an immutable list takes less memory.
   */
  private static List<DependencyDraft> append(
      List<DependencyDraft> dependencyDrafts, DependencyDraft dependencyDraft) {
    return switch (dependencyDrafts.size()) {
      case 0 -> List.of(dependencyDraft);
      case 1 -> List.of(dependencyDrafts.get(0), dependencyDraft);
      case 2 ->
          new ArrayList<>(
              List.of(dependencyDrafts.get(0), dependencyDrafts.get(1), dependencyDraft));
      default -> {
        dependencyDrafts.add(dependencyDraft);
        yield dependencyDrafts;
      }
    };
  }

  private void index(DependencyDraft dependencyDraft) {
    if (typesByDependent != null) {
      typesByDependent.merge(dependencyDraft.then, dependencyDraft.originalTypes, (a, b) -> a | b);
    }
  }

  private int typesTo(ActionDraft then) {
    if (typesByDependent != null) {
      return typesByDependent.getOrDefault(then, DependencyTypeBits.NONE);
    }
    int types = DependencyTypeBits.NONE;
    // both actions list the dependency, and one list may be much shorter
    List<DependencyDraft> dependencyDrafts =
        dependents.size() <= then.dependencies.size() ? dependents : then.dependencies;
    for (int i = 0; i < dependencyDrafts.size(); i++) {
      DependencyDraft dependencyDraft = dependencyDrafts.get(i);
      if (dependencyDraft.first == this && dependencyDraft.then == then) {
        types |= dependencyDraft.originalTypes;
      }
    }
    return types;
  }

  /** Returns the dependencies on actions that this one waits for, oldest first. */
  public List<DependencyDraft> dependencies() {
    return dependencies;
  }

  /** Returns the dependencies of actions that wait for this one, oldest first. */
  public List<DependencyDraft> dependents() {
    return dependents;
  }

  public void replaceDependencies(List<DependencyDraft> dependencyDrafts) {
    dependencies = dependencyDrafts;
  }

  public boolean isTask(Task other) {
    return task == other;
  }

  @Override
  public String toString() {
    return node == null ? key : key + " " + node;
  }

  /**
   * Represents a dependency between two actions that are still being ordered. Both actions list the
   * same object to save memory.
   */
  public static final class DependencyDraft {
    /**
     * A bit next to the dependency types: set if the first action belongs to a group, clone or
     * bundle. It saves a lookup.
     */
    private static final int FIRST_IS_COLLECTIVE = 1 << 31;

    public final ActionDraft first;
    public final ActionDraft then;

    /** The id of the first action, stored here because dependencies are sorted by it. */
    public final int firstId;

    /** The dependency types at creation, and possibly {@link #FIRST_IS_COLLECTIVE}. */
    public final int originalTypes;

    /** The dependency types that still apply. */
    public int types;

    DependencyDraft(ActionDraft first, ActionDraft then, int types) {
      this.first = first;
      this.then = then;
      this.firstId = first.id;
      this.originalTypes =
          first.scheduledResource == null || first.scheduledResource.isPrimitive()
              ? types
              : types | FIRST_IS_COLLECTIVE;
      this.types = types;
    }

    /**
     * Returns whether the dependency only makes an action wait for a primitive's action. This holds
     * for most dependencies, because most belong to probes.
     */
    public boolean isOnlyOrdering() {
      return types == DependencyTypeBits.ORDERED
          && (originalTypes & FIRST_IS_COLLECTIVE) == 0
          && !ResourceLookup.hasInstances(then.scheduledResource);
    }
  }
}
