package dev.drover.executor.systemd;

import dev.drover.model.task.TaskName;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/**
 * Computes how long systemd lets the jobs of a unit take. Its limits apply to each command, and
 * once more to the processes that a stop terminates.
 *
 * @param unlimited replaces a time without a limit
 */
record UnitTimeouts(ServiceState unit, Duration unlimited) {
  /** Returns the time for a task; empty if the unit is missing, or has no limits, as a target. */
  Optional<Duration> of(TaskName task) {
    if (!unit.status().isLoaded() || (!unit.isService() && unit.text("TimeoutUSec").isEmpty())) {
      return Optional.empty();
    }
    return switch (task.known()) {
      case START -> Optional.of(start());
      case STOP -> Optional.of(ofStop());
      case RELOAD -> Optional.of(limit("TimeoutStartUSec", Math.max(1, count("ExecReload"))));
      // A monitor waits while someone restarts the unit.
      case MONITOR -> Optional.of(ofStop().plus(OperatorRestarts.MAX_PAUSE).plus(start()));
      default -> Optional.empty();
    };
  }

  Duration ofStop() {
    return limit("TimeoutStopUSec", 1 + count("ExecStop", "ExecStopPre", "ExecStopPost"));
  }

  private Duration start() {
    long commands = count("ExecCondition", "ExecStartPre", "ExecStart", "ExecStartPost");
    return limit("TimeoutStartUSec", Math.max(1, commands));
  }

  private long count(String... commands) {
    return unit.commands(commands).count();
  }

  /** systemd sends {@code infinity} as the greatest unsigned number, which is negative here. */
  private Duration limit(String propertyOfService, long periods) {
    long micros = unit.number(unit.isService() ? propertyOfService : "TimeoutUSec");
    return micros <= 0 ? unlimited : Duration.of(micros, ChronoUnit.MICROS).multipliedBy(periods);
  }
}
