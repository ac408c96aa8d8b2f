package dev.drover.executor.systemd;

import java.util.List;
import org.freedesktop.dbus.DBusPath;
import org.freedesktop.dbus.Struct;
import org.freedesktop.dbus.annotations.DBusInterfaceName;
import org.freedesktop.dbus.annotations.DBusMemberName;
import org.freedesktop.dbus.annotations.Position;
import org.freedesktop.dbus.exceptions.DBusException;
import org.freedesktop.dbus.interfaces.DBusInterface;
import org.freedesktop.dbus.messages.DBusSignal;
import org.freedesktop.dbus.types.UInt32;
import org.freedesktop.dbus.types.Variant;

/**
 * The D-Bus interface of systemd's manager object, see {@code org.freedesktop.systemd1(5)}.
 *
 * <p>Public because the D-Bus library implements it.
 */
@DBusInterfaceName("org.freedesktop.systemd1.Manager")
public interface SystemdManager extends DBusInterface {
  /** The name of systemd on the bus. */
  String BUS_NAME = "org.freedesktop.systemd1";

  /** The path of the manager object. */
  String PATH = "/org/freedesktop/systemd1";

  /** Enables signals for this connection. */
  @DBusMemberName("Subscribe")
  void subscribe();

  /**
   * Queues a job that starts a unit.
   *
   * @param mode {@code replace} cancels conflicting jobs
   * @return the path of the job, whose end {@link JobRemoved} signals
   */
  @DBusMemberName("StartUnit")
  DBusPath startUnit(String unit, String mode);

  /** Queues a job that stops a unit. */
  @DBusMemberName("StopUnit")
  DBusPath stopUnit(String unit, String mode);

  /** Queues a job that reloads the configuration of a unit's service. */
  @DBusMemberName("ReloadUnit")
  DBusPath reloadUnit(String unit, String mode);

  /**
   * Creates a unit without a file, and queues a job that starts it.
   *
   * @param others must be empty
   */
  @DBusMemberName("StartTransientUnit")
  DBusPath startTransientUnit(
      String unit, String mode, List<UnitProperty> properties, List<TransientUnit> others);

  /** Keeps a unit loaded until {@link #unrefUnit}, or until the connection ends. */
  @DBusMemberName("RefUnit")
  void refUnit(String unit);

  /** Lets systemd unload a unit again. */
  @DBusMemberName("UnrefUnit")
  void unrefUnit(String unit);

  /**
   * Sends a signal to processes of a unit.
   *
   * @param whom such as {@code all}
   * @param signal boxed, because the library finds a method by the classes of the arguments
   */
  @DBusMemberName("KillUnit")
  void killUnit(String unit, String whom, Integer signal);

  /** Makes a failed unit inactive. */
  @DBusMemberName("ResetFailedUnit")
  void resetFailedUnit(String unit);

  /**
   * Removes files of an inactive unit.
   *
   * @param kinds such as {@code state}, which for a timer is the stamp of its last run
   */
  @DBusMemberName("CleanUnit")
  void cleanUnit(String unit, List<String> kinds);

  /** Reads the files of all units again, and returns when this is done. */
  @DBusMemberName("Reload")
  void reload();

  /** Cancels a job that waits or runs. */
  @DBusMemberName("CancelJob")
  void cancelJob(UInt32 job);

  /** Returns the state of each unit, even if it has no file. */
  @DBusMemberName("ListUnitsByNames")
  List<UnitStatus> listUnitsByNames(List<String> units);

  /** Returns the units that are in one of some states. */
  @DBusMemberName("ListUnitsFiltered")
  List<UnitStatus> listUnitsFiltered(List<String> states);

  /** A setting of a transient unit. */
  final class UnitProperty extends Struct {
    @Position(0)
    public final String name;

    @Position(1)
    public final Variant<?> value;

    /** Creates a setting from its transmitted fields. */
    public UnitProperty(String name, Variant<?> value) {
      this.name = name;
      this.value = value;
    }
  }

  /** A further unit that is created together with a transient one. */
  final class TransientUnit extends Struct {
    @Position(0)
    public final String name;

    @Position(1)
    public final List<UnitProperty> properties;

    /** Creates a unit from its transmitted fields. */
    public TransientUnit(String name, List<UnitProperty> properties) {
      this.name = name;
      this.properties = properties;
    }
  }

  /** Signals that a job was queued. */
  @DBusMemberName("JobNew")
  class JobNew extends DBusSignal {
    private final String unit;

    /** Creates the signal, with its parts in the order of the protocol. */
    public JobNew(String path, UInt32 id, DBusPath job, String unit) throws DBusException {
      super(path, id, job, unit);
      this.unit = unit;
    }

    String unit() {
      return unit;
    }
  }

  /** Signals that a job has completed. */
  @DBusMemberName("JobRemoved")
  class JobRemoved extends DBusSignal {
    private final DBusPath job;
    private final String unit;
    private final String result;

    /**
     * Creates the signal, with its parts in the order of the protocol.
     *
     * @param result {@code done}, {@code failed}, {@code timeout}, {@code dependency}, …
     */
    public JobRemoved(String path, UInt32 id, DBusPath job, String unit, String result)
        throws DBusException {
      super(path, id, job, unit, result);
      this.job = job;
      this.unit = unit;
      this.result = result;
    }

    String unit() {
      return unit;
    }

    DBusPath job() {
      return job;
    }

    String result() {
      return result;
    }
  }
}
