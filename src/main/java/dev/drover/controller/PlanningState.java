package dev.drover.controller;

/**
 * Records whether the {@link ClusterController} may plan, and why it has to.
 *
 * <p>Events leave three kinds of request, which can be open at the same time:
 *
 * <ul>
 *   <li>A <em>plan</em> is needed after an event that has outdated the last one.
 *   <li>A <em>sequel</em> is a plan that follows only from expected results. {@link SequelLimiter}
 *       may delay it.
 *   <li>A <em>check</em> is needed after a change that may or may not affect the active transition.
 *       If it does not, the change is <em>deferred</em> until that transition ends.
 * </ul>
 *
 * <p>These methods are the only changes of the state:
 *
 * <pre>
 * method                 effect
 * start, pause           allows or forbids planning; requests stay open
 * beginBatch, endBatch   collects the requests of several events for one plan
 * requestPlan            a plan is needed
 * requestSequel          a sequel is needed
 * requestCheck           a check is needed
 * checkStarted           no check is needed
 * checkFinished          the change is deferred
 * planMade               no plan or sequel is needed, no change is deferred, no decision has failed
 * decisionFailed         the decision has failed, and a plan is needed
 * transitionEnded        a plan is needed if a change is deferred; requests stay open
 * endlessLoopStopped     no plan or sequel is needed
 * </pre>
 */
final class PlanningState {
  private boolean isPlanning;
  private boolean isBatching;
  private boolean needsPlan;
  private boolean needsSequel;
  private boolean needsCheck;
  private boolean hasDeferredChange;
  private boolean hasDecisionFailed;

  void start() {
    isPlanning = true;
  }

  void pause() {
    isPlanning = false;
  }

  void beginBatch() {
    isBatching = true;
  }

  void endBatch() {
    isBatching = false;
  }

  void requestPlan() {
    needsPlan = true;
  }

  void requestSequel() {
    needsSequel = true;
  }

  void requestCheck() {
    needsCheck = true;
  }

  void checkStarted() {
    needsCheck = false;
  }

  void checkFinished() {
    hasDeferredChange = true;
  }

  void planMade() {
    hasDecisionFailed = false;
    needsPlan = false;
    needsSequel = false;
    hasDeferredChange = false;
  }

  void decisionFailed() {
    hasDecisionFailed = true;
    needsPlan = true;
  }

  void transitionEnded() {
    needsPlan |= hasDeferredChange;
  }

  void endlessLoopStopped() {
    needsPlan = false;
    needsSequel = false;
  }

  boolean isPlanning() {
    return isPlanning;
  }

  boolean isBatching() {
    return isBatching;
  }

  boolean needsPlan() {
    return needsPlan;
  }

  boolean needsSequel() {
    return needsSequel;
  }

  boolean needsCheck() {
    return needsCheck;
  }

  /** Whether the rules have failed since the last plan, which may therefore be outdated. */
  boolean hasDecisionFailed() {
    return hasDecisionFailed;
  }
}
