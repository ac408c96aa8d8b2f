package dev.drover.daemon.command.reports;

import dev.drover.controller.dispatch.EventLine;
import dev.drover.daemon.command.QueryThread;
import dev.drover.daemon.command.ReaderResponseMasking;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.ReplicatedState;
import dev.drover.daemon.leader.LeadershipManager;
import dev.drover.daemon.membership.NodeContacts;
import dev.drover.daemon.noquorum.LeaderLossHandler;
import dev.drover.daemon.noquorum.LocalEvents;
import dev.drover.model.AgentId;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import dev.drover.protocol.ClusterActivity;
import dev.drover.protocol.ClusterMessage.CommandRequest;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.recording.RecordingFormat;
import dev.drover.state.Checkpoint;
import dev.drover.state.ClusterStateSnapshot.ClusterEvent;
import dev.drover.state.EventFact;
import dev.drover.state.EventRetention;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Sends what a timeline needs, compressed and in Base64. It needs no leader, and masks secrets for
 * every role, because timelines are shared.
 */
public final class ActivityHandler {
  private final NodeContext context;
  private final ReplicatedState state;
  private final LeadershipManager leadership;
  private final LeaderLossHandler leaderLoss;
  private final NodeContacts contacts;
  private final QueryThread thread;

  public ActivityHandler(
      NodeContext context,
      ReplicatedState state,
      LeadershipManager leadership,
      LeaderLossHandler leaderLoss,
      NodeContacts contacts,
      QueryThread thread) {
    this.context = context;
    this.state = state;
    this.leadership = leadership;
    this.leaderLoss = leaderLoss;
    this.contacts = contacts;
    this.thread = thread;
  }

  public void show(CommandRequest request, Consumer<CommandResponse> respond) {
    ReplicatedState.View view = state.current();
    long now = context.currentTimeMillis();
    boolean hasLeader = leadership.leader() != null;
    Map<String, Long> silentSince = findSilentNodes(view.state());
    Optional<List<LocalEvents.Entry>> own = leaderLoss.ownEvents();
    thread.answer(
        () ->
            encode(
                new ClusterActivity(
                        context.site().cluster(),
                        now,
                        hasLeader,
                        append(findEvents(view.snapshot().events()), own.orElse(List.of())),
                        findServices(view.state().configuration()),
                        Checkpoint.of(view.state().status()),
                        silentSince,
                        own.map(events -> new ClusterActivity.Alone(context.node(), events.size()))
                            .orElse(null))
                    .mapTexts(ReaderResponseMasking.secrets(view.state())::maskText)),
        respond);
  }

  private Map<String, Long> findSilentNodes(ClusterState known) {
    Map<String, Long> silentSince = new TreeMap<>();
    for (NodeState node : known.status().nodes()) {
      String name = node.name();
      if (node.belongsToCluster() && !name.equals(context.node()) && contacts.isSilent(name)) {
        silentSince.put(name, Objects.requireNonNullElse(contacts.findLastContact(name), 0L));
      }
    }
    return silentSince;
  }

  private static List<ClusterActivity.Event> findEvents(List<ClusterEvent> kept) {
    return kept.stream()
        .skip(Math.max(0, kept.size() - EventRetention.MAX_EVENTS))
        .map(event ->
            new ClusterActivity.Event(
                event.index(),
                event.time(),
                Boolean.TRUE.equals(event.problem()),
                event.text(),
                event.change() == null ? event.fact() : EventFact.NONE,
                event.checkpoint()))
        .toList();
  }

  private static List<ClusterActivity.Event> append(
      List<ClusterActivity.Event> logged, List<LocalEvents.Entry> own) {
    long index = logged.isEmpty() ? 0 : logged.get(logged.size() - 1).index();
    List<ClusterActivity.Event> all = new ArrayList<>(logged);
    for (LocalEvents.Entry entry : own) {
      EventLine line = entry.line();
      all.add(
          new ClusterActivity.Event(
              index,
              entry.time().toEpochMilli(),
              line.isProblem(),
              line.text(),
              line.fact(),
              null));
    }
    return all;
  }

  private static List<ClusterActivity.Service> findServices(Configuration configuration) {
    List<ClusterActivity.Service> services = new ArrayList<>();
    for (ResourceConfig root : configuration.resources()) {
      for (ResourceConfig part : root.selfAndDescendants().toList()) {
        AgentId agent = part.agent();
        if (agent != null && !agent.isFenceDevice()) {
          services.add(new ClusterActivity.Service(part.id(), root.id()));
        }
      }
    }
    return services;
  }

  private CommandResponse encode(ClusterActivity activity) {
    try {
      return CommandResponse.ok(RecordingFormat.encodeBase64(activity));
    } catch (IOException tooLarge) {
      return CommandResponse.unavailable(
          "%s cannot send its events: %s%nhint: use `drover events`"
              .formatted(context.node(), tooLarge.getMessage()));
    }
  }
}
