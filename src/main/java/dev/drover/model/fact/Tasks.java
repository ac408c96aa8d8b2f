package dev.drover.model.fact;

import dev.drover.model.task.Task;

/** Names the tasks for rules, which see them as text. {@link Task} describes them. */
public final class Tasks {
  public static final String START = Task.START.text();
  public static final String STOP = Task.STOP.text();
  public static final String MONITOR = Task.MONITOR.text();
  public static final String PROMOTE = Task.PROMOTE.text();
  public static final String DEMOTE = Task.DEMOTE.text();
  public static final String MIGRATE_TO = Task.MIGRATE_TO.text();
  public static final String MIGRATE_FROM = Task.MIGRATE_FROM.text();
  public static final String NOTIFY = Task.NOTIFY.text();
  public static final String RELOAD = Task.RELOAD.text();
  public static final String RELOAD_AGENT = Task.RELOAD_AGENT.text();
  public static final String STATUS = Task.STATUS.text();
  public static final String META_DATA = Task.META_DATA.text();
  public static final String VALIDATE_ALL = Task.VALIDATE_ALL.text();
  public static final String PROBE = Task.PROBE.text();
  public static final String ASYNC_MONITOR = Task.ASYNC_MONITOR.text();
  public static final String RUNNING = Task.RUNNING.text();
  public static final String STOPPED = Task.STOPPED.text();
  public static final String PROMOTED = Task.PROMOTED.text();
  public static final String DEMOTED = Task.DEMOTED.text();
  public static final String NOTIFIED = Task.NOTIFIED.text();
  public static final String CANCEL = Task.CANCEL.text();
  public static final String DELETE = Task.DELETE.text();
  public static final String DELETE_HISTORY = Task.DELETE_HISTORY.text();
  public static final String CLEAR_FAIL_COUNT = Task.CLEAR_FAIL_COUNT.text();
  public static final String FENCE = Task.FENCE.text();
  public static final String SHUT_DOWN = Task.SHUT_DOWN.text();
  public static final String UPDATE_MAINTENANCE = Task.UPDATE_MAINTENANCE.text();

  private Tasks() {}

  /** Names an operation that only its agent knows. The compiler does not check that name. */
  public static String custom(String name) {
    return name;
  }
}
