package dev.drover.daemon.execution;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.fencing.FencingResult;
import dev.drover.fencing.FencingResult.Certainty;
import dev.drover.protocol.FencingAssignment;
import dev.drover.protocol.LeaderToken;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests which assignments reach the device. */
class RequestedFencingAttemptsTest {
  private Instant now = Instant.EPOCH;
  private final RequestedFencingAttempts attempts = new RequestedFencingAttempts(() -> now);
  private CompletableFuture<FencingResult> lastCall = new CompletableFuture<>();

  private boolean callsDevice(@Nullable String request) {
    var assignment = new FencingAssignment(LeaderToken.NONE, 0, "a", "off", 0, 0, 0, null);
    var before = lastCall;
    var unused =
        attempts.joinOrStart(
            assignment.forOperatorRequest(request),
            () -> {
              lastCall = new CompletableFuture<>();
              return lastCall;
            });
    return lastCall != before;
  }

  private void endCall(Certainty certainty) {
    lastCall.complete(new FencingResult(certainty, List.of(), Duration.ZERO, ""));
  }

  @Test
  void onlyTheSameRequestIsJoined() {
    assertThat(callsDevice("first")).isTrue();
    assertThat(callsDevice("first")).isFalse();
    endCall(Certainty.SUCCEEDED);
    assertThat(callsDevice("first")).isFalse();
    assertThat(callsDevice("second")).isTrue();
    assertThat(callsDevice(null)).isTrue();
    assertThat(callsDevice(null)).isTrue();
  }

  @Test
  void deviceIsCalledAgainUnlessTheNodeIsKnownToBeDown() {
    assertThat(callsDevice("first")).isTrue();
    endCall(Certainty.FAILED);
    assertThat(callsDevice("first")).as("after a failure").isTrue();
    endCall(Certainty.SUCCEEDED);
    attempts.nodeReachable("a");
    assertThat(callsDevice("first")).as("after a return").isTrue();
    endCall(Certainty.SUCCEEDED);
    now = now.plus(RequestedFencingAttempts.VALIDITY);
    assertThat(callsDevice("first")).as("much later").isTrue();
  }
}
