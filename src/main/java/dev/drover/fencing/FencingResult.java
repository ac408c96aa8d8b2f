package dev.drover.fencing;

import dev.drover.devices.FenceAgentAction;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The result of a fencing request, with every device that was tried.
 *
 * @param attempts all devices that were tried or skipped, in order
 * @param duration the time from the request to the result
 * @param reason why the request failed, who confirmed it, or why its delay ended early; otherwise
 *     empty
 */
public record FencingResult(
    Certainty certainty, List<DeviceAttempt> attempts, Duration duration, String reason) {
  /** How certain it is that the node can do no harm. */
  public enum Certainty {
    /** All devices succeeded, and each of them cuts the node's power. */
    SUCCEEDED,
    /** All devices succeeded, but the node may still run, without its storage or its network. */
    ISOLATED,
    /** The node may still run. */
    FAILED,
    /** A person has confirmed that the node is down. */
    CONFIRMED
  }

  /** Whether the node counts as fenced, or as unfenced. */
  public boolean hasSucceeded() {
    return certainty != Certainty.FAILED;
  }

  /** Returns the names of all devices that succeeded. */
  public List<String> devices() {
    return attempts.stream()
        .filter(DeviceAttempt::hasSucceeded)
        .map(DeviceAttempt::device)
        .distinct()
        .toList();
  }

  /** Describes all attempts that did not succeed, in one line. */
  static String describeFailures(List<DeviceAttempt> attempts) {
    return attempts.stream()
        .filter(attempt -> !attempt.hasSucceeded())
        .map(DeviceAttempt::toString)
        .collect(Collectors.joining("; "));
  }

  /**
   * The result of asking one fencing device for one action.
   *
   * @param action may be a part of the requested action, such as {@code off} for a reboot
   * @param reason why the action did not succeed; empty if it did
   * @param duration includes the delay of the device
   */
  public record DeviceAttempt(
      String device, FenceAgentAction action, Status status, String reason, Duration duration) {
    /** The result of the attempt. */
    public enum Status {
      SUCCEEDED,
      FAILED,
      /** The device cannot fence this node, or the request has ended. */
      SKIPPED
    }

    /** Whether the device carried out the action. */
    public boolean hasSucceeded() {
      return status == Status.SUCCEEDED;
    }

    /** Describes the attempt in one line. */
    @Override
    public String toString() {
      return switch (status) {
        case SUCCEEDED ->
            "`%s`: %s succeeded after %d ms"
                .formatted(device, action.apiName(), duration.toMillis());
        case FAILED ->
            "`%s`: %s failed after %d ms: %s"
                .formatted(device, action.apiName(), duration.toMillis(), reason);
        case SKIPPED -> "`%s`: %s skipped: %s".formatted(device, action.apiName(), reason);
      };
    }
  }
}
