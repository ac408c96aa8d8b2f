package dev.drover.daemon.watchdog;

import dev.drover.daemon.core.DaemonLogger;
import dev.drover.daemon.watchdog.WatchdogLease.LeaseRequirement;
import dev.drover.executor.process.SystemTimer;
import dev.drover.executor.process.TaskTimer;
import dev.drover.fencing.KernelWatchdog;
import dev.drover.fencing.KernelWatchdog.DeviceOpener;
import dev.drover.fencing.KernelWatchdog.WatchdogProperties;
import dev.drover.fencing.KernelWatchdog.WatchdogUnavailableException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Feeds this machine's watchdog while the daemon responds and, if the node requires a lease, its
 * lease is valid. So the machine is reset when the daemon hangs, ends while resources may be
 * running, or has lost the leader.
 *
 * <p>The watchdog is fed until half of its timeout has passed since the last granted request. One
 * more feed may follow: Linux feeds a watchdog when the process that holds it ends ({@code
 * watchdog_release} in drivers/watchdog/watchdog_dev.c). So a daemon that hangs and is then killed
 * can delay the reset by up to two timeouts. {@link #maxResetTimeMs} includes all of this.
 */
public final class WatchdogFeeder implements AutoCloseable {
  private static final Path SYSFS = Path.of("/sys");

  private static final Duration MAX_FEED_INTERVAL = Duration.ofSeconds(1);
  private static final int FEEDS_PER_TIMEOUT = 4;

  private final Function<Duration, BooleanSupplier> healthCheck;
  private final BooleanSupplier isShutDown;
  private final LeaseRequirement leaseRequirement;
  private final LeaseClock leaseClock;
  private final DaemonLogger daemonLogger;
  private final TaskTimer timer;
  private volatile boolean isLeaseRequired;
  private volatile boolean isLeaseExpired;
  private volatile @Nullable ArmedDevice device;
  private volatile @Nullable KernelWatchdog watchdog;

  private record ArmedDevice(
      Path file,
      DeviceOpener opener,
      WatchdogProperties properties,
      Duration timeout,
      WatchdogLease lease) {}

  /**
   * Creates a feeder without a device.
   *
   * @param healthCheck creates a check whether the daemon responds within that time
   * @param isShutDown whether no resources can be running on this node any more
   */
  public WatchdogFeeder(
      Function<Duration, BooleanSupplier> healthCheck,
      BooleanSupplier isShutDown,
      LeaseRequirement leaseRequirement,
      LeaseClock leaseClock,
      DaemonLogger daemonLogger,
      TaskTimer timer) {
    this.timer = timer;
    this.healthCheck = healthCheck;
    this.isShutDown = isShutDown;
    this.leaseRequirement = leaseRequirement;
    this.leaseClock = leaseClock;
    this.daemonLogger = daemonLogger;
  }

  /** Reads the kernel's description of a device. */
  public static WatchdogProperties properties(Path device) {
    return WatchdogProperties.read(SYSFS, device);
  }

  /**
   * Arms a device. If an earlier daemon required a lease, the device is armed only after a leader
   * has granted one, because that lease may have expired.
   *
   * @throws IOException if the device is unusable; the message explains why
   */
  public void arm(Path file, DeviceOpener opener, WatchdogProperties properties)
      throws IOException {
    Duration timeout = properties.timeout().orElse(Duration.ofMinutes(1));
    device =
        new ArmedDevice(
            file, opener, properties, timeout, new WatchdogLease(leaseClock, timeout.dividedBy(2)));
    isLeaseRequired = leaseRequirement.isSet();
    if (isLeaseRequired) {
      daemonLogger.warn(
          "watchdog `%s`: not armed until a leader grants a lease (required before Drover was restarted)"
              .formatted(file));
    } else {
      startFeeding();
    }
  }

  private void startFeeding() throws IOException {
    ArmedDevice current = device;
    if (current == null || watchdog != null) {
      return;
    }
    Duration interval = current.timeout.dividedBy(FEEDS_PER_TIMEOUT);
    Duration limit = current.timeout.dividedBy(2);
    BooleanSupplier isHealthy = new PauseTolerantCheck(healthCheck.apply(limit), limit, timer);
    try {
      watchdog =
          KernelWatchdog.arm(
              current.file,
              current.opener,
              current.properties,
              interval.compareTo(MAX_FEED_INTERVAL) > 0 ? MAX_FEED_INTERVAL : interval,
              isHealthy,
              () -> checkExpiry(current.lease),
              timer,
              daemonLogger::warn);
      if (maxResetTimeMs() > 0) {
        daemonLogger.log(
            "watchdog `%s`: armed (resets this machine if Drover fails)".formatted(current.file));
      } else {
        daemonLogger.warn(
            "watchdog `%s`: armed, but cannot fence this machine (its timeout is unknown, it has no action, or its driver needs `nowayout=1`)"
                .formatted(current.file));
      }
    } catch (WatchdogUnavailableException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /**
   * Returns whether the lease has expired, and logs each change of that. A later lease prevents the
   * reset. Otherwise two members that need each other for a majority could be reset in turn for
   * ever.
   */
  private boolean checkExpiry(WatchdogLease lease) {
    boolean wasExpired = isLeaseExpired;
    isLeaseExpired = isLeaseRequired && !lease.isValid();
    if (isLeaseExpired != wasExpired) {
      daemonLogger.warn(
          isLeaseExpired
              ? "watchdog lease: expired (this machine will be reset)"
              : "watchdog lease: renewed (this machine is not reset)");
    }
    return isLeaseExpired;
  }

  /**
   * Returns the longest time from the end of the lease until the machine is reset, in milliseconds;
   * 0 if unknown.
   */
  long maxResetTimeMs() {
    ArmedDevice current = device;
    return current == null || current.properties.timeout().isEmpty()
        ? 0
        : current.timeout.multipliedBy(5).dividedBy(2).toMillis();
  }

  /** Whether the machine is reset when its lease expires. */
  public boolean isLeaseRequired() {
    return isLeaseRequired;
  }

  /**
   * Renews the lease after a leader has granted a request.
   *
   * @param requestedAt the timestamp of the granted request
   */
  void leaseRenewed(long requestedAt) {
    ArmedDevice current = device;
    if (current == null || !current.lease.renew(requestedAt)) {
      return;
    }
    try {
      startFeeding();
    } catch (IOException e) {
      device = null;
      daemonLogger.warn("watchdog: cannot be armed: " + e.getMessage());
    }
  }

  /** Requires a lease from now on: the machine is reset when it expires. */
  void requireLease() {
    ArmedDevice current = device;
    if (current == null || isLeaseRequired || maxResetTimeMs() == 0) {
      return;
    }
    try {
      leaseRequirement.set();
      current.lease.begin();
      isLeaseRequired = true;
      daemonLogger.log(
          "watchdog lease: required (this machine is reset within %d ms after it expires)"
              .formatted(maxResetTimeMs()));
    } catch (IOException e) {
      daemonLogger.warn("watchdog lease: the requirement cannot be stored: " + e.getMessage());
    }
  }

  /** Feeds the watchdog without a lease from now on. */
  void dropLeaseRequirement() {
    if (!isLeaseRequired) {
      return;
    }
    if (isLeaseExpired) {
      // The leader that let the lease expire may already rely on the reset.
      letExpire();
    }
    isLeaseRequired = false;
    daemonLogger.log("watchdog lease: no longer required");
    try {
      leaseRequirement.clear();
      startFeeding();
    } catch (IOException e) {
      daemonLogger.warn("watchdog: " + e.getMessage());
    }
  }

  /** Stops feeding the watchdog, so that it resets the machine. */
  public void letExpire() {
    KernelWatchdog armed = watchdog;
    if (armed != null) {
      armed.letExpire();
    }
  }

  /**
   * Stops the watchdog if no resources can be running here. Otherwise it stays armed, and the next
   * daemon must take it over in time.
   */
  @Override
  public void close() {
    KernelWatchdog armed = watchdog;
    if (armed != null && isShutDown.getAsBoolean()) {
      if (isLeaseExpired || !armed.disarm()) {
        daemonLogger.warn("watchdog: cannot be stopped (this machine will be reset)");
      }
      dropLeaseRequirement();
    } else if (armed != null) {
      daemonLogger.warn(
          "watchdog: stays armed, because resources may be running (start Drover again soon, or this machine is reset)");
      armed.letExpire();
    }
    if (timer instanceof SystemTimer own) {
      own.close();
    }
  }
}
