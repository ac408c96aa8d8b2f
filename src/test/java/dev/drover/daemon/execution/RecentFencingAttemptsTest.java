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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests which assignments reach the device. */
class RecentFencingAttemptsTest {
  private Instant now = Instant.EPOCH;
  private final RecentFencingAttempts attempts = new RecentFencingAttempts(() -> now);
  private CompletableFuture<FencingResult> lastCall = new CompletableFuture<>();

  private boolean callsDevice(@Nullable String request) {
    return callsDevice(new LeaderToken(1, 1, 0), "off", request);
  }

  /** Lets the node's last heartbeat arrive now, and some time pass. */
  private void fallSilent() {
    now = now.plusSeconds(1);
    attempts.nodeSilent("a", Duration.ofSeconds(1));
  }

  private boolean takeoverCallsDevice() {
    return callsDevice(LeaderToken.NONE, "off", null);
  }

  private boolean callsDevice(LeaderToken token, String action, @Nullable String request) {
    var assignment = new FencingAssignment(token, 0, "a", action, 0, 0, 0, null);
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
    now = now.plus(RecentFencingAttempts.VALIDITY);
    assertThat(callsDevice("first")).as("much later").isTrue();
  }

  @Test
  void fencingForALeaderCountsForTheTakeover() {
    callsDevice(null);
    fallSilent();
    assertThat(takeoverCallsDevice()).as("while the device works").isFalse();
    endCall(Certainty.SUCCEEDED);
    now = now.plusSeconds(60);
    assertThat(takeoverCallsDevice()).isFalse();
    now = now.plus(RecentFencingAttempts.VALIDITY_FOR_TAKEOVER);
    assertThat(takeoverCallsDevice()).as("much later").isTrue();
  }

  @ParameterizedTest
  @EnumSource(names = "SUCCEEDED", mode = EnumSource.Mode.EXCLUDE)
  void onlyACutOfThePowerCountsForTheTakeover(Certainty certainty) {
    callsDevice(null);
    fallSilent();
    endCall(certainty);
    assertThat(takeoverCallsDevice()).isTrue();
  }

  @Test
  void unfencingDoesNotCountForTheTakeover() {
    callsDevice(new LeaderToken(1, 1, 0), "on", null);
    fallSilent();
    endCall(Certainty.SUCCEEDED);
    assertThat(takeoverCallsDevice()).isTrue();
  }

  @Test
  void memberThatIsStillHeardIsFencedAgain() {
    callsDevice(null);
    endCall(Certainty.SUCCEEDED);
    assertThat(takeoverCallsDevice()).isTrue();
  }

  @Test
  void memberThatWasHeardSinceIsFencedAgain() {
    callsDevice(null);
    endCall(Certainty.SUCCEEDED);
    now = now.plusSeconds(1);
    fallSilent();
    assertThat(takeoverCallsDevice()).isTrue();
  }

  @Test
  void memberThatReturnedWhileTheDeviceWorkedIsFencedAgain() {
    callsDevice(null);
    attempts.nodeReachable("a");
    fallSilent();
    endCall(Certainty.SUCCEEDED);
    assertThat(takeoverCallsDevice()).isTrue();
  }
}
