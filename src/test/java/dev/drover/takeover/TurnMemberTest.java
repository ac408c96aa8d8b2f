package dev.drover.takeover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.takeover.Scene.Fault;
import dev.drover.takeover.Scene.Onset;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the model of 0.7.0 has the documented waits of that release, and its known faults. */
class TurnMemberTest {
  private static final Scene SPLIT = Scene.of(Onset.SPLIT);
  private static final Device DEVICE = Device.Kind.PUNCTUAL.within(Slot.BASE);
  private static final int LONGER_THAN_ANY_WAIT = 300;

  @ParameterizedTest
  @CsvSource({"A, false, 0", "B, false, 10", "B, true, 15", "A, true, 25"})
  void waitCountsFromTheFirstAnswer(Name name, boolean yields, int wait) {
    assertThat(waitOf(member(name, yields))).isEqualTo(wait);
  }

  @Test
  void newDaemonWaitsForARound() {
    assertThat(waitOf(member(Name.A, false).restartedAfter(0))).isEqualTo(55);
  }

  @Test
  void memberThatYieldsOutwaitsARestartOfItsPartner() {
    Member member = member(Name.A, true);

    assertThat(waitOf(member.awaitingRestart(Times.START_AFTER_CRASH))).isEqualTo(96);
    assertThat(waitOf(member.awaitingRestart(Times.START_AFTER_ANNOUNCEMENT))).isEqualTo(136);
  }

  @Test
  void membersWithoutADelayTurnEachOtherOff() {
    assertBothOff(SPLIT.with(Turns.WITHOUT_DELAY));
  }

  @Test
  void outageShiftsTheTurns() {
    assertBothOff(SPLIT.withOneOf(Fault.OUTAGE_OF_ONE));
  }

  private static Member member(Name name, boolean yields) {
    return TurnMember.atLoss(TurnChoice.of(Turns.OF_STARTERS, name, yields), true);
  }

  /** Returns the time of the call, without that of the first query. */
  private static int waitOf(Member member) {
    Daemon daemon = Daemon.of(member, 0);
    for (int time = 0; time < LONGER_THAN_ANY_WAIT; time++) {
      daemon = daemon.runJob(DEVICE, true, false).tick(DEVICE, true);
      if (daemon.isCalling()) {
        return time - DEVICE.queryTime();
      }
    }
    throw new AssertionError("the member never calls");
  }

  private static void assertBothOff(Scene scene) {
    Search.Result result =
        Search.run(Design.COMPLETE, scene, Set.of(Lineup.OF_LAST_RELEASE), Set.of(Harm.BOTH_OFF));

    assertThat(result.story()).isPresent();
  }
}
