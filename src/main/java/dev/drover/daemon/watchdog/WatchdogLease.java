package dev.drover.daemon.watchdog;

import dev.drover.format.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;

/**
 * A watchdog lease that expires a fixed time after the node requested it. The time of the answer
 * does not count, because answers can be late. Thread-safe.
 */
public final class WatchdogLease {
  private final LeaseClock leaseClock;
  private final Duration length;

  /** The timestamp of the latest granted request; 0 if the lease has not begun. */
  private long requestedAt;

  /** Creates a lease that has not begun. */
  public WatchdogLease(LeaseClock leaseClock, Duration length) {
    this.leaseClock = leaseClock;
    this.length = length;
  }

  /** Begins the lease now. */
  synchronized void begin() {
    requestedAt = leaseClock.now();
  }

  /**
   * Renews the lease.
   *
   * @param newRequestedAt the timestamp of the granted request
   * @return false if the timestamp is invalid, too old, or not newer than the previous one
   */
  public synchronized boolean renew(long newRequestedAt) {
    boolean isNewer =
        newRequestedAt > requestedAt && leaseClock.isNotOlderThan(length, newRequestedAt);
    requestedAt = isNewer ? newRequestedAt : requestedAt;
    return isNewer;
  }

  /** Whether the lease has begun and has not expired. */
  public synchronized boolean isValid() {
    return requestedAt > 0 && leaseClock.isNotOlderThan(length, requestedAt);
  }

  /**
   * Stores that this machine must reset itself when its lease expires. The requirement also holds
   * for the next daemon, because resources of the previous one may still be running. A boot of the
   * machine ends it.
   */
  public static final class LeaseRequirement {
    private static final String FILE_NAME = "resets-itself";

    private final Path file;
    private final String machineBootId;

    /**
     * Creates the object for a file that may exist or not.
     *
     * @param machineBootId a new id for each boot of the machine
     */
    LeaseRequirement(Path file, String machineBootId) {
      this.file = file;
      this.machineBootId = machineBootId;
    }

    /** Returns the file in a node's data directory. */
    public static LeaseRequirement in(Path data, String machineBootId) {
      return new LeaseRequirement(data.resolve(FILE_NAME), machineBootId);
    }

    /**
     * Whether the requirement was stored since the machine was booted; true if the file is
     * unreadable.
     */
    boolean isSet() {
      try {
        return Files.exists(file) && Files.readString(file).strip().equals(machineBootId);
      } catch (IOException e) {
        return true;
      }
    }

    /**
     * Stores the requirement, and syncs it to disk.
     *
     * @throws IOException if it could not be stored
     */
    void set() throws IOException {
      DurableFiles.write(file, (machineBootId + "\n").getBytes(StandardCharsets.UTF_8));
    }

    /** Removes the requirement if it was stored. */
    void clear() throws IOException {
      Files.deleteIfExists(file);
    }
  }
}
