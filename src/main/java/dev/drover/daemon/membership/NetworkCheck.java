package dev.drover.daemon.membership;

import dev.drover.daemon.core.NodeContext;
import dev.drover.transport.peer.Address;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Finds out whether this node has a network, from the {@code reach} addresses of its site file. On
 * the event loop only.
 */
public final class NetworkCheck {
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);
  private static final Duration LISTENER_TIMEOUT = Duration.ofMillis(500);

  private final NodeContext context;
  private final HostProbe hostProbe;
  private final Duration reconnectTime;

  /**
   * Creates a check that has not run yet.
   *
   * @param reconnectTime how long other nodes may take to connect after the network has returned
   */
  public NetworkCheck(NodeContext context, HostProbe hostProbe, Duration reconnectTime) {
    this.context = context;
    this.hostProbe = hostProbe;
    this.reconnectTime = reconnectTime;
  }

  public boolean hasAddresses() {
    return !context.site().networkCheckAddresses().isEmpty();
  }

  /** Reports whether one of the addresses answers. */
  public void check(Consumer<Boolean> whenChecked) {
    context
        .loop()
        .whenComplete(
            hostProbe.isAnyReachable(context.site().networkCheckAddresses()), whenChecked);
  }

  /** Reports whether a program accepts connections at one of a node's addresses. */
  public void checkListener(List<Address> addresses, Consumer<Boolean> whenChecked) {
    context
        .loop()
        .whenComplete(
            hostProbe.probeAll(addresses, LISTENER_TIMEOUT),
            result -> whenChecked.accept(result == HostProbe.Result.ACCEPTED));
  }

  /** Runs a task like {@link #runWhenReachable}, if the network is known to have been missing. */
  public void runAfterOutage(BooleanSupplier isWanted, Runnable task) {
    runWhenReachable(isWanted, task, true);
  }

  /**
   * Runs a task once this node has a network, or at once if it has no addresses. If the network was
   * missing, other nodes first get the time to reconnect.
   *
   * @param isWanted the checks end without the task when this is false
   */
  public void runWhenReachable(BooleanSupplier isWanted, Runnable task) {
    runWhenReachable(isWanted, task, false);
  }

  private void runWhenReachable(
      BooleanSupplier isWanted, Runnable task, boolean wasWithoutNetwork) {
    if (!hasAddresses()) {
      task.run();
    } else if (isWanted.getAsBoolean()) {
      check(isReachable -> {
        if (isReachable && !wasWithoutNetwork) {
          task.run();
        } else {
          context
              .loop()
              .schedule(
                  isReachable ? reconnectTime : RETRY_INTERVAL,
                  () -> runWhenReachable(isWanted, task, !isReachable));
        }
      });
    }
  }
}
