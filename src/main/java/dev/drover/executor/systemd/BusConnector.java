package dev.drover.executor.systemd;

import dev.drover.executor.systemd.SystemdConnection.BusUnavailableException;
import dev.drover.format.DaemonThreads;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import org.freedesktop.dbus.connections.IDisconnectCallback;
import org.freedesktop.dbus.connections.impl.DBusConnection;
import org.freedesktop.dbus.connections.impl.DBusConnectionBuilder;
import org.freedesktop.dbus.exceptions.DBusException;
import org.freedesktop.dbus.exceptions.DBusExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * Opens the D-Bus connection when it is needed, and again after it was lost.
 *
 * <p>All methods must be called on the agent's thread, which also completes the results.
 */
final class BusConnector {
  /** How long one attempt to connect may take. Operations start further attempts. */
  private static final int CONNECT_TIMEOUT_MS = 500;

  private final String address;
  private final Executor agentThread;
  private final Consumer<SystemdManager.JobRemoved> whenJobRemoved;

  /** Opens connections, because this blocks and the agent's thread must not. */
  private final ExecutorService connectThread =
      Executors.newSingleThreadExecutor(DaemonThreads.named("systemd-connect"));

  private Consumer<String> whenJobChanged = unit -> {};
  private @Nullable CompletableFuture<SystemdConnection> connection;

  /**
   * Creates a connector without a connection.
   *
   * @param address the D-Bus address of the bus
   * @param whenJobRemoved is called on the agent's thread when any job ends
   */
  BusConnector(
      String address, Executor agentThread, Consumer<SystemdManager.JobRemoved> whenJobRemoved) {
    this.address = address;
    this.agentThread = agentThread;
    this.whenJobRemoved = whenJobRemoved;
  }

  /** Passes the unit of each job that is queued or ends to a listener, on the agent's thread. */
  void onJobChange(Consumer<String> listener) {
    whenJobChanged = listener;
  }

  /** Returns the open connection, or fails with the reason why it cannot be opened. */
  CompletableFuture<SystemdConnection> connection() {
    if (connection == null || connection.isCompletedExceptionally() || isLost(connection)) {
      connection = CompletableFuture.supplyAsync(this::connect, connectThread);
    }
    return connection;
  }

  /** Closes a lost connection, so that the next request opens a new one. */
  void discard(SystemdConnection lost) {
    if (connection != null
        && !connection.isCompletedExceptionally()
        && connection.getNow(null) == lost) {
      connection = null;
    }
    connectThread.execute(lost::close);
  }

  void close() {
    if (connection != null) {
      connection.thenAcceptAsync(SystemdConnection::close, connectThread);
    }
    connectThread.shutdown();
  }

  private static boolean isLost(CompletableFuture<SystemdConnection> systemdConnection) {
    return systemdConnection.isDone() && !systemdConnection.join().isOpen();
  }

  private SystemdConnection connect() {
    try {
      CompletableFuture<Void> lost = new CompletableFuture<>();
      DBusConnection connection =
          DBusConnectionBuilder.forAddress(address)
              .transportConfig()
              .withTimeout(CONNECT_TIMEOUT_MS)
              .back()
              .withShared(false)
              .withDisconnectCallback(createDisconnectCallback(lost))
              .build();
      return subscribe(connection, lost);
    } catch (DBusException | DBusExecutionException e) {
      throw new BusUnavailableException(
          "cannot connect to D-Bus at `%s`: %s"
              .formatted(address, SystemdConnection.errorMessage(e)),
          e);
    }
  }

  private SystemdConnection subscribe(DBusConnection connection, CompletableFuture<Void> lost)
      throws DBusException {
    try {
      SystemdManager manager =
          connection.getRemoteObject(
              SystemdManager.BUS_NAME, SystemdManager.PATH, SystemdManager.class);
      manager.subscribe();
      // Any program on the bus may send a signal of this name, so only those of systemd are
      // accepted.
      String owner = connection.getDBusOwnerName(SystemdManager.BUS_NAME);
      connection.addSigHandler(
          SystemdManager.JobRemoved.class,
          owner,
          signal ->
              agentThread.execute(() -> {
                whenJobRemoved.accept(signal);
                whenJobChanged.accept(signal.unit());
              }));
      connection.addSigHandler(
          SystemdManager.JobNew.class,
          owner,
          signal -> agentThread.execute(() -> whenJobChanged.accept(signal.unit())));
      return new SystemdConnection(connection, manager, agentThread, lost);
    } catch (DBusException | DBusExecutionException e) {
      connection.disconnect();
      throw new BusUnavailableException(
          "systemd does not answer on D-Bus at `%s`: %s"
              .formatted(address, SystemdConnection.errorMessage(e)),
          e);
    }
  }

  private static IDisconnectCallback createDisconnectCallback(CompletableFuture<Void> lost) {
    return new IDisconnectCallback() {
      @Override
      public void disconnectOnError(IOException e) {
        lost.complete(null);
      }

      @Override
      public void requestedDisconnect(Integer connectionsLeft) {
        lost.complete(null);
      }
    };
  }
}
