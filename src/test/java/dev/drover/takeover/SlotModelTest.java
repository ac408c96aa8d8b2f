package dev.drover.takeover;

import static dev.drover.takeover.Design.PRODUCT;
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

/**
 * Tests that the daemon's step does no harm, wherever in a change of the plan the contact is lost.
 * The output has the number of states of each search.
 */
@Tag(TestLevel.SWEEPS)
class SlotModelTest {
  private static final Scene SPLIT = Scene.of(Onset.SPLIT);
  private static final Scene HANG = Scene.of(Onset.HANG);
  private static final Set<Harm> ANY_HARM = EnumSet.allOf(Harm.class);

  /** What must not happen even if the devices do not keep their times. */
  private static final Set<Harm> WORST = EnumSet.of(Harm.RUNS_TWICE, Harm.NO_TAKEOVER);

  /** The timers of 0.7.0 drift against the slots, so longer outages have too many states. */
  private static final int OUTAGE_WITH_TURNS = 12;

  @ParameterizedTest
  @EnumSource
  void noLossOfContactDoesHarm(Onset onset) {
    for (Lineups lineups : EnumSet.range(Lineups.TURNS, Lineups.SLOTS)) {
      verify(PRODUCT, Scene.of(onset), lineups, ANY_HARM);
    }
  }

  @Test
  void noFaultDuringASplitDoesHarm() {
    verify(PRODUCT, SPLIT.withAnyFault(), Lineups.SLOTS, ANY_HARM);
  }

  /**
   * The bridge uses some of nobody's slots and no others, so the larger search above speaks for it
   * too. Its long wait multiplies the states, which is why this one is narrower.
   */
  @Test
  void noFaultOnTheBridgeDoesHarm() {
    Scene scene = SPLIT.with(Turns.WITHOUT_DELAY);

    verify(PRODUCT, scene.withOneOf(Fault.FAILED_CALL, Fault.HUNG_AGENT), Lineups.BRIDGE, ANY_HARM);
    verify(
        PRODUCT,
        scene.withOneOf(Fault.OUTAGE_OF_BOTH).withOutagesUpTo(1),
        Lineups.BRIDGE,
        ANY_HARM);
    verify(PRODUCT, scene.withOneOf(Fault.CRASH), Lineups.BRIDGE, ANY_HARM);
  }

  @Test
  void noFaultDoesHarmWhileOneMemberTakesTurns() {
    Scene scene = SPLIT.withAnyFault().withOutagesUpTo(OUTAGE_WITH_TURNS);

    verify(PRODUCT, scene.with(Turns.OF_STARTERS), Lineups.MIXED, ANY_HARM);
    verify(PRODUCT, scene.with(Turns.WITHOUT_DELAY), Lineups.MIXED, ANY_HARM);
  }

  @ParameterizedTest
  @EnumSource(names = {"POWER_LOSS", "HANG"})
  void survivorTakesOverAfterAnyFault(Onset death) {
    verify(PRODUCT, Scene.of(death).withAnyFault(), Lineups.STEADY, ANY_HARM);
  }

  @Test
  void agentWithoutStatusDoesNoHarm() {
    Scene scene = SPLIT.with(Device.Kind.WITHOUT_STATUS);

    verify(PRODUCT, scene.withAnyFault(), Lineups.UNMEASURED, ANY_HARM);
    verify(PRODUCT, scene, Lineups.CHANGING, ANY_HARM);
    verify(PRODUCT, scene, Lineups.MIXED, ANY_HARM);
  }

  @ParameterizedTest
  @EnumSource
  void pairFailsOverWithEachDevice(Device.Kind device) {
    for (Onset onset : EnumSet.of(Onset.SPLIT, Onset.POWER_LOSS, Onset.HANG)) {
      for (Lineups lineups : EnumSet.range(Lineups.TURNS, Lineups.SLOTS)) {
        verify(PRODUCT, Scene.of(onset).with(device), lineups, WORST);
      }
    }
  }

  @ParameterizedTest
  @EnumSource(names = {"SLOW_WITHOUT_STATUS", "SLOW_TO_ANSWER"})
  void slowDeviceFailsOverAfterAnyFault(Device.Kind device) {
    Scene scene = HANG.with(device).withSkew(0).withAnyFault().withOutagesUpTo(3);

    verify(PRODUCT, scene, Lineups.UNMEASURED, WORST);
  }

  /** So whatever two faults can do, they do through a call that may overrun its slot. */
  @Test
  void twoFaultsTurnNotBothOffWhileEveryCallKeepsItsSlot() {
    Scene scene =
        SPLIT.withOneOf(Fault.OUTAGE_OF_ONE, Fault.FAILED_CALL, Fault.HUNG_AGENT, Fault.CRASH);
    Design design = Design.COMPLETE.without(Rule.SLOW_DEVICE_MAY_OVERRUN);
    Set<Harm> harms = EnumSet.of(Harm.RUNS_TWICE, Harm.BOTH_OFF);

    verify(design, scene.twice(), Lineups.UNMEASURED, harms);
    verify(design, scene.twice().withSkew(0), Lineups.MEASURING, harms);
  }

  /** Lineups share no states, so searching one at a time saves memory. */
  private static void verify(Design design, Scene scene, Lineups lineups, Set<Harm> harms) {
    int states = 0;
    int longestWait = 0;
    for (Lineup lineup : lineups.of(design)) {
      Search.Result result = Search.run(design, scene, Set.of(lineup), harms);
      assertThat(result.story()).as("%s", scene).isEmpty();
      states += result.states();
      longestWait = Math.max(longestWait, result.longestWait());
    }
    assertThat(states).isPositive();
    System.out.printf("%d states, settled in %d s: %s, %s%n", states, longestWait, lineups, scene);
  }
}
