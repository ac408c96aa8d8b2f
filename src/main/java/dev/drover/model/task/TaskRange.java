package dev.drover.model.task;

import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;

/** Lists the tasks that can occur in a field of a fact, or that have an effect there. */
public enum TaskRange {
  /** The tasks that give up a role. */
  RELEASE(EnumSet.of(Task.STOP, Task.DEMOTE)),
  /** The tasks that take or give up a role. */
  ROLE_CHANGE(EnumSet.of(Task.START, Task.STOP, Task.PROMOTE, Task.DEMOTE)),
  /** The tasks of a resource that a transition can order. */
  ORDERABLE(
      EnumSet.of(
          Task.START,
          Task.STOP,
          Task.PROMOTE,
          Task.DEMOTE,
          Task.MONITOR,
          Task.MIGRATE_TO,
          Task.MIGRATE_FROM,
          Task.RELOAD_AGENT,
          Task.DELETE)),
  /** The operations of agents. In a CIB, an agent may have further ones. */
  OPERATION(EnumSet.range(Task.START, Task.ASYNC_MONITOR)),
  ANY(EnumSet.complementOf(EnumSet.of(Task.OTHER)));

  private final Set<Task> tasks;

  TaskRange(Set<Task> tasks) {
    this.tasks = Collections.unmodifiableSet(tasks);
  }

  public Set<Task> tasks() {
    return tasks;
  }
}
