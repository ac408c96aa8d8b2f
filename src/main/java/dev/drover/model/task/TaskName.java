package dev.drover.model.task;

/**
 * The name of what an action or operation does: a {@link Task}, or any other name that an agent or
 * a rule defines. Compare it with a {@code Task} by {@code ==}, and with another name by {@code
 * equals}.
 */
public sealed interface TaskName permits Task, TaskName.CustomName {
  /** Reads a name. */
  static TaskName of(String text) {
    Task task = Task.find(text);
    return task == Task.OTHER ? new CustomName(text) : task;
  }

  /** Returns the name as agents, rules, files and messages spell it, like {@code toString}. */
  String text();

  /** Returns the task for a {@code switch}; {@link Task#OTHER} for a custom name. */
  default Task known() {
    return this instanceof Task task ? task : Task.OTHER;
  }

  /** Returns whether this is one of the two parts of a live migration. */
  default boolean isMigration() {
    return this == Task.MIGRATE_TO || this == Task.MIGRATE_FROM;
  }

  default boolean isStartOrPromote() {
    return this == Task.START || this == Task.PROMOTE;
  }

  default boolean isStopOrDemote() {
    return this == Task.STOP || this == Task.DEMOTE;
  }

  /** Returns the task that marks the end of this one in a group, clone or bundle, or this one. */
  default TaskName end() {
    return switch (known()) {
      case START -> Task.RUNNING;
      case STOP -> Task.STOPPED;
      case PROMOTE -> Task.PROMOTED;
      case DEMOTE -> Task.DEMOTED;
      case NOTIFY -> Task.NOTIFIED;
      default -> this;
    };
  }

  /** A name without a meaning to Drover. Only {@link #of} creates it. */
  record CustomName(String text) implements TaskName {
    @Override
    public String toString() {
      return text;
    }
  }
}
