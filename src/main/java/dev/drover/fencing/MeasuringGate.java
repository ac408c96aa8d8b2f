package dev.drover.fencing;

import dev.drover.devices.FencingDevice;
import dev.drover.executor.process.TaskTimer;
import dev.drover.fencing.device.PowerAnswer;
import dev.drover.fencing.device.PowerStatusQueries;
import dev.drover.fencing.slots.DeviceTimes;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Admits each level after one query of the power status, whatever the answer is. */
public final class MeasuringGate implements LevelGate {
  private final String node;
  private final PowerStatusQueries queries;
  private final TaskTimer timer;
  private final GateListener listener;

  private volatile PowerAnswer.Kind status = PowerAnswer.Kind.SILENT;
  private volatile Duration statusTime = Duration.ZERO;
  private volatile Duration admittedAt = Duration.ZERO;

  /** Creates a gate for one request. */
  public MeasuringGate(
      String node, PowerStatusQueries queries, TaskTimer timer, GateListener listener) {
    this.node = node;
    this.queries = queries;
    this.timer = timer;
    this.listener = listener;
  }

  @Override
  public boolean replacesDelays() {
    return false;
  }

  @Override
  public void expect(List<FencingDevice> level) {}

  @Override
  public CompletableFuture<Admission> admit(List<FencingDevice> level) {
    return askStatus(level)
        // The device's monitor may have been due just then.
        .thenCompose(kind ->
            kind == PowerAnswer.Kind.INTERRUPTED
                ? askStatus(level)
                : CompletableFuture.completedFuture(kind))
        .thenApply(kind -> {
          status = kind;
          admittedAt = timer.now();
          return Admission.unlimited();
        });
  }

  private CompletableFuture<PowerAnswer.Kind> askStatus(List<FencingDevice> level) {
    Duration askedAt = timer.now();
    return queries
        .askStatus(level, node)
        .thenApply(answer -> {
          statusTime = timer.now().minus(askedAt);
          return answer.kind();
        });
  }

  @Override
  public void levelEnded(boolean hasSucceeded) {
    long offMs = timer.now().minus(admittedAt).toMillis();
    if (hasSucceeded && status == PowerAnswer.Kind.ON) {
      listener.measured(node, new DeviceTimes(statusTime.toMillis(), offMs));
    } else if (hasSucceeded && status == PowerAnswer.Kind.UNSUPPORTED) {
      listener.measured(node, DeviceTimes.withoutStatus(offMs));
    }
  }

  @Override
  public void turningOnFailed(String reason) {
    listener.turningOnFailed(node, reason);
  }
}
