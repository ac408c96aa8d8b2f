package dev.drover.simulator.cluster;

import dev.drover.controller.PairSituation;
import dev.drover.controller.PairSituation.Circumstance;
import dev.drover.controller.pair.PairEffect;
import dev.drover.controller.pair.PairEvent;
import dev.drover.controller.pair.PairFacts;
import dev.drover.controller.pair.PairMember;
import dev.drover.controller.pair.PairState;
import dev.drover.controller.pair.PairStep;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * Takes the daemon's steps for a simulated member that has lost the other one. It answers their
 * questions at once, and leaves the fencing and the services to the rest of the simulation.
 *
 * @param hadContact whether the member has reached the other one since its boot
 * @param hasNetwork whether one of its {@code reach} addresses answers
 * @param needsNoFencing whether every service is safe to run twice
 */
record SimulatedFailover(
    String node, String partner, boolean hadContact, boolean hasNetwork, boolean needsNoFencing) {

  /**
   * Returns what keeps the member from continuing alone; empty if nothing does.
   *
   * @param isPartnerIsolated whether fencing has succeeded, but has left the partner its power
   * @param isFencingPlanned whether the rules fence the partner
   */
  Optional<PairObstacle> findObstacle(boolean isPartnerIsolated, boolean isFencingPlanned) {
    PairMember member = handle(PairMember.STARTED, new PairEvent.MemberLost(partner));
    if (!hadContact) {
      member = handle(member, new PairEvent.Tick(false, needsNoFencing ? partner : null));
    }
    if (member.isWithoutNetwork()) {
      return Optional.of(PairObstacle.NO_REACH);
    }
    PairState state = member.state();
    if (state instanceof PairState.Waiting waiting) {
      return PairObstacle.of(Objects.requireNonNull(waiting.verdict()));
    }
    if (state.isContinuingWithout(partner)) {
      return Optional.empty();
    }
    return PairObstacle.of(
        PairSituation.PARTNER_LOST
            .with(Circumstance.PARTNER_ISOLATED, isPartnerIsolated)
            .with(Circumstance.NO_FENCING, !isFencingPlanned)
            .verdict());
  }

  private PairMember handle(PairMember member, PairEvent event) {
    PairFacts facts =
        new PairFacts(node, partner, false, 1, null, false, List.of("reach"), Duration.ZERO);
    PairStep step = PairStep.of(member, event, facts);
    PairMember next = step.member();
    for (PairEffect effect : step.effects()) {
      Optional<PairEvent> answer = answer(effect);
      if (answer.isPresent()) {
        next = handle(next, answer.get());
      }
    }
    return next;
  }

  private Optional<PairEvent> answer(PairEffect effect) {
    if (effect == PairEffect.Order.EXAMINE_LOG) {
      return Optional.of(new PairEvent.LogExamined(hadContact ? null : "it has booted"));
    } else if (effect instanceof PairEffect.CheckNetwork check) {
      return Optional.of(new PairEvent.NetworkChecked(check.stateNumber(), hasNetwork));
    } else if (effect instanceof PairEffect.ExamineServices) {
      return Optional.of(new PairEvent.ServicesExamined(needsNoFencing, false, false, null));
    } else if (effect instanceof PairEffect.LookFor) {
      return Optional.of(new PairEvent.LookedFor(partner, true, true, hasNetwork, Instant.EPOCH));
    } else if (effect instanceof PairEffect.OpenLogAlone) {
      return Optional.of(new PairEvent.LogOpenedAlone(partner, needsNoFencing, false));
    }
    return Optional.empty();
  }
}
