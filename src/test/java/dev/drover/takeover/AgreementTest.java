package dev.drover.takeover;

import static dev.drover.takeover.Design.COMPLETE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.fencing.slots.FencingSlot;
import dev.drover.fencing.slots.SlotPlan;
import dev.drover.takeover.Agreement.Goal;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that the log reaches the plan that the leader wants, and by which steps. */
class AgreementTest {
  private static final Plan OF_A = Plan.favour(Name.A, Slot.BASE);
  private static final Plan BRIDGE = Plan.bridge(Slot.BASE);
  private static final int MOST_STEPS = 3;

  @Test
  void scheduleChangesOverTheBridgeInBothDirections() {
    assertThat(steps(Plan.TURNS, new Goal(OF_A, true, false))).containsExactly(BRIDGE, OF_A);
    assertThat(steps(OF_A, new Goal(OF_A, true, true))).containsExactly(BRIDGE, Plan.TURNS);
  }

  @Test
  void partnerOfTheLastReleaseKeepsTheTurns() {
    assertThat(steps(Plan.TURNS, new Goal(OF_A, false, false))).isEmpty();
  }

  @Test
  void favourPassesThroughNobody() {
    Plan ofB = Plan.favour(Name.B, Slot.BASE);

    assertThat(steps(OF_A, new Goal(ofB, true, false)))
        .containsExactly(Plan.nobody(Slot.BASE, Slot.BASE), ofB);
  }

  @Test
  void everyPlanLeadsToEveryGoal() {
    for (Logs logs : Logs.OF_LAST_RELEASE.reachable(COMPLETE)) {
      for (Slot slot : List.of(Logs.QUICK, Slot.BASE, Logs.LONG)) {
        Plan favour = Plan.favour(Name.B, slot);
        Plan start = logs.stored().ofA();

        assertThat(endOf(start, new Goal(favour, true, false))).isEqualTo(favour);
        assertThat(endOf(start, new Goal(favour, true, true))).isEqualTo(Plan.TURNS);
      }
    }
  }

  @Test
  void daemonWritesThePlansOfTheModel() {
    for (Logs logs : Logs.OF_LAST_RELEASE.reachable(COMPLETE)) {
      for (Slot slot : List.of(Logs.QUICK, Slot.BASE, Logs.LONG)) {
        Plan latest = logs.stored().ofA();
        Plan favour = Plan.favour(Name.B, slot);
        Agreement model = new Agreement(COMPLETE);

        assertThat(withLengthsOf(latest).stepTowards(withLengthsOf(favour)))
            .isEqualTo(withLengthsOf(model.next(latest, true, new Goal(favour, true, false))));
        assertThat(withLengthsOf(latest).stepBack(withLengthsOf(favour)))
            .isEqualTo(withLengthsOf(model.next(latest, true, new Goal(favour, true, true))));
      }
    }
  }

  /** The daemon divides a slot more finely than ticks can. */
  private static SlotPlan withLengthsOf(Plan plan) {
    SlotPlan exact = plan.ofProduct();
    return new SlotPlan(
        exact.kind(),
        exact.favoured(),
        FencingSlot.ofLength(exact.first().lengthMs()),
        FencingSlot.ofLength(exact.later().lengthMs()),
        exact.cycleMs(),
        exact.leadMs());
  }

  private static Plan endOf(Plan start, Goal goal) {
    List<Plan> steps = steps(start, goal);
    return steps.isEmpty() ? start : steps.get(steps.size() - 1);
  }

  private static List<Plan> steps(Plan start, Goal goal) {
    Agreement agreement = new Agreement(COMPLETE);
    List<Plan> steps = new ArrayList<>();
    Plan latest = start;
    Plan next = agreement.next(latest, true, goal);
    while (!next.equals(latest)) {
      steps.add(next);
      assertThat(steps).hasSizeLessThanOrEqualTo(MOST_STEPS);
      latest = next;
      next = agreement.next(latest, true, goal);
    }
    return steps;
  }
}
