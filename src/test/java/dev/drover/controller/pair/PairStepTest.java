package dev.drover.controller.pair;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.controller.pair.PairEffect.Order;
import dev.drover.controller.pair.PairState.Loss;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the steps of a pair's failover in orders of events that a daemon seldom produces. */
class PairStepTest {
  private static final PairFacts FACTS =
      new PairFacts("a", "b", false, 1, null, false, List.of("192.0.2.9"), Duration.ofSeconds(5));

  private PairMember member = PairMember.STARTED;

  private List<PairEffect> handle(PairEvent event) {
    PairStep step = PairStep.of(member, event, FACTS);
    member = step.member();
    return step.effects();
  }

  /** Loses the partner, and returns the number with which the network is checked. */
  private long losePartner() {
    handle(new PairEvent.MemberLost("b"));
    handle(new PairEvent.LogExamined(null));
    return member.stateNumber();
  }

  private List<PairEffect> beginFencing() {
    handle(new PairEvent.NetworkChecked(losePartner(), true));
    return handle(new PairEvent.ServicesExamined(false, false, false, null));
  }

  private List<PairEffect> lookFor(boolean isAbsent, boolean hasNetwork, int second) {
    return handle(
        new PairEvent.LookedFor("b", isAbsent, true, hasNetwork, Instant.ofEpochSecond(second)));
  }

  @Test
  void memberWithANetworkFences() {
    assertThat(beginFencing())
        .containsExactly(new PairEffect.StartFencing(Loss.ofUnreachable("b")));
  }

  @Test
  void answerAboutTheNetworkCountsOnlyForItsOwnLoss() {
    long first = losePartner();
    handle(new PairEvent.NodeReachable("b"));
    long second = losePartner();

    assertThat(handle(new PairEvent.NetworkChecked(first, true))).isEmpty();
    assertThat(handle(new PairEvent.NetworkChecked(second, true)))
        .containsExactly(new PairEffect.ExamineServices("b"));
  }

  @Test
  void returningMemberIsTrustedOnlyAfterTheDeviceHasEnded() {
    beginFencing();

    assertThat(handle(new PairEvent.NodeReachable("b")))
        .containsExactly(Order.END_RECOVERY, new PairEffect.CancelFencing("b"));
    assertThat(member.state().isTakingOver()).isTrue();
    assertThat(handle(new PairEvent.FencingCancelled("b"))).containsExactly(Order.RESUME_DECIDING);
  }

  @Test
  void memberThatIsLostAgainWhileTheDeviceWorksIsGivenUpAgain() {
    beginFencing();
    handle(new PairEvent.NodeReachable("b"));
    handle(new PairEvent.MemberLost("b"));

    assertThat(handle(new PairEvent.FencingCancelled("b"))).containsExactly(Order.EXAMINE_LOG);
  }

  @Test
  void startAloneNeedsANetworkWithoutAGap() {
    for (int second = 0; second < 9; second++) {
      assertThat(lookFor(true, second != 3, second)).isEmpty();
    }

    assertThat(lookFor(true, true, 9)).containsExactly(new PairEffect.OpenLogAlone("b"));
  }

  @Test
  void daemonThatListensPreventsAStartAlone() {
    for (int second = 0; second < 60; second++) {
      assertThat(lookFor(false, true, second)).isEmpty();
    }

    assertThat(member.awaitedMember()).isNull();
  }
}
