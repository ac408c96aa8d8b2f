package dev.drover.daemon.core;

import dev.drover.executor.ProcessWatch.ProcessTable;
import dev.drover.executor.process.SystemTimer;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.ScheduledExecutorService;
import java.util.random.RandomGenerator;

/**
 * Port: the clocks, threads, random numbers and processes of the machine. A daemon gets them
 * nowhere else, so that tests can run it in virtual time.
 */
public interface Machine {
  /** Returns the wall clock, which may be changed while the daemon runs. */
  InstantSource clock();

  /** Returns a clock that never jumps. */
  InstantSource monotonicClock();

  /** Returns a thread-safe generator. */
  RandomGenerator random();

  /** Creates a single thread, which ends while it has no tasks. */
  ScheduledExecutorService newThread(String name);

  /** Returns another id after each boot of the machine or its container; empty if it is unknown. */
  String bootId();

  /** Returns another id after each boot of the kernel. */
  String kernelBootId();

  /** Returns the time since the boot; zero if it is unknown. */
  Duration uptime();

  ProcessTable processes();

  /** Creates a timer with a thread of its own. */
  default SystemTimer newTimer(String name) {
    return new SystemTimer(newThread(name), monotonicClock());
  }
}
