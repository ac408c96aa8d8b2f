package dev.drover.model.plan;

import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Describes one action that a decision considered.
 *
 * <p>A transition contains all of them: actions that are carried out ({@link #isExecuted}),
 * required actions that cannot run, and actions that are not required.
 *
 * @param id the number in the transition, from 1, in the order of creation
 * @param key the name, such as {@code web_start_0}; unique together with the node
 * @param resource the name of the resource, or null
 * @param task {@code start}, {@code stop}, {@code monitor}, {@code stonith}, {@code running}, …
 * @param intervalMs the interval in milliseconds; 0 if the action does not recur
 * @param node the name of the node; null for pseudo actions of groups, clones and bundles
 * @param runnable whether the action can run
 * @param isInGraph whether the transition carries out the action or waits for it
 * @param parameters the fencing action under {@code stonith_action}, the variables of a
 *     notification, the timeout, …
 * @param reason the reason that reports show; null if there is none
 */
public record Action(
    int id,
    ExecutorKind kind,
    String key,
    @Nullable String resource,
    TaskName task,
    long intervalMs,
    @Nullable String node,
    boolean required,
    boolean runnable,
    boolean isInGraph,
    Map<String, String> parameters,
    @Nullable String reason) {
  /** The parameter with the delay before fencing, in seconds. */
  public static final String FENCING_DELAY = "delay";

  /** The parameter with the seconds of that delay that are skipped if the node is reported off. */
  public static final String SKIPPABLE_FENCING_DELAY = "skippable_delay";

  /** The parameter with the delay before an agent runs, in milliseconds. */
  public static final String START_DELAY = "start_delay";

  /** The parameter with the timeout of an agent, in milliseconds. */
  public static final String TIMEOUT = "timeout";

  /** The parameter with the names of the resources that keep running when their node shuts down. */
  public static final String LEFT_RUNNING = "left_running";

  /** Returns whether the action changes nothing: pseudo actions and notifications do not. */
  public boolean isWithoutEffect() {
    return kind == ExecutorKind.PSEUDO || task == Task.NOTIFY;
  }

  /** Returns whether the action is a monitor that runs once. */
  public boolean isProbe() {
    return task == Task.MONITOR && intervalMs == 0;
  }

  /** Returns the names of the resources that keep running when their node shuts down. */
  public List<String> resourcesLeftRunning() {
    String names = parameters.getOrDefault(LEFT_RUNNING, "");
    return names.isEmpty() ? List.of() : List.of(names.split(" "));
  }

  /** Returns whether the transition carries out this action. */
  public boolean isExecuted() {
    return isInGraph && runnable;
  }

  /** Lists who carries out an action. */
  public enum ExecutorKind {
    /** A resource agent on a node. */
    RESOURCE,
    /** The cluster itself, such as clearing a fail count. */
    CLUSTER,
    /** A fencing device. */
    FENCE,
    /** No executor. Pseudo actions are points in the order that other actions wait for. */
    PSEUDO
  }

  /**
   * Records an action that was carried out, and its exit code.
   *
   * @param failed whether the result differs from the expected one
   * @param exitCode the real or simulated exit code of a resource agent; 0 for other actions
   * @param timedOut whether it has failed by exceeding its timeout, so that no agent gave the code
   */
  public record ExecutedAction(Action action, boolean failed, int exitCode, boolean timedOut) {
    /** Creates the record of an action that has ended in time. */
    public ExecutedAction(Action action, boolean failed, int exitCode) {
      this(action, failed, exitCode, false);
    }

    /** Creates the record of an action with the expected result. */
    public static ExecutedAction done(Action action, int exitCode) {
      return new ExecutedAction(action, false, exitCode);
    }
  }
}
