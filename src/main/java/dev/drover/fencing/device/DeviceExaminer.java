package dev.drover.fencing.device;

import dev.drover.devices.FencingDevice;
import dev.drover.model.plan.ExaminationResult;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Asks a fencing device about the power of a running node. It switches nothing. */
public final class DeviceExaminer {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final DeviceRunner runner;

  public DeviceExaminer(DeviceRunner runner) {
    this.runner = runner;
  }

  /** Examines a device, unless another action uses it. The future never fails. */
  public CompletableFuture<ExaminationResult> examine(FencingDevice device, String target) {
    return runner
        .examinations()
        .awaitMetadata(device)
        .thenCompose(isWanted ->
            isWanted && !runner.isBusy(device)
                ? runner.examinations().askWhetherOn(device, target, TIMEOUT)
                : CompletableFuture.completedFuture(PowerAnswer.of(PowerAnswer.Kind.INTERRUPTED)))
        .thenCompose(answer ->
            isInconclusive(answer, device)
                ? askMonitor(device, target)
                : CompletableFuture.completedFuture(toResult(answer, target)))
        .exceptionally(failure -> ExaminationResult.failed(DeviceRunner.describeFailure(failure)));
  }

  /** A device that names no hosts also fails for a node that it is not meant to fence. */
  private static boolean isInconclusive(PowerAnswer answer, FencingDevice device) {
    return answer.kind() == PowerAnswer.Kind.UNSUPPORTED
        || (answer.kind() == PowerAnswer.Kind.SILENT && !device.options().hosts().isSpecified());
  }

  private CompletableFuture<ExaminationResult> askMonitor(FencingDevice device, String target) {
    return runner
        .examinations()
        .askMonitor(List.of(device), TIMEOUT)
        .thenApply(answer ->
            answer.kind() == PowerAnswer.Kind.ON
                ? ExaminationResult.assumed("the device answers, but tells no status of " + target)
                : toResult(answer, target));
  }

  private static ExaminationResult toResult(PowerAnswer answer, String target) {
    return switch (answer.kind()) {
      case ON -> ExaminationResult.PASSED;
      case OFF ->
          ExaminationResult.failed(
              "the device reports %s as off although it runs, so it may switch another machine"
                  .formatted(target));
      case SILENT -> ExaminationResult.failed(answer.reason());
      case UNSUPPORTED -> ExaminationResult.assumed("the device has no power status");
      case INTERRUPTED -> ExaminationResult.GAVE_WAY;
    };
  }
}
