package dev.drover.fencing;

import dev.drover.devices.FencingDevice;
import dev.drover.executor.process.TaskTimer;
import dev.drover.fencing.device.PowerAnswer;
import dev.drover.fencing.device.PowerStatusQueries;
import dev.drover.fencing.slots.DeviceTimes;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Admits each level after one query of the power status, whatever the answer is. */
public final class MeasuringGate implements LevelGate {
  private final String node;
  private final PowerStatusQueries queries;
  private final TaskTimer timer;
  private final GateListener listener;

  /** Null unless the admitted level has reported that the node is on. */
  private volatile @Nullable Duration statusTime;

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
    Duration askedAt = timer.now();
    return queries
        .askStatus(level, node)
        .thenApply(
            answer -> {
              admittedAt = timer.now();
              statusTime = answer.kind() == PowerAnswer.Kind.ON ? admittedAt.minus(askedAt) : null;
              return Admission.unlimited();
            });
  }

  @Override
  public void levelEnded(boolean hasSucceeded) {
    Duration status = statusTime;
    if (hasSucceeded && status != null) {
      listener.measured(
          node, new DeviceTimes(status.toMillis(), timer.now().minus(admittedAt).toMillis()));
    }
  }

  @Override
  public void turningOnFailed(String reason) {
    listener.turningOnFailed(node, reason);
  }
}
