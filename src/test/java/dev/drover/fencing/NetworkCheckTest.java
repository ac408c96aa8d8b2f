package dev.drover.fencing;

import static dev.drover.fencing.FakeFenceAgents.FAILURE;
import static dev.drover.fencing.FakeFenceAgents.NEVER_ENDS;
import static dev.drover.fencing.FakeFenceAgents.successAfter;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.devices.FenceAgentAction;
import dev.drover.executor.process.ProgramRunner.ProgramResult.EndKind;
import dev.drover.fencing.FakeFenceAgents.Answer;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests when a member that reaches no other one lets a device cut the power. */
class NetworkCheckTest {
  private static final Answer ON = successAfter(0);
  private static final Answer OFF = new Answer(Duration.ZERO, EndKind.EXITED, 2, "");

  private static final CallPermit ALONE =
      new CallPermit() {
        @Override
        public boolean isOutdated() {
          return false;
        }

        @Override
        public Duration reconnectTime() {
          return Duration.ofSeconds(5);
        }
      };

  private final FencingTestSetup setup = new FencingTestSetup().addPowerSwitch("a");
  private final FakeFenceAgents agents = setup.fenceAgents;

  private static FencingRequest request(int delay) {
    return new FencingRequest(
        "n1",
        FenceAgentAction.OFF,
        "n2",
        Duration.ofSeconds(delay),
        Duration.ZERO,
        FencingTestSetup.TIMEOUT,
        null,
        Set.of());
  }

  private FencingResult fence(int delay) {
    CompletableFuture<FencingResult> result = setup.createExecutor().fence(request(delay), ALONE);
    setup.timer.advanceOneHour();
    return result.join();
  }

  private FencingResult fenceAndCancelAfter(int seconds) {
    FencingExecutor executor = setup.createExecutor();
    CompletableFuture<FencingResult> result = executor.fence(request(0), ALONE);
    setup.timer.schedule(
        Duration.ofSeconds(seconds), () -> executor.cancelBeforeStart("n1", "it is back"));
    setup.timer.advanceOneHour();
    return result.join();
  }

  private List<String> cuts() {
    return agents.calls().stream().filter(call -> call.contains(" off ")).toList();
  }

  @Test
  void promptAnswerAddsNoWait() {
    fence(15);
    assertThat(cuts()).containsExactly("15 fence_a off n1");
  }

  @Test
  void nodeThatIsOffIsFencedAsPlannedHoweverSlowTheDeviceIs() {
    agents.setAnswers("fence_a status", new Answer(Duration.ofSeconds(8), EndKind.EXITED, 2, ""));
    fence(15);
    assertThat(cuts()).containsExactly("15 fence_a off n1");
  }

  @Test
  void lateAnswerRestartsTheDelayAndAddsTheTimeToReconnect() {
    agents.setAnswers("fence_a status", successAfter(8), ON);
    fence(15);
    assertThat(cuts()).containsExactly("28 fence_a off n1");
  }

  @Test
  void secondOutageRestartsTheDelayAgain() {
    agents.setAnswers("fence_a status", ON, ON, ON, ON, ON, successAfter(7), ON);
    fence(15);
    assertThat(cuts()).containsExactly("37 fence_a off n1");
  }

  @Test
  void silentDeviceIsNotCalledAndItsErrorIsReported() {
    agents.setAnswers("fence_a status", NEVER_ENDS).setAnswers("fence_a monitor", FAILURE);
    FencingResult result = fence(15);
    assertThat(cuts()).isEmpty();
    assertThat(result.hasSucceeded()).isFalse();
    assertThat(result.reason()).contains("`a`", "no power switch there");
  }

  @Test
  void nextLevelFollowsASilentOne() {
    setup.addPowerSwitch("b").addLevel(1, "a").addLevel(2, "b");
    agents.setAnswers("fence_a status", FAILURE).setAnswers("fence_a monitor", FAILURE);
    agents.setAnswers("fence_b status", OFF);
    assertThat(fence(15).hasSucceeded()).isTrue();
    assertThat(cuts()).containsExactly("15 fence_b off n1");
  }

  @Test
  void hangingDeviceHoldsUpTheNextLevelOnlyForItsTimeout() {
    setup.addPowerSwitch("b", "pcmk_off_timeout", "12s").addLevel(1, "b").addLevel(2, "a");
    agents.setAnswers("fence_b status", NEVER_ENDS).setAnswers("fence_b monitor", NEVER_ENDS);
    agents.setAnswers("fence_a status", OFF);
    fence(15);
    assertThat(cuts()).containsExactly("27 fence_a off n1");
  }

  @Test
  void deviceThatIsTooSlowForAStatusStillFences() {
    agents.setAnswers("fence_a status", successAfter(40));
    agents.setAnswers("fence_a monitor", successAfter(40));
    assertThat(fence(0).hasSucceeded()).isTrue();
  }

  @Test
  void deviceWithABrokenStatusStillFences() {
    agents.setAnswers("fence_a status", FAILURE);
    assertThat(fence(15).hasSucceeded()).isTrue();
    assertThat(cuts()).containsExactly("20 fence_a off n1");
  }

  @Test
  void deviceWithoutAStatusFencesAsPlanned() {
    agents.addAgent("fence_a", "port", "off", "reboot");
    fence(15);
    assertThat(agents.calls()).containsExactly("15 fence_a off n1");
  }

  @Test
  void deviceThatFailsEveryOtherQueryStillFences() {
    Answer[] answers = new Answer[200];
    for (int i = 0; i < answers.length; i++) {
      answers[i] = i % 2 == 0 ? ON : FAILURE;
    }
    agents.setAnswers("fence_a status", answers);
    assertThat(fence(15).duration()).isLessThan(Duration.ofSeconds(30));
    assertThat(cuts()).hasSize(1);
  }

  @Test
  void returnOfTheNodeKillsTheAgent() {
    agents.setAnswers("fence_a off", successAfter(20));
    FencingResult result = fenceAndCancelAfter(3);
    assertThat(result.hasSucceeded()).isFalse();
    assertThat(result.reason()).contains("the device may have acted");
    assertThat(agents.cancelledCalls()).isEqualTo(1);
    assertThat(cuts()).hasSize(1);
  }

  /** An outlet that stayed off would go unnoticed. */
  @Test
  void levelOfTwoDevicesIsNotInterrupted() {
    setup.addPowerSwitch("b").addLevel(1, "a", "b");
    agents.setAnswers("fence_a off", successAfter(20));
    assertThat(fenceAndCancelAfter(3).hasSucceeded()).isTrue();
  }

  @Test
  void deviceThatOnlyIsolatesIsNotInterrupted() {
    agents.addAgent("fence_a", "port", "on", "off", "status");
    agents.setAnswers("fence_a off", successAfter(20));
    assertThat(fenceAndCancelAfter(3).hasSucceeded()).isTrue();
  }
}
