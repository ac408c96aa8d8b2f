package dev.drover.fencing;

import dev.drover.executor.process.TaskTimer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.WritableByteChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Sends regular keepalives to a kernel watchdog, which resets the machine without them. This stops
 * a node that no other node can reach.
 *
 * <p>Opening the device arms it, and each write restarts its timeout. Closing it disarms it only if
 * {@code V} was written before. The timeout is the one that the machine has configured.
 */
public final class KernelWatchdog {
  /**
   * The timeout and stop behaviour of a watchdog.
   *
   * @param timeout how long after the last keepalive the machine is reset; empty if this is
   *     unknown, or if the watchdog resets nothing or stops when the daemon dies
   * @param cannotBeStopped whether the watchdog cannot be disarmed once it was opened
   */
  public record WatchdogProperties(Optional<Duration> timeout, boolean cannotBeStopped) {
    /**
     * Reads the properties of a device from sysfs.
     *
     * <p>{@code /dev/watchdog} is another name of {@code watchdog0}. The IPMI driver is outside the
     * watchdog class. If it holds {@code /dev/watchdog}, the kernel numbers other watchdogs from 1.
     *
     * @param sysfs where sysfs is mounted
     */
    public static WatchdogProperties read(Path sysfs, Path device) {
      String name = String.valueOf(device.getFileName());
      boolean isDefaultDevice = name.equals("watchdog");
      Path folder = sysfs.resolve("class/watchdog").resolve(isDefaultDevice ? "watchdog0" : name);
      if (isDefaultDevice && !Files.exists(folder)) {
        folder = sysfs.resolve("module/ipmi_watchdog/parameters");
      }
      // Only IPMI has an action.
      boolean hasAction = !readValue(folder.resolve("action")).equals("none");
      boolean cannotBeStopped = Set.of("1", "Y").contains(readValue(folder.resolve("nowayout")));
      boolean resetsMachine = hasAction && (cannotBeStopped || !stopsOnClose(folder));
      String seconds = readValue(folder.resolve("timeout"));
      return new WatchdogProperties(
          resetsMachine && seconds.matches("[1-9]\\d{0,8}")
              ? Optional.of(Duration.ofSeconds(Long.parseLong(seconds)))
              : Optional.empty(),
          cannotBeStopped);
    }

    /** Older kernels do not show the options of a driver. */
    private static boolean stopsOnClose(Path folder) {
      String options = readValue(folder.resolve("options"));
      return options.matches("0x\\p{XDigit}{1,8}")
          && (Long.decode(options) & MAGIC_CLOSE_OPTION) == 0;
    }

    /** Returns an empty text if the file cannot be read. */
    private static String readValue(Path file) {
      try {
        return Files.readString(file).strip();
      } catch (IOException e) {
        return "";
      }
    }
  }

  /** Port: opens a watchdog device, which arms it. */
  @FunctionalInterface
  public interface DeviceOpener {
    /** Opens the kernel's device. */
    DeviceOpener KERNEL = file -> FileChannel.open(file, StandardOpenOption.WRITE);

    WritableByteChannel open(Path file) throws IOException;
  }

  /** How many keepalives must fit into the timeout, so that a late one does no harm. */
  private static final int KEEPALIVES_PER_TIMEOUT = 2;

  /** {@code WDIOF_MAGICCLOSE}. A driver without it stops whenever its device is closed. */
  private static final int MAGIC_CLOSE_OPTION = 0x100;

  private static final byte KEEPALIVE = 0;
  private static final byte MAGIC_CLOSE = 'V';

  private final WritableByteChannel device;
  private final WatchdogProperties properties;
  private final Duration interval;
  private final BooleanSupplier isHealthy;
  private final BooleanSupplier isPaused;
  private final TaskTimer timer;
  private final Consumer<String> logger;
  private boolean isStopped;

  private KernelWatchdog(
      WritableByteChannel device,
      WatchdogProperties properties,
      Duration interval,
      BooleanSupplier isHealthy,
      BooleanSupplier isPaused,
      TaskTimer timer,
      Consumer<String> logger) {
    this.device = device;
    this.properties = properties;
    this.interval = interval;
    this.isHealthy = isHealthy;
    this.isPaused = isPaused;
    this.timer = timer;
    this.logger = logger;
  }

