package dev.drover.simulator.cluster;

import dev.drover.model.plan.Decision.ExecutableDecision;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;

/** Collects the decisions, actions, notes and errors of a scenario step. */
public final class SimulationLog {
  /**
   * A decision of a partition.
   *
   * @param performedActions grows as the actions of the decision end
   */
  public record LoggedDecision(
      List<String> members,
      Instant time,
      ExecutableDecision decision,
      List<PerformedAction> performedActions) {}

  private final List<LoggedDecision> decisions = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();
  private final List<String> errors = new ArrayList<>();
  private final List<FencingAttempt> fencings = new ArrayList<>();
  private BiConsumer<StartedAction, Duration> startListener = (action, duration) -> {};
  private int decisionCount;
  private int largestTransition;

  /** Sets what is told of each operation and fencing that starts, and how long it will take. */
  public void onActionStart(BiConsumer<StartedAction, Duration> listener) {
    startListener = listener;
  }

  void actionStarted(StartedAction action, Duration duration) {
    startListener.accept(action, duration);
  }

  void add(FencingAttempt fencing) {
    fencings.add(fencing);
  }

  void add(LoggedDecision decision) {
    decisions.add(decision);
    decisionCount++;
    largestTransition = Math.max(largestTransition, decision.decision().agentCalls().size());
  }

  /** Returns the highest number of agent calls that a decision has planned. */
  int largestTransition() {
    return largestTransition;
  }

  /** Whether a decision was added and has not been taken. */
  @SuppressWarnings("ReferenceEquality") // equal decisions may follow each other
  boolean contains(LoggedDecision decision) {
    for (int i = decisions.size() - 1; i >= 0; i--) {
      if (decisions.get(i) == decision) {
        return true;
      }
    }
    return false;
  }

  /** Returns the number of decisions since the start of the simulation. */
  int decisionCount() {
    return decisionCount;
  }

  public void addNote(String note) {
    if (!notes.contains(note)) {
      notes.add(note);
    }
  }

  public void addError(String error) {
    if (!errors.contains(error)) {
      errors.add(error);
    }
  }

  /** Returns and removes the decisions since the last call. */
  public List<LoggedDecision> takeDecisions() {
    return take(decisions);
  }

  /** Returns and removes the fencings that have started since the last call. */
  public List<FencingAttempt> takeFencings() {
    return take(fencings);
  }

  /** Returns and removes the notes since the last call. */
  public List<String> takeNotes() {
    return take(notes);
  }

  /** Returns and removes the errors since the last call. */
  public List<String> takeErrors() {
    return take(errors);
  }

  private static <T> List<T> take(List<T> items) {
    List<T> taken = List.copyOf(items);
    items.clear();
    return taken;
  }
}
