package dev.drover.model.fact;

import dev.drover.model.Role;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;
import dev.drover.model.task.Task;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A resource in one role must not share a node or location with another.
 *
 * @param first the resource that leaves
 * @param firstRole the role that it gives up; null for any
 * @param next the resource that must stay away until then
 * @param nextRole the role that it takes; null for any
 * @param nodeAttribute the attribute whose value both nodes must not share; {@code #uname} for the
 *     node itself
 */
@InternalFact(from = Stage.PLACE)
public record AntiColocation(
    String first,
    @Nullable Role firstRole,
    String next,
    @Nullable Role nextRole,
    String nodeAttribute) {
  /** Keeps the two resources on different nodes. */
  public AntiColocation(
      String first, @Nullable Role firstRole, String next, @Nullable Role nextRole) {
    this(first, firstRole, next, nextRole, Colocation.NODE);
  }

  /** Lists the actions by which the first resource gives up its role. */
  public List<String> actionsLeavingRole() {
    if (firstRole == Role.PROMOTED) {
      return Task.texts(Task.DEMOTE);
    }
    if (firstRole == Role.UNPROMOTED) {
      return Task.texts(Task.STOP, Task.PROMOTE);
    }
    return Task.texts(Task.STOP);
  }

  /**
   * {@code PROMOTED} if only the promotion of the other resource is affected, otherwise {@code
   * STARTED}.
   */
  public Role enteredRole() {
    return nextRole == Role.PROMOTED ? Role.PROMOTED : Role.STARTED;
  }

  /** Lists the actions by which the other resource takes its role. */
  public List<String> actionsTakingRole() {
    if (nextRole == Role.PROMOTED) {
      return Task.texts(Task.PROMOTE);
    }
    if (nextRole == Role.UNPROMOTED) {
      return Task.texts(Task.START, Task.DEMOTE);
    }
    return Task.texts(Task.START);
  }
}