  /**
   * Arms a watchdog. From now on, the machine is reset if {@code isHealthy} returns false.
   *
   * @param file {@code /dev/watchdog} on most machines
   * @param interval the time between two keepalives; at most half of the device's timeout
   * @param isHealthy is called at each interval and must not block; once it returns false, the
   *     reset cannot be prevented
   * @param isPaused leaves out a keepalive; later ones prevent the reset if they come in time
   * @param timer should have no other tasks, because a long one would cause a reset
   * @param logger receives warnings; must not throw an exception
   * @throws WatchdogUnavailableException if there is no usable watchdog; then none is armed
   */
  public static KernelWatchdog arm(
      Path file,
      DeviceOpener opener,
      WatchdogProperties properties,
      Duration interval,
      BooleanSupplier isHealthy,
      BooleanSupplier isPaused,
      TaskTimer timer,
      Consumer<String> logger)
      throws WatchdogUnavailableException {
    if (!Files.exists(file)) {
      throw new WatchdogUnavailableException(
          "the watchdog `%s` does not exist\nhint: load its driver, or `softdog`, which works everywhere"
              .formatted(file));
    }
    Duration timeout = properties.timeout().orElse(Duration.ofDays(1));
    if (interval.isZero()
        || interval.isNegative()
        || interval.multipliedBy(KEEPALIVES_PER_TIMEOUT).compareTo(timeout) > 0) {
      throw new WatchdogUnavailableException(
          "invalid keepalive interval of %d ms for the watchdog `%s`: expected %d or more keepalives within its timeout of %d ms"
              .formatted(interval.toMillis(), file, KEEPALIVES_PER_TIMEOUT, timeout.toMillis()));
    }
    try {
      KernelWatchdog watchdog =
          new KernelWatchdog(
              opener.open(file), properties, interval, isHealthy, isPaused, timer, logger);
      watchdog.sendKeepalive();
      return watchdog;
    } catch (IOException e) {
      throw new WatchdogUnavailableException(
          "the watchdog `%s` cannot be opened: %s%nhint: check whether another program has it open"
              .formatted(file, e.getMessage()));
    }
  }

  private synchronized void sendKeepalive() {
    if (isStopped) {
      return;
    }
    if (!isHealthy.getAsBoolean()) {
      logger.accept("watchdog: keepalives stopped, because this node is not healthy");
      letExpire();
      return;
    }
    try {
      if (!isPaused.getAsBoolean()) {
        write(KEEPALIVE);
      }
    } catch (IOException e) {
      logger.accept("watchdog: sending a keepalive failed: " + e.getMessage());
    }
    timer.schedule(interval, this::sendKeepalive);
  }

  /**
   * Stops the keepalives, so that the machine is reset after the timeout. This cannot be undone.
   */
  public synchronized void letExpire() {
    isStopped = true;
    try {
      device.close();
    } catch (IOException e) {
      logger.accept("watchdog: closing the device failed: " + e.getMessage());
    }
  }

  /**
   * Disarms the watchdog, because this node shuts down in good order.
   *
   * @return false if the watchdog cannot be disarmed, so that the machine will be reset
   */
  public synchronized boolean disarm() {
    if (isStopped) {
      return false;
    }
    boolean stopped = !properties.cannotBeStopped();
    try {
      write(MAGIC_CLOSE);
    } catch (IOException e) {
      stopped = false;
      logger.accept("watchdog: disarming failed: " + e.getMessage());
    }
    letExpire();
    return stopped;
  }

  private void write(byte value) throws IOException {
    device.write(ByteBuffer.wrap(new byte[] {value}));
  }

  /** Thrown when this machine has no usable watchdog. The message contains the reason. */
  public static final class WatchdogUnavailableException extends Exception {
    private static final long serialVersionUID = 1L;

    /** Creates an exception with a reason for people. */
    public WatchdogUnavailableException(String reason) {
      super(reason);
    }
  }
}
