package dev.drover.daemon.rules;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.controller.TransitionPlanner;
import dev.drover.daemon.core.DaemonLogger;
import dev.drover.daemon.rules.ClusterRules.RulesTrialMarker;
import dev.drover.model.plan.ActionOrder;
import dev.drover.model.plan.Decision.ExecutableDecision;
import dev.drover.model.status.ClusterState;
import dev.drover.state.ClusterStateSnapshot;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RulesWithFallbackTest {
  private static final ExecutableDecision SHIPPED =
      new ExecutableDecision(
          null, Map.of(), ActionOrder.NONE, Map.of(), List.of(), List.of(), Set.of(), Set.of());
  private static final ExecutableDecision OWN =
      new ExecutableDecision(
          null, Map.of(), ActionOrder.NONE, Map.of(), List.of(), List.of(), Set.of(), Set.of());
  private static final Map<String, String> GOOD = Map.of("3-score/a.drl", "good");
  private static final Map<String, String> BAD = Map.of("3-score/a.drl", "bad");
  private static final Map<String, String> LATER_BAD = Map.of("3-score/a.drl", "later bad");
  private static final ExecutableDecision OTHER =
      new ExecutableDecision(
          null, Map.of(), ActionOrder.NONE, Map.of(), List.of(), List.of(), Set.of(), Set.of());

  @TempDir private Path data;

  private final List<String> failures = new ArrayList<>();
  private boolean mustNotBeTried;
  private boolean hasStartedFailing;

  @Test
  void failingRulesAreReplacedByLastWorkingRules() {
    RulesWithFallback rules = rules();
    rules.useRules(GOOD, 1);
    assertSame(OWN, decide(rules));

    rules.useRules(BAD, 1);
    assertSame(OWN, decide(rules));
    assertSame(OWN, decide(rules));

    assertEquals("a.drl: 9 firings", rules.problem());
    assertEquals(1, failures.size(), "it is logged once");
    assertTrue(failures.get(0).contains("`drover policy apply`"), failures.get(0));

    rules.useRules(Map.of(), 1);
    assertSame(SHIPPED, decide(rules));
    assertNull(rules.problem());
  }

  @Test
  void rulesThatFailLaterAreReplacedByPreviousRules() {
    RulesWithFallback rules = rules();
    rules.useRules(GOOD, 1);
    assertSame(OWN, decide(rules));
    rules.useRules(LATER_BAD, 1);
    assertSame(OTHER, decide(rules));
    hasStartedFailing = true;
    assertSame(OWN, decide(rules));
    assertTrue(failures.get(0).contains("uses the previous rules"), failures.get(0));
  }

  @Test
  void failingRulesAreReplacedByShippedRulesAfterRestart() {
    RulesWithFallback rules = rules();
    rules.useRules(BAD, 1);
    assertSame(SHIPPED, decide(rules));
  }

  @Test
  void rulesThatCrashedProcessTwiceAreNotTriedAgain() {
    mustNotBeTried = true;
    for (int i = 0; i < 2; i++) {
      RulesTrialMarker.in(data, daemonLogger()).markStarted(BAD, 1);
    }
    RulesWithFallback rules = rules();
    rules.useRules(BAD, 1);
    assertSame(SHIPPED, decide(rules));
    assertTrue(failures.get(0).contains("the daemon crashed each time"), failures.get(0));

    rules.useRules(GOOD, 1);
    assertSame(OWN, decide(rules));
  }

  @Test
  void failedRulesGetAnotherTryOnlyIfAppliedAgain() {
    RulesWithFallback rules = rules();
    rules.useRules(LATER_BAD, 1);
    hasStartedFailing = true;
    assertSame(SHIPPED, decide(rules));
    hasStartedFailing = false;
    rules.useRules(LATER_BAD, 1);
    assertSame(SHIPPED, decide(rules));

    rules.useRules(LATER_BAD, 2);

    assertSame(OTHER, decide(rules));
    assertNull(rules.problem());
  }

  @Test
  void crashesDoNotCountAfterTheRulesAreAppliedAgain() {
    for (int i = 0; i < 2; i++) {
      RulesTrialMarker.in(data, daemonLogger()).markStarted(GOOD, 1);
    }
    RulesWithFallback rules = rules();
    rules.useRules(GOOD, 1);
    assertSame(SHIPPED, decide(rules));

    rules.useRules(GOOD, 2);

    assertSame(OWN, decide(rules));
  }

  private RulesWithFallback rules() {
    return new RulesWithFallback(
        (state, now) -> SHIPPED,
        this::compiled,
        RulesTrialMarker.in(data, daemonLogger()),
        failures::add);
  }

  private TransitionPlanner compiled(Map<String, String> files) {
    return (state, now) -> {
      if (files.equals(BAD)) {
        assertFalse(mustNotBeTried, "the rules are tried again");
        throw new IllegalArgumentException("a.drl: 9 firings");
      }
      if (files.equals(LATER_BAD)) {
        if (hasStartedFailing) {
          throw new IllegalArgumentException("a.drl: 9 firings");
        }
        return OTHER;
      }
      return OWN;
    };
  }

  private static ExecutableDecision decide(RulesWithFallback rules) {
    ClusterState nothing = new ClusterState(null, ClusterStateSnapshot.empty().status());
    return rules.plan(nothing, Instant.EPOCH);
  }

  private static DaemonLogger daemonLogger() {
    return new DaemonLogger(new PrintWriter(new StringWriter()));
  }
}
