package dev.drover.rules.migration.fact;

import dev.drover.model.fact.ConnectionOrder;
import dev.drover.model.fact.NodeActions;
import dev.drover.model.task.Task;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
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
public record RemoteActionOrder(
    String node,
    RemoteActionKind kind,
    String resource,
    String task,
    Set<DependencyType> dependencyTypes) {
  /** Keeps the dependency types in the order of the enum, so that every run prints them alike. */
  public RemoteActionOrder {
    dependencyTypes = Collections.unmodifiableSet(EnumSet.copyOf(dependencyTypes));
  }

  /** Returns today's fact for this order; none if the order has no effect. */
  public List<ConnectionOrder> translate() {
    boolean afterStart = Task.START.matches(task);
    if (kind == RemoteActionKind.STOP || kind == RemoteActionKind.DEMOTE) {
      return List.of(new ConnectionOrder(node, NodeActions.LEAVING, resource, afterStart));
    }
    return afterStart && kind != RemoteActionKind.STOP_ON_OLD_NODE
        ? List.of(ConnectionOrder.afterStartOf(node, NodeActions.ARRIVING, resource))
        : List.of();
  }

  /** Lists the kinds of actions on a remote or guest node. */
  public enum RemoteActionKind {
    /**
     * Stands for {@link NodeActions#ARRIVING} if the task is {@code start}, and has no effect
     * otherwise.
     */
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
    STOP_ON_OLD_NODE
  }
}
