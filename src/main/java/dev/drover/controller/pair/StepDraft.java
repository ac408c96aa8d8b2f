package dev.drover.controller.pair;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A copy of a {@link PairMember} that one step changes, with the effects so far. */
final class StepDraft {
  final PairFacts facts;
  final Set<String> reachableNodes;
  final Set<String> decidedNodes;
  boolean wasPair;
  boolean isShutdownBlocked;
  NoLogReports noLogReports;
  LastingCondition networkWithoutPartner;
  @Nullable String awaitedMember;

  private final List<PairEffect> effects = new ArrayList<>();
  private PairState state;
  private long stateNumber;

  StepDraft(PairMember member, PairFacts facts) {
    this.facts = facts;
    state = member.state();
    stateNumber = member.stateNumber();
    reachableNodes = new HashSet<>(member.reachableNodes());
    decidedNodes = new HashSet<>(member.decidedNodes());
    wasPair = member.wasPair();
    isShutdownBlocked = member.isShutdownBlocked();
    noLogReports = member.noLogReports();
    networkWithoutPartner = member.networkWithoutPartner();
    awaitedMember = member.awaitedMember();
  }

  PairState state() {
    return state;
  }

  long stateNumber() {
    return stateNumber;
  }

  /** Makes every change of the state. */
  void enter(PairState next) {
    PairTransitions.requirePermitted(state, next);
    state = next;
    stateNumber++;
  }

  void add(PairEffect effect) {
    effects.add(effect);
  }

  void warn(String text) {
    add(new PairEffect.Warn(text));
  }

  PairMember member() {
    return new PairMember(
        state,
        stateNumber,
        Set.copyOf(reachableNodes),
        Set.copyOf(decidedNodes),
        wasPair,
        isShutdownBlocked,
        noLogReports,
        networkWithoutPartner,
        awaitedMember);
  }

  PairStep toStep() {
    return new PairStep(member(), List.copyOf(effects));
  }
}
