package dev.drover.daemon.simulation;

import dev.drover.virtual.VirtualTime;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.time.Duration;

/** A watchdog device like the kernel's: opening arms it, and each write and its closing feed it. */
final class SimulatedWatchdog implements WritableByteChannel {
  static final Duration TIMEOUT = Duration.ofSeconds(20);

  private final VirtualTime time;
  private final Runnable reset;
  private long feedCount;
  private boolean isOpen;
  private boolean mayStop;

  SimulatedWatchdog(VirtualTime time, Runnable reset) {
    this.time = time;
    this.reset = reset;
  }

  WritableByteChannel open() {
    isOpen = true;
    feed();
    return this;
  }

  private void feed() {
    long count = ++feedCount;
    time.after(
        TIMEOUT,
        () -> {
          if (count == feedCount) {
            reset.run();
          }
        });
  }

  @Override
  public int write(ByteBuffer bytes) {
    mayStop = bytes.get() == 'V';
    feed();
    return 1;
  }

  @Override
  public boolean isOpen() {
    return isOpen;
  }

  @Override
  public void close() {
    if (isOpen && mayStop) {
      disarm();
    } else if (isOpen) {
      feed();
    }
    isOpen = false;
  }

  void disarm() {
    feedCount++;
    isOpen = false;
    mayStop = false;
  }
}
