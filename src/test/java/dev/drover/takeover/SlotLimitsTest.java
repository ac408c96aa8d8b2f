package dev.drover.takeover;

import static dev.drover.takeover.Design.PRODUCT;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.levels.TestLevel;
import dev.drover.takeover.Scene.Fault;
import dev.drover.takeover.Scene.Onset;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Shows what can turn both machines off despite the daemon's step. */
@Tag(TestLevel.SWEEPS)
class SlotLimitsTest {
  private static final Scene SPLIT = Scene.of(Onset.SPLIT);

  @Test
  void devicesThatNeedLongerThanASlot() {
    assertBothOff(SPLIT.with(Device.Kind.SLOW).withOneOf(Fault.OUTAGE_OF_ONE), Lineups.UNMEASURED);
  }

  /** This can follow a contact so brief that only one member counts it. */
  @Test
  void membersThatCountFromDistantInstants() {
    assertBothOff(SPLIT.withSkew(Slot.BASE.length()), Lineups.UNMEASURED);
  }

  /** The first makes a device look slow, and the second holds up the call that may overrun. */
  @Test
  void twoOutagesThatEachBeginDuringACall() {
    assertBothOff(
        SPLIT.withSkew(0).withOneOf(Fault.OUTAGE_OF_BOTH, Fault.OUTAGE_OF_ONE).twice(),
        Lineups.UNMEASURED);
  }

  private static void assertBothOff(Scene scene, Lineups lineups) {
    Search.Result result = Search.run(PRODUCT, scene, lineups.of(PRODUCT), Set.of(Harm.BOTH_OFF));

    assertThat(result.story()).isPresent();
    System.out.printf("Both are off in %s: %s%n", scene, result.story().orElseThrow());
  }
}
