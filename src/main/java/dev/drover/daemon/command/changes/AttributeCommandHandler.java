package dev.drover.daemon.command.changes;

import dev.drover.daemon.command.LeaderCommandContext;
import dev.drover.daemon.command.ReaderResponseMasking;
import dev.drover.daemon.command.TransientAttributeUpdates;
import dev.drover.daemon.command.check.NewSettingsCheck;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.leader.ActiveLeader;
import dev.drover.daemon.leader.LeadershipManager;
import dev.drover.format.report.JsonMasking;
import dev.drover.model.status.ClusterState;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.NameCheck;
import dev.drover.protocol.OperatorRequest.ListAttributes;
import dev.drover.protocol.OperatorRequest.SetAttribute;
import dev.drover.protocol.OperatorRequest.ShowAttributes;
import dev.drover.state.StatusDraft;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.function.Consumer;

/** Sets and shows attributes of nodes. On the event loop only. */
public final class AttributeCommandHandler {
  /** An operator's command waits for its response no longer than this. */
  private static final Duration MAX_AWAITED_DAMPENING = Duration.ofSeconds(30);

  private final InstantSource clock;
  private final LeadershipManager leadershipManager;
  private final TransientAttributeUpdates attributeUpdates;

  public AttributeCommandHandler(NodeContext context, LeadershipManager leadershipManager) {
    this.clock = context.clock();
    this.leadershipManager = leadershipManager;
    this.attributeUpdates = new TransientAttributeUpdates(context.loop()::schedule);
  }

  /** Sets or removes a transient attribute, and responds once the change is committed. */
  public void set(SetAttribute command, LeaderCommandContext request) {
    if (command.dampening().compareTo(MAX_AWAITED_DAMPENING) > 0) {
      throw new IllegalArgumentException(
          "a dampening of `%d ms`: expected 0 to %d s"
              .formatted(command.dampening().toMillis(), MAX_AWAITED_DAMPENING.toSeconds()));
    }
    NewSettingsCheck.check(command.node(), command.name(), command.value());
    set(command, request, () -> confirm(request));
  }

  /**
   * Sets or removes a transient attribute for a resource agent, which has a timeout and does not
   * wait for the dampening. If the leader is lost meanwhile, the next monitor sets the value again.
   */
  public void setForAgent(SetAttribute command, boolean isPrivate, LeaderCommandContext request) {
    if (isPrivate) {
      attributeUpdates.setPrivate(
          statusOf(request),
          command.node(),
          command.name(),
          command.value(),
          () -> confirm(request));
    } else if (command.dampening().isZero()) {
      set(command, request);
    } else {
      set(command, request, () -> {});
      request.respondOk("");
    }
  }

  /** Returns the latest requested attributes of a node, including private and dampened ones. */
  public Map<String, String> latestValues(String node, LeaderCommandContext request) {
    return attributeUpdates.latestValues(statusOf(request), node);
  }

  private void set(SetAttribute command, LeaderCommandContext request, Runnable onApplied) {
    NameCheck.checkNode(request.state().configuration(), command.node());
    attributeUpdates.set(
        statusOf(request),
        command.node(),
        command.name(),
        command.value(),
        command.dampening(),
        onApplied);
  }

  private void confirm(LeaderCommandContext request) {
    if (leadershipManager.activeLeader() == request.leader()) {
      request.respondOnceCommitted("");
    } else {
      request.respond(
          CommandResponse.unavailable("the leader has changed, and nothing was modified"));
    }
  }

  private LeaderStatus statusOf(LeaderCommandContext request) {
    return new LeaderStatus(request.leader(), leadershipManager, clock);
  }

  public void show(ShowAttributes command, LeaderCommandContext request) {
    ClusterState state = request.state();
    NameCheck.checkNode(state.configuration(), command.node());
    request.respondOk(TransientAttributeUpdates.format(state, command.node(), clock.instant()));
  }

  public void list(ListAttributes command, LeaderCommandContext request) {
    ClusterState state = request.state();
    NameCheck.checkNode(state.configuration(), command.node());
    String json = TransientAttributeUpdates.toJson(state, command.node(), clock.instant());
    request.respondOk(JsonMasking.mask(json, ReaderResponseMasking.secrets(state)));
  }

  /** The status that a leader changes as long as it leads. Equal for the same leadership. */
  private record LeaderStatus(
      ActiveLeader leader, LeadershipManager leadershipManager, InstantSource clock)
      implements TransientAttributeUpdates.StatusWriter {
    @Override
    public void change(Consumer<StatusDraft> edit, String eventLine) {
      if (leadershipManager.activeLeader() == leader) {
        leader.clusterController().changeStatus(edit, eventLine, clock.instant());
      }
    }

    @Override
    public void changeWithoutPlanning(Consumer<StatusDraft> edit) {
      if (leadershipManager.activeLeader() == leader) {
        leader.clusterController().changeStatusWithoutPlanning(edit, clock.instant());
      }
    }

    @Override
    public ClusterState state() {
      return leader.clusterController().state();
    }
  }
}
