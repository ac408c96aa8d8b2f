package dev.drover.model.fact;

import dev.drover.model.FormerName;
import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;
import dev.drover.model.task.NamesTask;
import dev.drover.model.task.TaskRange;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;

/**
 * Orders one kind of action on a remote or guest node relative to the start or stop of a resource.
 *
 * <p>This is the former form of {@link ConnectionOrder}.
 *
 * @param node the remote or guest node
 * @param kind the kind of action on that node
 * @param resource the resource whose start comes before the action, or whose stop comes after it
 * @param task {@code start} or {@code stop}
 * @param dependencyTypes what the order means, in the terms of earlier releases; not empty
 */
@FormerName("Across")
@ConcludedFact(from = Stage.ORDER, until = Stage.EXECUTE)
public record RemoteActionOrder(
    String node,
    @FormerName("deed") RemoteActionKind kind,
    String resource,
    @NamesTask(TaskRange.ANY) String task,
    @FormerName("bonds") Set<DependencyType> dependencyTypes) {
  /** Keeps the dependency types in the order of the enum, so that every run prints them alike. */
  public RemoteActionOrder {
    dependencyTypes = Collections.unmodifiableSet(EnumSet.copyOf(dependencyTypes));
  }

  /** Lists the kinds of actions on a remote or guest node. */
  @FormerName("Deed")
  public enum RemoteActionKind {
    /**
     * Stands for {@link NodeActions#ARRIVING} if the task is {@code start}, and has no effect
     * otherwise.
     */
    @FormerName("UP")
    START_OR_PROMOTE,
    /** Stands for {@link NodeActions#LEAVING}. */
    STOP,
    /** Stands for {@link NodeActions#LEAVING}. */
    DEMOTE,
    /**
     * Stands for {@link NodeActions#ARRIVING} if the task is {@code start}, and has no effect
     * otherwise.
     */
    MONITOR,
    /**
     * Stands for {@link NodeActions#ARRIVING} if the task is {@code start}, and has no effect
     * otherwise.
     */
    CANCEL,
    /**
     * Stands for {@link NodeActions#ARRIVING} if the task is {@code start}, and has no effect
     * otherwise.
     */
    OTHER,
    /**
     * Has no effect. A built-in rule already orders the stop of a moving resource after the start
     * of the connection to its new node.
     */
    @FormerName("MOVE_HERE")
    STOP_ON_OLD_NODE
  }
}
