package dev.drover.eligibility;

import static dev.drover.eligibility.Protocol.CATCH_UP;
import static dev.drover.eligibility.Protocol.CORRECT;
import static dev.drover.eligibility.Protocol.RECORD_RETURN;
import static dev.drover.eligibility.Protocol.WAIT_AGAIN;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.eligibility.Entry.Run;
import dev.drover.eligibility.Protocol.Guard;
import dev.drover.eligibility.Protocol.Hazard;
import dev.drover.eligibility.Protocol.Step;
import dev.drover.eligibility.Search.Trace;
import dev.drover.eligibility.Server.Waiting;
import dev.drover.eligibility.State.Node;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that a primary which continues alone loses no acknowledged commit, and that it needs each
 * order of steps and each guard for that. The output has a shortest trace of each loss.
 */
class ContinueAloneModelTest {
  /** Has a part of the moves, so that a search for something that exists ends sooner. */
  private static final Protocol SMALL = CORRECT.withOnly();

  private static final Protocol WITH_INTACT_DISKS =
      CORRECT.withOnly(Hazard.STRAY_START, Hazard.MAINTENANCE, Hazard.RESTORED_CLUSTER);

  @Test
  void noAcknowledgedCommitIsLost() {
    assertThat(Search.find(CORRECT, State.INITIAL, State::hasLostCommit)).isEmpty();
  }

  @Test
  void commitOfALonePrimarySurvivesAFailoverAndTheWayBack() {
    State alone = reach(State.INITIAL, it -> isAlone(it, Node.A) && it.isAcknowledged());
    assertThat(alone.b().hasCommit()).isFalse();

    State returned = reach(alone, it -> it.entry().standby() == Run.PRESENT);
    assertThat(returned.a().waiting()).isEqualTo(Waiting.ON);

    State failedOver = reach(returned, it -> isAlone(it, Node.B));
    assertThat(failedOver.b().hasCommit()).isTrue();

    State back = reach(failedOver, it -> isAlone(it, Node.A));
    assertThat(back.a().hasCommit()).isTrue();
  }

  @Test
  void oneServerIsPromotedOnceBothAreBackWithTheirData() {
    assertThat(findStall(WITH_INTACT_DISKS)).isEmpty();
  }

  @Test
  void noServerIsPromotedIfAllWalOfThePrimaryDoesNotSuffice() {
    assertThat(findStall(WITH_INTACT_DISKS.without(Guard.ALL_WAL_OF_THE_PRIMARY_SUFFICES)))
        .isPresent();
  }

  @Test
  void runningPrimaryRewritesAVoidRecord() {
    State voided = State.INITIAL.with(Entry.VOID);
    State rewritten = reach(voided, it -> !it.entry().isVoid());

    assertThat(rewritten.claim()).isEqualTo(voided.claim());
  }

  @ParameterizedTest
  @EnumSource(names = {"RESTORED_MEMORY", "RECENTLY_RESTORED_PRIMARY"})
  void commitIsLostBeyondTheLimit(Hazard hazard) {
    assertLoss("with " + hazard, CORRECT.withOnly(hazard));
  }

  @Test
  void leavingInReverseLosesACommit() {
    assertLoss(
        "leaving in reverse",
        SMALL.withLeaving(Protocol.join(List.of(Protocol.STOP_WAITING, Protocol.RECORD_ABSENCE))));
  }

  static Stream<List<Step>> wrongReturns() {
    return Stream.of(
            List.of(WAIT_AGAIN, RECORD_RETURN, CATCH_UP),
            List.of(CATCH_UP, WAIT_AGAIN, RECORD_RETURN),
            List.of(CATCH_UP, RECORD_RETURN, WAIT_AGAIN),
            List.of(RECORD_RETURN, WAIT_AGAIN, CATCH_UP),
            List.of(RECORD_RETURN, CATCH_UP, WAIT_AGAIN),
            List.of(
                List.of(Step.TURN_WAITING_ON),
                CATCH_UP,
                List.of(Step.CONFIRM_WAITING),
                RECORD_RETURN))
        .map(Protocol::join);
  }

  @ParameterizedTest
  @MethodSource("wrongReturns")
  void returningInAnotherOrderLosesACommit(List<Step> steps) {
    assertLoss("returning by " + steps, SMALL.withReturning(steps));
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "ALL_WAL_OF_THE_PRIMARY_SUFFICES")
  void commitIsLostWithout(Guard guard) {
    assertLoss("without " + guard, CORRECT.without(guard));
  }

  private static Optional<Trace> findStall(Protocol protocol) {
    return Search.find(
        protocol, State.INITIAL, it -> new Eligibility(protocol, it).isStuckAfterBoot());
  }

  private static void assertLoss(String mutation, Protocol protocol) {
    Optional<Trace> loss = Search.find(protocol, State.INITIAL, State::hasLostCommit);

    assertThat(loss).as(mutation).isPresent();
    System.out.println("A commit is lost, " + mutation + ":" + loss.orElseThrow());
  }

  private static boolean isAlone(State state, Node node) {
    return state.leadsReplication(node) && !state.server(node).waiting().isInForce();
  }

  private static State reach(State start, Predicate<State> property) {
    return Search.find(SMALL, start, property).orElseThrow().end();
  }
}
