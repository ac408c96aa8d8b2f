package dev.drover.executor.systemd;

import java.util.List;
import org.freedesktop.dbus.Struct;
import org.freedesktop.dbus.annotations.DBusInterfaceName;
import org.freedesktop.dbus.annotations.DBusMemberName;
import org.freedesktop.dbus.annotations.Position;
import org.freedesktop.dbus.interfaces.DBusInterface;
import org.freedesktop.dbus.types.UInt32;

/**
 * The D-Bus interface of a service unit, see {@code org.freedesktop.systemd1(5)}.
 *
 * <p>Public because the D-Bus library implements it.
 */
@DBusInterfaceName(SystemdService.NAME)
public interface SystemdService extends DBusInterface {
  /** The name of the interface. */
  String NAME = "org.freedesktop.systemd1.Service";

  /** Returns the processes in the unit's control group and in those below it. */
  @DBusMemberName("GetProcesses")
  List<UnitProcess> getProcesses();

  /** A process of a unit, with its fields in the order of the D-Bus protocol. */
  final class UnitProcess extends Struct {
    @Position(0)
    public final String controlGroup;

    @Position(1)
    public final UInt32 id;

    /** May contain secrets. */
    @Position(2)
    public final String commandLine;

    /** Creates a process from its transmitted fields. */
    public UnitProcess(String controlGroup, UInt32 id, String commandLine) {
      this.controlGroup = controlGroup;
      this.id = id;
      this.commandLine = commandLine;
    }
  }
}
