package dev.drover.controller.dispatch;

import dev.drover.model.config.Configuration;
import dev.drover.model.status.ClusterState;
import dev.drover.state.StatusDraft;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** A controller's cluster state, with the changes and events that are not replicated yet. */
public final class WorkingState {
  private final List<EventLine> events = new ArrayList<>();
  private ClusterState state;
  private ClusterState replicatedState;
  private boolean hasQueuedMessages;

  public WorkingState(ClusterState replicatedState) {
    this.state = replicatedState;
    this.replicatedState = replicatedState;
  }

  public ClusterState state() {
    return state;
  }

  public void set(ClusterState newState) {
    state = newState;
  }

  /** Replaces the configuration by one that is replicated already. */
  public void setConfiguration(Configuration configuration) {
    state = new ClusterState(configuration, state.status());
    replicatedState = new ClusterState(configuration, replicatedState.status());
  }

  public void edit(Consumer<StatusDraft> edit) {
    StatusDraft draft = new StatusDraft(state);
    edit.accept(draft);
    state = draft.toState();
  }

  public void addEvent(EventLine event) {
    if (!event.text().isEmpty()) {
      events.add(event);
    }
  }

  /** Notes that the dispatcher holds a message until the next state is committed. */
  public void messageQueued() {
    hasQueuedMessages = true;
  }

  /** Replicates the state, unless nothing has happened since the last time. */
  public void replicate(ActionDispatcher dispatcher) {
    if (state != replicatedState || !events.isEmpty() || hasQueuedMessages) {
      replicatedState = state;
      hasQueuedMessages = false;
      dispatcher.replicate(state, List.copyOf(events));
      events.clear();
    }
  }
}
