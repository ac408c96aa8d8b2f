package dev.drover.executor.systemd;

import java.util.Set;
import org.freedesktop.dbus.DBusPath;
import org.freedesktop.dbus.Struct;
import org.freedesktop.dbus.annotations.Position;
import org.freedesktop.dbus.types.UInt32;

/**
 * The state of a systemd unit, with its fields in the order of the D-Bus protocol.
 *
 * <p>Public because the D-Bus library reads the fields.
 */
public final class UnitStatus extends Struct {
  /** The types of the jobs of systemd that end with a running unit. */
  private static final Set<String> STARTING_JOB_TYPES = Set.of("start", "restart");

  /** The unit's primary name, even if an alias was requested. */
  @Position(0)
  public final String name;

  @Position(1)
  public final String description;

  /** {@code loaded}, {@code not-found}, {@code masked}, {@code error}, {@code bad-setting}. */
  @Position(2)
  public final String loadState;

  /** {@code active}, {@code inactive}, {@code failed}, {@code activating}, … */
  @Position(3)
  public final String activeState;

  /** The state in the words of the unit's type, such as {@code auto-restart} of a service. */
  @Position(4)
  public final String subState;

  @Position(5)
  public final String following;

  @Position(6)
  public final DBusPath path;

  /** The job that waits or runs for the unit; 0 if there is none. */
  @Position(7)
  public final UInt32 jobId;

  @Position(8)
  public final String jobType;

  /** {@code /} if there is no job. */
  @Position(9)
  public final DBusPath jobPath;

  /** Creates a status from its transmitted fields. */
  public UnitStatus(
      String name,
      String description,
      String loadState,
      String activeState,
      String subState,
      String following,
      DBusPath path,
      UInt32 jobId,
      String jobType,
      DBusPath jobPath) {
    this.name = name;
    this.description = description;
    this.loadState = loadState;
    this.activeState = activeState;
    this.subState = subState;
    this.following = following;
    this.path = path;
    this.jobId = jobId;
    this.jobType = jobType;
    this.jobPath = jobPath;
  }

  /** Checks whether the unit has neither a file nor a generator. */
  boolean isMissing() {
    return loadState.equals("not-found");
  }

  /** Checks whether systemd has read a valid file of the unit. */
  boolean isLoaded() {
    return loadState.equals("loaded");
  }

  boolean isInactive() {
    return activeState.equals("inactive");
  }

  boolean isFailed() {
    return activeState.equals("failed");
  }

  /** Checks whether the unit runs, even if it is reloading its configuration. */
  boolean isRunning() {
    return activeState.equals("active")
        || activeState.equals("reloading")
        || activeState.equals("refreshing");
  }

  /** Checks whether the unit is starting or stopping. */
  boolean isChanging() {
    return activeState.equals("activating") || activeState.equals("deactivating");
  }

  /** Checks whether the unit does not run, but has a job that will start it. */
  boolean awaitsStart() {
    return !isRunning() && STARTING_JOB_TYPES.contains(jobType);
  }

  /** Describes the state in systemd's words. */
  String describe() {
    return "`%s` is `%s` (%s)".formatted(name, activeState, subState);
  }
}
