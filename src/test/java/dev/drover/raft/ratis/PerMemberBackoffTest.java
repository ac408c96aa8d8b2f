package dev.drover.raft.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.raft.RaftMember;
import java.time.Duration;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class PerMemberBackoffTest {
  private static final RandomGenerator MAX_RANDOM =
      new RandomGenerator() {
        @Override
        public long nextLong() {
          return Long.MAX_VALUE;
        }

        @Override
        public long nextLong(long bound) {
          return bound - 1;
        }
      };

  private final PerMemberBackoff backoff = new PerMemberBackoff(Duration.ofSeconds(1), MAX_RANDOM);

  private List<Integer> attemptsBetween(RaftMember member, int from, int to) {
    return IntStream.range(from, to)
        .filter(second -> backoff.tryStartAttempt(member, Duration.ofSeconds(second).toNanos()))
        .boxed()
        .toList();
  }

  @Test
  void doublesDelayUpToEightTimesInitialDelay() {
    RaftMember a = new RaftMember("a", "127.0.0.1", 1, false);
    assertEquals(List.of(0, 1, 3, 7, 15, 23, 31), attemptsBetween(a, 0, 32));
  }

  @Test
  void resetsDelayAfterTimeWithoutAttempts() {
    RaftMember a = new RaftMember("a", "127.0.0.1", 1, false);
    assertEquals(List.of(0, 1, 3), attemptsBetween(a, 0, 5));
    assertEquals(List.of(19, 20, 22), attemptsBetween(a, 19, 25));
  }

  @Test
  void keepsDelaysPerMember() {
    attemptsBetween(new RaftMember("a", "127.0.0.1", 1, false), 0, 5);
    assertEquals(List.of(5, 6), attemptsBetween(new RaftMember("b", "127.0.0.1", 2, false), 5, 8));
  }
}
