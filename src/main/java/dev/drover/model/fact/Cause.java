package dev.drover.model.fact;

import dev.drover.model.Role;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;
import dev.drover.model.task.NamesTask;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskRange;

/**
 * Says why a primitive is pinned, blocked or interrupted.
 *
 * @param kind the kind of cause
 * @param subject the other resource, the node, or the reason in words, as the kind says; empty if
 *     none
 * @param task the task of the other resource; empty if none
 */
@InternalFact(from = Stage.ORDER)
public record Cause(Kind kind, String subject, @NamesTask(TaskRange.ANY) String task) {
  /** Creates a cause without a subject. */
  public static Cause of(Kind kind) {
    return new Cause(kind, "", "");
  }

  /** Creates a cause with a resource, a node or words as its subject. */
  public static Cause about(Kind kind, String subject) {
    return new Cause(kind, subject, "");
  }

  /** A provider does not have its role. */
  public static Cause unavailable(String provider, Role role) {
    return new Cause(Kind.PROVIDER_UNAVAILABLE, provider, taskFor(role));
  }

  /** A provider takes its role. */
  public static Cause restartWith(String provider, Role role) {
    return follows(provider, taskFor(role));
  }

  /** Another resource performs a task that interrupts this one. */
  public static Cause follows(String resource, @NamesTask(TaskRange.ANY) String task) {
    return new Cause(Kind.PROVIDER_STARTS, resource, task);
  }

  /** A task that must come first is impossible. */
  public static Cause waitsFor(String resource, @NamesTask(TaskRange.ANY) String task) {
    return new Cause(Kind.IMPOSSIBLE_TASK, resource, task);
  }

  /** Another resource must give up a role first, and may not. */
  public static Cause heldBy(String resource, Role role) {
    return waitsFor(resource, (role == Role.PROMOTED ? Task.DEMOTE : Task.STOP).text());
  }

  private static String taskFor(Role role) {
    return (role == Role.PROMOTED ? Task.PROMOTE : Task.START).text();
  }

  /** Lists the kinds of causes. Of several causes, reports name the one whose kind comes first. */
  public enum Kind {
    /** A rule forbids the start; the subject is its reason. */
    NOT_ALLOWED,
    /** The cluster does not manage the resource. */
    NOT_MANAGED,
    /** The resource is placed on no node, or not in this role. */
    NOT_PLACED,
    /** A task of the subject must come first, and is impossible. */
    IMPOSSIBLE_TASK,
    /** The subject, an interleaved clone, has no instance on the same node. */
    NO_PEER,
    /** The subject does not have the role that the resource needs. */
    PROVIDER_UNAVAILABLE,
    /** The subject, with which the resource is colocated, cannot take its role. */
    PRIMARY_BLOCKED,
    /** The parameters of the resource have changed. */
    CHANGED_DEFINITION,
    /** A live migration would wait for its own end. */
    MIGRATION_CYCLE,
    /** The resource moves, has failed, or a rule demands its stop; the subject is the reason. */
    OWN_STATE,
    /** The subject, a node, is unfenced. */
    UNFENCING,
    /** The subject takes its role, and the resource restarts with it. */
    PROVIDER_STARTS
  }
}
