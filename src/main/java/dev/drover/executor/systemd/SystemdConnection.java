package dev.drover.executor.systemd;

import dev.drover.executor.UnitName;
import dev.drover.executor.systemd.SystemdManager.UnitProperty;
import dev.drover.executor.systemd.SystemdService.UnitProcess;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import org.freedesktop.dbus.DBusPath;
import org.freedesktop.dbus.connections.impl.DBusConnection;
import org.freedesktop.dbus.errors.NoReply;
import org.freedesktop.dbus.errors.ServiceUnknown;
import org.freedesktop.dbus.errors.Timeout;
import org.freedesktop.dbus.exceptions.DBusException;
import org.freedesktop.dbus.exceptions.DBusExecutionException;
import org.freedesktop.dbus.interfaces.CallbackHandler;
import org.freedesktop.dbus.interfaces.DBusInterface;
import org.freedesktop.dbus.interfaces.Properties;
import org.freedesktop.dbus.types.UInt32;
import org.freedesktop.dbus.types.Variant;
import org.jspecify.annotations.Nullable;

/**
 * An open D-Bus connection that calls systemd without blocking. Results are completed on the
 * agent's thread.
 */
final class SystemdConnection {
  /** A job that systemd can run for a unit. */
  enum UnitJobType {
    START("startUnit", "replace"),
    STOP("stopUnit", "replace"),
    RELOAD("reloadUnit", "replace"),
    /** Makes a unit active without running its start commands, or starting other units. */
    EMPTY_START("startUnit", "ignore-dependencies"),
    /** Stops a unit without waiting for other units. */
    UNORDERED_STOP("stopUnit", "ignore-dependencies");

    /** The method of {@link SystemdManager} that queues the job. */
    private final String method;

    private final String mode;

    UnitJobType(String method, String mode) {
      this.method = method;
      this.mode = mode;
    }

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private static final String UNIT_INTERFACE = "org.freedesktop.systemd1.Unit";
  private static final String ALL_INTERFACES = "";

  private final DBusConnection connection;
  private final SystemdManager manager;
  private final Executor agentThread;
  private final CompletableFuture<Void> lost;
  private final SharedReload reload;
  private final Set<CompletableFuture<?>> pendingCalls = ConcurrentHashMap.newKeySet();

  /**
   * Creates a connection from one that has subscribed to signals.
   *
   * @param lost completes when the connection ends
   */
  SystemdConnection(
      DBusConnection connection,
      SystemdManager manager,
      Executor agentThread,
      CompletableFuture<Void> lost) {
    this.connection = connection;
    this.manager = manager;
    this.agentThread = agentThread;
    this.lost = lost;
    this.reload = new SharedReload(() -> call(manager, "reload"));
    lost.thenRunAsync(
        () -> List.copyOf(pendingCalls).forEach(SystemdConnection::failAsDisconnected),
        agentThread);
  }

  boolean isOpen() {
    return connection.isConnected() && !lost.isDone();
  }

  CompletableFuture<UnitStatus> requestStatus(String unit) {
    CompletableFuture<List<UnitStatus>> unitList = call(manager, "listUnitsByNames", List.of(unit));
    return unitList.thenApply(units -> {
      if (units.size() != 1) {
        throw new IllegalStateException(
            "systemd answered with %d units for `%s`, expected one".formatted(units.size(), unit));
      }
      return units.get(0);
    });
  }

  /** Returns the states in the order of the units. */
  CompletableFuture<List<UnitStatus>> requestStatuses(List<String> units) {
    return call(manager, "listUnitsByNames", units);
  }

  /** Requests the units that are neither inactive nor failed. */
  CompletableFuture<List<UnitStatus>> requestLiveUnits() {
    List<String> states =
        List.of("active", "reloading", "refreshing", "activating", "deactivating");
    return call(manager, "listUnitsFiltered", states);
  }

  CompletableFuture<List<UnitStatus>> requestStoppingUnits() {
    return call(manager, "listUnitsFiltered", List.of("deactivating"));
  }

