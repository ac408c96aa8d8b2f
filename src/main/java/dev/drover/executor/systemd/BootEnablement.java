package dev.drover.executor.systemd;

import dev.drover.executor.process.ProgramRunner;
import dev.drover.executor.process.ProgramRunner.Program;
import dev.drover.executor.process.ProgramRunner.ProgramResult;
import dev.drover.executor.process.ProgramRunner.ProgramResult.EndKind;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;

/** Finds out whether systemd would start one unit at the next boot. Thread-safe; never blocks. */
public final class BootEnablement {
  private static final Duration INTERVAL = Duration.ofSeconds(30);

  /** An operator who has enabled the unit looks at the status at once. */
  private static final Duration INTERVAL_WHILE_DISABLED = Duration.ofSeconds(4);

  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /** The states of {@code systemctl is-enabled} in which nothing starts the unit at a boot. */
  private static final Set<String> NOT_STARTED =
      Set.of("disabled", "masked", "enabled-runtime", "linked", "linked-runtime");

  private final String unit;
  private final ProgramRunner programs;
  private final InstantSource monotonicClock;
  private Instant nextQuery = Instant.MIN;
  private boolean isDisabled;

  public BootEnablement(String unit, ProgramRunner programs, InstantSource monotonicClock) {
    this.unit = unit;
    this.programs = programs;
    this.monotonicClock = monotonicClock;
  }

  public String unit() {
    return unit;
  }

  /** Returns systemd's last answer, and asks again if that is old. False until there is one. */
  public boolean isDisabled() {
    if (beginQuery()) {
      programs.start(
          Program.of(List.of("/usr/bin/systemctl", "is-enabled", "--", unit), TIMEOUT),
          this::answerReceived);
    }
    synchronized (this) {
      return isDisabled;
    }
  }

  private synchronized boolean beginQuery() {
    if (monotonicClock.instant().isBefore(nextQuery)) {
      return false;
    }
    nextQuery = Instant.MAX;
    return true;
  }

  private synchronized void answerReceived(ProgramResult result) {
    if (result.endKind() == EndKind.EXITED) {
      isDisabled = NOT_STARTED.contains(result.output().strip());
    }
    nextQuery = monotonicClock.instant().plus(isDisabled ? INTERVAL_WHILE_DISABLED : INTERVAL);
  }
}
