package dev.drover.controller;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class PlanningStateTest {
  private final PlanningState state = new PlanningState();

  @Test
  void beginsPausedWithoutRequests() {
    assertFalse(state.isPlanning());
    assertFalse(state.needsPlan());
    assertFalse(state.needsSequel());
    assertFalse(state.needsCheck());
  }

  @Test
  void keepsRequestsDuringPause() {
    state.start();
    requestEverything();
    state.pause();
    assertFalse(state.isPlanning());

    state.start();
    assertTrue(state.isPlanning());
    assertEverythingIsRequested();
  }

  @Test
  void keepsRequestsOfBatch() {
    state.beginBatch();
    requestEverything();
    assertTrue(state.isBatching());

    state.endBatch();
    assertFalse(state.isBatching());
    assertEverythingIsRequested();
  }

  @Test
  void planAnswersAllRequestsExceptCheck() {
    requestEverything();
    state.planMade();

    assertFalse(state.needsPlan());
    assertFalse(state.needsSequel());
    assertTrue(state.needsCheck());
  }

  @Test
  void deferredChangeNeedsPlanWhenTransitionEnds() {
    deferChange();
    assertFalse(state.needsCheck());
    assertFalse(state.needsPlan());

    state.transitionEnded();
    assertTrue(state.needsPlan());
  }

  @Test
  void planIncludesDeferredChange() {
    deferChange();
    state.planMade();
    state.transitionEnded();

    assertFalse(state.needsPlan());
  }

  @Test
  void endOfTransitionKeepsOpenRequests() {
    state.requestPlan();
    state.requestSequel();
    state.transitionEnded();

    assertTrue(state.needsPlan());
    assertTrue(state.needsSequel());
  }

  @Test
  void failedDecisionCountsUntilNextPlan() {
    state.decisionFailed();
    assertTrue(state.hasDecisionFailed());
    assertTrue(state.needsPlan());

    state.planMade();
    assertFalse(state.hasDecisionFailed());
  }

  @Test
  void stoppedLoopDropsRequestsButAllowsLaterPlans() {
    state.start();
    requestEverything();
    state.endlessLoopStopped();

    assertFalse(state.needsPlan());
    assertFalse(state.needsSequel());
    assertTrue(state.isPlanning());
  }

  private void deferChange() {
    state.requestCheck();
    state.checkStarted();
    state.checkFinished();
  }

  private void requestEverything() {
    state.requestPlan();
    state.requestSequel();
    state.requestCheck();
  }

  private void assertEverythingIsRequested() {
    assertTrue(state.needsPlan());
    assertTrue(state.needsSequel());
    assertTrue(state.needsCheck());
  }
}
