package dev.drover.executor.systemd;

import java.time.DateTimeException;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What has happened to a service since its last confirmed stop. systemd knows only the latest
 * start, forgets exit codes when it reads its units again, and forgets an inactive unit altogether.
 *
 * @param invocation the id of the first start since that stop, or of the start that was stopped
 * @param since the time of that first start
 * @param setupError the {@link ServiceState#findSetupError code} with which the only start has
 *     failed; otherwise 0
 */
record UnitRun(Phase phase, String invocation, Instant since, int setupError) {
  /** The id of a start that is not known. */
  private static final String UNKNOWN = "-";

  /** A service that is known to be stopped, whatever start systemd remembers. */
  static final UnitRun NONE = new UnitRun(Phase.STOPPED, UNKNOWN, Instant.EPOCH, 0);

  /** What was last seen of the service. */
  enum Phase {
    STARTED,
    FAILED,
    /** There is evidence that the service is gone. */
    STOPPED
  }

  /** Returns the run of a service whose stop is confirmed now. */
  static UnitRun stopped(ServiceState service) {
    return new UnitRun(Phase.STOPPED, service.invocation().orElse(UNKNOWN), Instant.EPOCH, 0);
  }

  /**
   * Adds the present state of a service to what is known.
   *
   * @param known null if Drover has neither started the service nor seen it since the boot
   */
  static UnitRun advance(@Nullable UnitRun known, ServiceState service) {
    UnitStatus status = service.status();
    if (status.isInactive()) {
      // A failed unit becomes inactive when an operator confirms its stop with `reset-failed`.
      return known == null || known.phase == Phase.FAILED ? NONE : known;
    }
    if (known != null && !known.isStopped()) {
      return known.continueWith(service);
    }
    if (known != null && status.isFailed() && known.isSameStart(service)) {
      return known;
    }
    boolean isFirst = known != null || !status.isFailed() || !service.hasBeenActive();
    return begin(service, isFirst).continueWith(service);
  }

  /**
   * Returns the run that begins with the latest start of a service.
   *
   * @param isFirst whether that start is known to follow a confirmed stop
   */
  static UnitRun begin(ServiceState service, boolean isFirst) {
    String invocation = service.invocation().filter(id -> isFirst).orElse(UNKNOWN);
    return new UnitRun(Phase.STARTED, invocation, service.startTime(), 0);
  }

  private UnitRun continueWith(ServiceState service) {
    if (isSameStart(service) && service.hasSpawnedNothing()) {
      return stopped(service);
    }
    return new UnitRun(
        service.status().isFailed() ? Phase.FAILED : Phase.STARTED,
        invocation,
        since,
        isSameStart(service) ? service.findSetupError().orElse(setupError) : 0);
  }

  boolean isStopped() {
    return phase == Phase.STOPPED;
  }

  /** Checks whether the start that systemd describes is the one of this run. */
  boolean isSameStart(ServiceState service) {
    return service.invocation().filter(invocation::equals).isPresent();
  }

  String format() {
    return String.join(" ", phase.name(), invocation, since.toString(), String.valueOf(setupError));
  }

  /** Reads the result of {@link #format}; empty if the text is damaged. */
  static Optional<UnitRun> parse(String text) {
    try {
      String[] fields = text.split(" ", -1);
      return fields.length < 4
          ? Optional.empty()
          : Optional.of(
              new UnitRun(
                  Phase.valueOf(fields[0]),
                  fields[1],
                  Instant.parse(fields[2]),
                  Integer.parseInt(fields[3])));
    } catch (IllegalArgumentException | DateTimeException damaged) {
      return Optional.empty();
    }
  }
}
