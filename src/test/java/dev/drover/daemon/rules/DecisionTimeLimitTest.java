package dev.drover.daemon.rules;

import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.rules.source.InvalidRulesException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class DecisionTimeLimitTest {
  private static final String DECISION = "a decision";

  private static String decide(Supplier<String> decision, Duration limit) {
    return DecisionTimeLimit.decide(decision, limit);
  }

  @Test
  void endlessDecisionIsAbandoned() {
    AtomicBoolean over = new AtomicBoolean();
    Supplier<String> endless =
        () -> {
          while (!over.get()) {
            Thread.onSpinWait();
          }
          return DECISION;
        };
    try {
      InvalidRulesException timeout =
          assertThrows(InvalidRulesException.class, () -> decide(endless, Duration.ofMillis(50)));
      assertTrue(
          timeout.getMessage().startsWith("rules: found no decision within"), timeout.getMessage());
    } finally {
      over.set(true);
    }
  }

  @Test
  void waitingTimeDoesNotCount() {
    Supplier<String> slow =
        () -> {
          LockSupport.parkNanos(Duration.ofMillis(300).toNanos());
          return DECISION;
        };
    assertSame(DECISION, decide(slow, Duration.ofMillis(50)));
  }

  @Test
  void errorsOfRulesAreRethrown() {
    IllegalArgumentException error = new IllegalArgumentException("a rule never ends");
    Supplier<String> broken =
        () -> {
          throw error;
        };
    Duration limit = Duration.ofMinutes(1);
    assertSame(error, assertThrows(IllegalArgumentException.class, () -> decide(broken, limit)));
    StackOverflowError deep = new StackOverflowError();
    Supplier<String> nested =
        () -> {
          throw deep;
        };
    assertSame(deep, assertThrows(StackOverflowError.class, () -> decide(nested, limit)));
  }
}
