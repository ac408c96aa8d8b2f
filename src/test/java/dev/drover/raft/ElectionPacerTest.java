package dev.drover.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.raft.engine.ElectionPacer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ElectionPacerTest {
  private Duration now = Duration.ZERO;
  private final ElectionPacer pacer = new ElectionPacer(Duration.ofSeconds(1), () -> now.toNanos());

  @Test
  void failedRoundsLengthenTheWaitUntilThereIsALeader() {
    pacer.leaderSeen(1);
    List<Long> seconds = new ArrayList<>();
    for (long term = 2; term <= 8; term++) {
      pacer.termSeen(term);
      seconds.add(pacer.extraVoteTime().toSeconds());
    }
    assertThat(seconds).containsExactly(0L, 0L, 1L, 2L, 4L, 8L, 8L);

    pacer.leaderSeen(7);
    assertThat(pacer.isAwaitingResult()).isTrue();
    pacer.leaderSeen(8);
    assertThat(pacer.extraVoteTime()).isZero();
  }

  @Test
  void slowRoundIsProtectedForALimitedTime() {
    pacer.expectSyncsOf(Duration.ofSeconds(2));
    pacer.termSeen(5);
    assertThat(pacer.isAwaitingResult()).as("in the term of the stored log").isFalse();

    pacer.termSeen(6);
    now = Duration.ofSeconds(12);
    assertThat(pacer.isAwaitingResult()).isTrue();
    now = Duration.ofSeconds(13);
    assertThat(pacer.isAwaitingResult()).isFalse();
  }
}
