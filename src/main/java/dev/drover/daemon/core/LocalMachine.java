package dev.drover.daemon.core;

import dev.drover.executor.ProcFsProcessTable;
import dev.drover.executor.ProcessWatch.ProcessTable;
import dev.drover.format.DaemonThreads;
import dev.drover.transport.MonotonicClock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.ScheduledExecutorService;
import java.util.random.RandomGenerator;

/** The machine on which this process runs. */
public class LocalMachine implements Machine {
  private static final Path UPTIME = Path.of("/proc/uptime");

  /** Contains another text after each boot; see random(4). */
  private static final Path KERNEL_BOOT_ID = Path.of("/proc/sys/kernel/random/boot_id");

  private static final Path INIT_PROCESS = Path.of("/proc/1/stat");

  /** The index of a process' start time in proc(5), counted from the field after its name. */
  private static final int START_TIME_FIELD = 19;

  private final InstantSource monotonicClock = new MonotonicClock();
  private final RandomGenerator random = new SecureRandom();

  @Override
  public InstantSource clock() {
    return InstantSource.system();
  }

  @Override
  public InstantSource monotonicClock() {
    return monotonicClock;
  }

  @Override
  public RandomGenerator random() {
    return random;
  }

  @Override
  public ScheduledExecutorService newThread(String name) {
    return DaemonThreads.scheduler(name);
  }

  @Override
  public ProcessTable processes() {
    return new ProcFsProcessTable(ProcFsProcessTable.PROC_FOLDER, ProcessHandle.current().pid());
  }

  @Override
  public Duration uptime() {
    try {
      String seconds = Files.readString(UPTIME).split(" ", 2)[0];
      return Duration.ofMillis((long) (Double.parseDouble(seconds) * 1000));
    } catch (IOException | NumberFormatException e) {
      return Duration.ZERO;
    }
  }

  private static String readKernelBootId() throws IOException {
    return Files.readString(KERNEL_BOOT_ID).strip();
  }

  /**
   * Returns the identifier of the kernel's boot. If it cannot be read, all boots have the same
   * identifier. Records of earlier boots then stay valid, which is safe.
   */
  @Override
  public String kernelBootId() {
    try {
      return readKernelBootId();
    } catch (IOException e) {
      return "unknown";
    }
  }

  /** A restarted container has the same kernel, but another first process. */
  @Override
  public String bootId() {
    try {
      String[] fields = Files.readString(INIT_PROCESS).replaceFirst("(?s).*\\) ", "").split(" ");
      return fields.length > START_TIME_FIELD
          ? readKernelBootId() + " " + fields[START_TIME_FIELD]
          : "";
    } catch (IOException e) {
      return "";
    }
  }
}
