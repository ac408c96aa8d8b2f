package dev.drover.takeover;

import static dev.drover.takeover.Design.COMPLETE;
import static dev.drover.takeover.Harm.BOTH_OFF;
import static dev.drover.takeover.Harm.FAVOURED_LOST;
import static dev.drover.takeover.Harm.NEEDLESS_FENCING;
import static dev.drover.takeover.Harm.NO_TAKEOVER;
import static dev.drover.takeover.Harm.RUNS_TWICE;
import static dev.drover.takeover.Lineups.CHANGING;
import static dev.drover.takeover.Lineups.MEASURING;
import static dev.drover.takeover.Lineups.MIXED;
import static dev.drover.takeover.Lineups.STEADY;
import static dev.drover.takeover.Lineups.UNMEASURED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.levels.TestLevel;
import dev.drover.takeover.Scene.Fault;
import dev.drover.takeover.Scene.Onset;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.EnumSource.Mode;

/**
 * Tests that the design needs each of its rules. The output has a shortest way to each harm. {@link
 * SlotModelTest} shows that the daemon's step does no harm in the same scenes.
 */
@Tag(TestLevel.SWEEPS)
class RemovedRuleTest {
  private record Case(Harm harm, Lineups lineups, Scene scene) {}

  private static final Scene SPLIT = Scene.of(Onset.SPLIT);
  private static final Scene HANG = Scene.of(Onset.HANG);
  private static final Scene RESTART = Scene.of(Onset.SPLIT_DURING_RESTART);
  private static final Scene SWITCH_FAILURE = Scene.of(Onset.SWITCH_FAILURE);
  private static final Scene OUTAGE_OF_BOTH = SPLIT.withOneOf(Fault.OUTAGE_OF_BOTH);
  private static final Scene OUTAGE_OF_ONE = SPLIT.withOneOf(Fault.OUTAGE_OF_ONE);
  private static final Scene CRASH = SPLIT.withOneOf(Fault.CRASH);
  private static final Scene TWO_FAULTS =
      SPLIT.withSkew(0).withOneOf(Fault.OUTAGE_OF_ONE, Fault.CRASH).twice();

  private static Case caseOf(Rule rule) {
    return switch (rule) {
      case FAVOUR_PASSES_THROUGH_NOBODY,
          ONE_STEP_AT_A_TIME,
          NOBODY_HAS_OWN_SLOTS,
          NOBODY_FITS_BOTH_LENGTHS,
          NAMES_ORDER_NOBODY ->
          new Case(BOTH_OFF, CHANGING, SPLIT);
      case LENGTH_PASSES_THROUGH_NOBODY -> new Case(BOTH_OFF, CHANGING, OUTAGE_OF_ONE);
      case MEASURING_MOVES_NO_CYCLE -> new Case(BOTH_OFF, MEASURING, TWO_FAULTS);
      case FAVOURED_GOES_FIRST -> new Case(FAVOURED_LOST, STEADY, SPLIT);
      case SLOTS_REPEAT -> new Case(NO_TAKEOVER, UNMEASURED, HANG.withOneOf(Fault.HUNG_AGENT));
      case RESTART_KEEPS_SLOTS -> new Case(BOTH_OFF, STEADY, RESTART);
      case GRACE_FOR_RESTART, FAVOURED_GIVES_NO_GRACE ->
          new Case(FAVOURED_LOST, UNMEASURED, RESTART);
      case CALL_EARLY, MISSED_SLOT_IS_LOST, KILL_AGENT, KILL_BEFORE_SLOT_ENDS ->
          new Case(BOTH_OFF, UNMEASURED, OUTAGE_OF_ONE);
      case CHECK_REACH, TIME_TO_RECONNECT -> new Case(NEEDLESS_FENCING, UNMEASURED, SWITCH_FAILURE);
      case CHECK_DEVICE, FAIR_TURN, RECONNECT_BEFORE_FAIR_TURN, FAVOURED_ALLOWS_FOR_SKEW ->
          new Case(FAVOURED_LOST, UNMEASURED, OUTAGE_OF_BOTH);
      case MONITOR_REPLACES_STATUS ->
          new Case(BOTH_OFF, UNMEASURED, OUTAGE_OF_BOTH.with(Device.Kind.WITHOUT_STATUS));
      case SLOW_DEVICE_MAY_OVERRUN ->
          new Case(NO_TAKEOVER, UNMEASURED, HANG.with(Device.Kind.SLOW));
      case AGENT_ENDS_WITH_DAEMON -> new Case(BOTH_OFF, UNMEASURED, TWO_FAULTS);
      case TAKEOVER_NEEDS_SUCCESS ->
          new Case(RUNS_TWICE, UNMEASURED, SPLIT.withOneOf(Fault.FAILED_CALL));
      case SWITCH_NEEDS_BOTH, SWITCH_THROUGH_BRIDGE, TURNS_BEFORE_DOWNGRADE ->
          new Case(BOTH_OFF, MIXED, SPLIT);
      case BRIDGE_OUTWAITS_ALL_ROUNDS -> new Case(BOTH_OFF, MIXED, CRASH);
      case SEPARATE_ON, OFF_ENDS_WAIT -> throw new IllegalArgumentException(rule + " saves time");
    };
  }

  @ParameterizedTest
  @EnumSource(
      mode = Mode.EXCLUDE,
      names = {"SEPARATE_ON", "OFF_ENDS_WAIT"})
  void harmIsDoneWithout(Rule rule) {
    Case expected = caseOf(rule);
    // With two faults, a call that overruns could do the harm in place of the missing rule.
    Design harmless =
        expected.scene().equals(TWO_FAULTS)
            ? COMPLETE.without(Rule.SLOW_DEVICE_MAY_OVERRUN)
            : COMPLETE;
    Design design = harmless.without(rule);

    Search.Result result =
        Search.run(
            design, expected.scene(), expected.lineups().of(design), Set.of(expected.harm()));

    assertThat(result.story()).as("%s without %s", expected.harm(), rule).isPresent();
    System.out.printf("%s without %s: %s%n", expected.harm(), rule, result.story().orElseThrow());
  }

  /** A reboot outlasts the slot, so its agent is killed before it can confirm anything. */
  @Test
  void separateOnOnlySavesTime() {
    assertOnlySlowerWithout(Rule.SEPARATE_ON, HANG);
  }

  @Test
  void reportOfOffOnlySavesTime() {
    assertOnlySlowerWithout(Rule.OFF_ENDS_WAIT, Scene.of(Onset.POWER_LOSS));
  }

  private static void assertOnlySlowerWithout(Rule rule, Scene scene) {
    int with = longestWait(COMPLETE, scene);
    int without = longestWait(COMPLETE.without(rule), scene);

    assertThat(without).isGreaterThan(with);
    System.out.printf("Without %s, a takeover takes %d s instead of %d s%n", rule, without, with);
  }

  private static int longestWait(Design design, Scene scene) {
    Search.Result result =
        Search.run(design, scene, UNMEASURED.of(design), EnumSet.allOf(Harm.class));
    assertThat(result.story()).isEmpty();
    return result.longestWait();
  }
}
