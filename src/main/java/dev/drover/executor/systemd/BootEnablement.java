package dev.drover.executor.systemd;

import dev.drover.executor.process.ProgramRunner;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds out whether systemd would start one unit at the next boot. Thread-safe; never blocks. */
public final class BootEnablement {
  private static final Duration INTERVAL = Duration.ofSeconds(30);

  /** An operator who has enabled the unit looks at the status at once. */
  private static final Duration INTERVAL_WHILE_DISABLED = Duration.ofSeconds(4);

  /** The states of a unit file in which only another unit's dependency starts it at a boot. */
  private static final Set<String> NOT_ENABLED = Set.of("disabled", "linked", "linked-runtime");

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
      UnitDefinitions.show(
          programs, List.of(unit), "UnitFileState,WantedBy,RequiredBy", this::answerReceived);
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

  private synchronized void answerReceived(Optional<String> answer) {
    answer.ifPresent(text ->
        isDisabled = UnitProperties.readAll(text).stream().anyMatch(BootEnablement::staysDown));
    nextQuery = monotonicClock.instant().plus(isDisabled ? INTERVAL_WHILE_DISABLED : INTERVAL);
  }

  private static boolean staysDown(UnitProperties properties) {
    String state = properties.value("UnitFileState");
    return state.equals("masked")
        || state.equals("enabled-runtime")
        || (NOT_ENABLED.contains(state) && properties.words("WantedBy", "RequiredBy").isEmpty());
  }
}