  /** Requests all properties of a unit of any type, without its processes. */
  CompletableFuture<ServiceState> requestSettings(UnitStatus status) {
    try {
      CompletableFuture<Map<String, Variant<?>>> properties =
          call(
              connection.getRemoteObject(
                  SystemdManager.BUS_NAME, status.path.getPath(), Properties.class),
              "GetAll",
              ALL_INTERFACES);
      return properties.thenApply(values -> new ServiceState(status, values, List.of()));
    } catch (DBusException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  CompletableFuture<ServiceState> requestServiceState(UnitStatus status) {
    boolean isService = status.name.endsWith(".service");
    try {
      String path = status.path.getPath();
      CompletableFuture<Map<String, Variant<?>>> properties =
          call(
              connection.getRemoteObject(SystemdManager.BUS_NAME, path, Properties.class),
              "GetAll",
              isService || UnitName.isTimer(status.name) ? ALL_INTERFACES : UNIT_INTERFACE);
      if (!isService) {
        return properties.thenApply(values -> new ServiceState(status, values, List.of()));
      }
      CompletableFuture<List<UnitProcess>> processes =
          call(
              connection.getRemoteObject(SystemdManager.BUS_NAME, path, SystemdService.class),
              "getProcesses");
      return properties.thenCombine(
          processes, (values, list) -> new ServiceState(status, values, list));
    } catch (DBusException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /** Queues a job and returns its path. */
  CompletableFuture<DBusPath> queueJob(UnitJobType jobType, String unit) {
    return call(manager, jobType.method, unit, jobType.mode);
  }

  /** Creates and starts a unit without a file, and returns the path of its job. */
  CompletableFuture<DBusPath> startTransientUnit(String unit, List<UnitProperty> properties) {
    return call(manager, "startTransientUnit", unit, "fail", properties, List.of());
  }

  /** Keeps systemd from unloading a unit, and with it its state, until {@link #releaseUnit}. */
  void keepUnit(String unit) {
    call(manager, "refUnit", unit).exceptionally(ignored -> null);
  }

  void releaseUnit(String unit) {
    call(manager, "unrefUnit", unit).exceptionally(ignored -> null);
  }

  /** Sends a signal to all processes of a unit, if it has any. */
  void signalProcesses(String unit, int signal) {
    call(manager, "killUnit", unit, "all", signal).exceptionally(ignored -> null);
  }

  CompletableFuture<Void> resetFailed(String unit) {
    return call(manager, "resetFailedUnit", unit);
  }

  /** Removes what an inactive unit has stored. */
  CompletableFuture<Void> cleanState(String unit) {
    return call(manager, "cleanUnit", unit, List.of("state"));
  }

  /** Makes systemd read the files of all units again. */
  CompletableFuture<Void> reloadUnitFiles() {
    return reload.request();
  }

  /** Cancels a job. Has no effect if the job has completed. */
  void cancelJob(DBusPath job) {
    String id = job.getPath().substring(job.getPath().lastIndexOf('/') + 1);
    call(manager, "cancelJob", new UInt32(id)).exceptionally(ignored -> null);
  }

  void close() {
    connection.disconnect();
  }

  private <T> CompletableFuture<T> call(DBusInterface object, String method, Object... arguments) {
    CompletableFuture<T> response = new CompletableFuture<>();
    pendingCalls.add(response);
    CallbackHandler<T> handler =
        new CallbackHandler<>() {
          @Override
          public void handle(T value) {
            complete(response, () -> response.complete(value));
          }

          @Override
          public void handleError(DBusExecutionException e) {
            complete(response, () -> response.completeExceptionally(e));
          }
        };
    try {
      connection.callWithCallback(object, method, handler, arguments);
    } catch (DBusExecutionException e) {
      complete(
          response,
          () -> response.completeExceptionally(new BusUnavailableException(errorMessage(e), e)));
    }
    if (!isOpen()) {
      complete(response, () -> failAsDisconnected(response));
    }
    return response;
  }

  private void complete(CompletableFuture<?> response, Runnable completion) {
    pendingCalls.remove(response);
    agentThread.execute(completion);
  }

  /** Fails a call that gets no response because the connection has ended. */
  private static void failAsDisconnected(CompletableFuture<?> response) {
    response.completeExceptionally(
        new BusUnavailableException("the connection to D-Bus was lost", null));
  }

  /**
   * Thrown when D-Bus or systemd cannot be reached, which may be temporary. The message is for
   * people.
   */
  static final class BusUnavailableException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    BusUnavailableException(String message, @Nullable Throwable cause) {
      super(message, cause);
    }
  }

  /** Removes the exceptions in which a future wraps the cause. */
  static Throwable unwrap(Throwable thrown) {
    Throwable cause = thrown;
    while (cause instanceof CompletionException && cause.getCause() != null) {
      cause = cause.getCause();
    }
    return cause;
  }

  /** Returns true if systemd rejected the request, and false if D-Bus or systemd is unreachable. */
  static boolean isRejection(Throwable cause) {
    return cause instanceof DBusExecutionException
        && !(cause instanceof NoReply)
        && !(cause instanceof ServiceUnknown)
        && !(cause instanceof Timeout);
  }

  /** Returns the message without a full stop at its end. */
  static String errorMessage(Throwable cause) {
    String message = cause.getMessage();
    String text = message == null || message.isBlank() ? cause.getClass().getSimpleName() : message;
    return text.endsWith(".") ? text.substring(0, text.length() - 1) : text;
  }
}
