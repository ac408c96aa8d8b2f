package dev.drover.fencing;

import dev.drover.devices.FencingDevice;
import dev.drover.fencing.device.PowerAnswer;
import dev.drover.fencing.device.PowerAnswer.Kind;
import dev.drover.fencing.device.PowerStatusQueries;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Asks the devices of a level for a node's power status. Where that is missing or broken, their
 * monitor still shows whether they can be reached. One query runs at a time.
 */
final class LevelProbe {
  /** A status is broken if it fails this often although the device's monitor succeeds. */
  private static final int MAX_STATUS_FAILURES = 2;

  /**
   * The limits for a device without {@code pcmk_monitor_timeout}. A monitor that hangs hides that
   * the device works again, so only every fourth may take as long as the slowest devices need.
   */
  private static final Duration USUAL_TIMEOUT = Duration.ofSeconds(10);

  private static final Duration LONG_TIMEOUT = Duration.ofSeconds(60);
  private static final int FAILURES_BEFORE_LONG_TIMEOUT = 3;

  /** A timeout counts as an outage and costs a slot, so it must not hit a device that is slow. */
  private static final int TIMEOUT_PER_SLOWEST_ANSWER = 3;

  private final PowerStatusQueries queries;
  private final List<FencingDevice> level;
  private final String node;
  private volatile int statusFailures;
  private volatile int monitorFailures;
  private volatile boolean hasStatusFailed;
  private volatile boolean isSeenOn;
  private volatile Duration timeout = USUAL_TIMEOUT;

  LevelProbe(
      PowerStatusQueries queries, List<FencingDevice> level, String node, Duration expected) {
    this.queries = queries;
    this.level = level;
    this.node = node;
    answeredAfter(expected);
  }

  /** Whether the latest query was a status, and has shown that the node has power. */
  boolean isSeenOn() {
    return isSeenOn;
  }

  /** Notes how long the devices have needed for an answer. */
  void answeredAfter(Duration time) {
    Duration allowed =
        Collections.min(List.of(LONG_TIMEOUT, time.multipliedBy(TIMEOUT_PER_SLOWEST_ANSWER)));
    timeout = Collections.max(List.of(timeout, allowed));
  }

  /** The answer is {@link Kind#UNSUPPORTED} if the devices cannot be asked at all. */
  CompletableFuture<PowerAnswer> ask() {
    if (hasStatusFailed || statusFailures >= MAX_STATUS_FAILURES) {
      return askMonitor();
    }
    return queries.askStatus(level, node, timeout).thenCompose(this::statusReceived);
  }

  private CompletableFuture<PowerAnswer> statusReceived(PowerAnswer answer) {
    if (answer.kind() != Kind.INTERRUPTED) {
      isSeenOn = answer.kind() == Kind.ON;
    }
    hasStatusFailed = answer.kind() == Kind.SILENT;
    if (answer.kind() == Kind.ON || answer.kind() == Kind.OFF) {
      statusFailures = 0;
    }
    return answer.kind() == Kind.UNSUPPORTED
        ? askMonitor()
        : CompletableFuture.completedFuture(answer);
  }

  private CompletableFuture<PowerAnswer> askMonitor() {
    boolean isPatient = monitorFailures == FAILURES_BEFORE_LONG_TIMEOUT;
    return queries
        .askMonitor(level, isPatient ? LONG_TIMEOUT : timeout)
        .thenApply(this::monitorReceived);
  }

  private PowerAnswer monitorReceived(PowerAnswer answer) {
    if (answer.kind() == Kind.SILENT) {
      statusFailures = 0;
      monitorFailures = (monitorFailures + 1) % (FAILURES_BEFORE_LONG_TIMEOUT + 1);
    } else if (answer.kind() != Kind.INTERRUPTED && hasStatusFailed) {
      statusFailures++;
    }
    hasStatusFailed &= answer.kind() == Kind.INTERRUPTED;
    return answer;
  }

  void cancel() {
    level.forEach(queries::cancel);
  }
}
