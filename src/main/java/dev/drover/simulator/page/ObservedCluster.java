package dev.drover.simulator.page;

import dev.drover.model.NaturalOrder;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.protocol.ClusterActivity;
import dev.drover.protocol.ClusterActivity.Event;
import dev.drover.simulator.page.Timeline.Occurrence;
import dev.drover.simulator.page.Timeline.OccurrenceKind;
import dev.drover.state.Checkpoint;
import dev.drover.state.EventFact;
import dev.drover.state.EventFact.Kind;
import dev.drover.state.ServiceCondition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/** Reconstructs from the events of a real cluster what ran where, and what was done when. */
final class ObservedCluster {
  final Map<String, ObservedNode> nodes = new TreeMap<>(NaturalOrder.NAMES);
  final List<ObservedEntry> entries = new ArrayList<>();

  /** The events that concern every node and service. */
  final Set<Occurrence> ofWholeCluster = new HashSet<>();

  /** The time from which the states are known; after the end if they never are. */
  final long knownSince;

  final long end;

  private final ClusterActivity activity;
  private final List<Event> events;

  /** When each event was recorded. These times never decrease, whatever the clocks have shown. */
  private final long[] times;

  /** When each service last left a node by live migration. */
  private final Map<String, Long> migrations = new HashMap<>();

  ObservedCluster(ClusterActivity activity) {
    this.activity = activity;
    this.events = activity.events();
    this.times = new long[events.size()];
    for (int i = events.size() - 1; i >= 0; i--) {
      times[i] =
          Math.min(events.get(i).time(), i + 1 < times.length ? times[i + 1] : Long.MAX_VALUE);
    }
    end = Math.max(activity.time(), times.length == 0 ? 0 : times[times.length - 1]);
    int first = findFirstCheckpoint();
    knownSince = first < events.size() ? times[first] : end + 1;
    for (int i = 0; i < events.size(); i++) {
      Checkpoint checkpoint = events.get(i).checkpoint();
      if (i == first && checkpoint != null) {
        checkpoint.nodes().forEach(this::add);
      }
      if (i < first) {
        list(i, EventFact.NONE);
      } else {
        read(i, Objects.requireNonNull(events.get(i).fact()));
      }
    }
    finish();
  }

  /** Returns the position of the first checkpoint after which every event has its fact. */
  private int findFirstCheckpoint() {
    int first = events.size();
    for (int i = events.size() - 1; i >= 0 && events.get(i).fact() != null; i--) {
      first = events.get(i).checkpoint() == null ? first : i;
    }
    return first;
  }

  /** Returns when the events begin. A report has no texts of those before its period. */
  long start() {
    for (int i = times.length - 1; i >= 0; i--) {
      if (events.get(i).text().isEmpty()) {
        return times[i] + 1;
      }
    }
    return times.length == 0 ? end : times[0];
  }

  /** Returns by how much a clock has gone back at most. */
  long findClockStep() {
    long step = 0;
    for (int i = 0; i < times.length; i++) {
      step = Math.max(step, events.get(i).time() - times[i]);
    }
    return step;
  }

  private ObservedNode add(Checkpoint.Node first) {
    ObservedNode node = new ObservedNode(first, knownSince, entries::add);
    nodes.put(node.name, node);
    return node;
  }

  private ObservedNode node(String name) {
    ObservedNode known = nodes.get(name);
    return known != null ? known : add(new Checkpoint.Node(name, false, false, Map.of()));
  }

  private void read(int position, EventFact fact) {
    String name = fact.node();
    if (name == null) {
      list(position, fact);
      return;
    }
    switch (fact.kind()) {
      case OPERATION_REQUESTED, OPERATION_ENDED -> readOperation(position, fact, node(name));
      case FENCING_REQUESTED ->
          node(name).fencingRequested(fact, events.get(position), times[position]);
      case FENCING_FAILED -> node(name).fencingEnded(fact, events.get(position), times[position]);
      case FENCED -> {
        node(name).wasOff(fact.from(), times[position], "the fencing of " + name);
        node(name).fencingEnded(fact, events.get(position), times[position]);
      }
      case OTHER, ROUTINE, WAIT -> list(position, fact);
      default -> {
        list(position, fact);
        readMembership(position, fact, node(name));
      }
    }
  }

  private void readOperation(int position, EventFact fact, ObservedNode node) {
    String name = fact.service();
    TaskName task = fact.task();
    if (name == null || task == null) {
      return;
    }
    ObservedService service = node.service(name);
    if (fact.kind() == Kind.OPERATION_REQUESTED) {
      service.requested(task, fact, times[position]);
      return;
    }
    Long departure = task == Task.MIGRATE_FROM ? migrations.remove(name) : null;
    if (departure != null && fact.condition() == ServiceCondition.STARTED) {
      service.track.set(departure, ServiceCondition.STARTED, "a live migration");
    }
    long ended = service.ended(task, fact, events.get(position), times[position]);
    if (task == Task.MIGRATE_TO && fact.condition() == ServiceCondition.STOPPED) {
      migrations.put(name, ended);
    }
    if (fact.condition() != ServiceCondition.UNKNOWN) {
      node.heard(ended);
    }
  }

  private void readMembership(int position, EventFact fact, ObservedNode node) {
    long time = times[position];
    switch (fact.kind()) {
      case LOST -> {
        if (rejoinsAfter(position, node.name)) {
          node.lostForAWhile(fact.from(), time);
        } else {
          node.lost(fact.from(), time);
        }
      }
      case SPLIT -> {
        node.lost(fact.from(), time);
        activity.services().forEach(service -> node.mayStart(service.name()));
      }
      case OFF -> {
        node.wasOff(fact.from(), time, node.name + " was known to be off");
        node.abandonFencing(time, "no answer");
      }
      case SHUT_DOWN -> node.shutDown(time);
      case BOOTED -> {
        node.wasOff(fact.from(), time, "the boot of " + node.name);
        node.joined(time);
      }
      case DAEMON_STARTED -> node.daemonStarted(fact.from(), time);
      default -> node.joined(time);
    }
  }

  /** Returns whether the next change of a lost node is that it returns with the same daemon. */
  private boolean rejoinsAfter(int position, String node) {
    return events.stream()
        .skip(position + 1L)
        .map(event -> Objects.requireNonNull(event.fact()))
        .filter(fact -> node.equals(fact.node()))
        .map(EventFact::kind)
        .filter(kind -> kind == Kind.REJOINED || kind.followsSilence())
        .findFirst()
        .filter(kind -> kind == Kind.REJOINED)
        .isPresent();
  }

  private void list(int position, EventFact fact) {
    Event event = events.get(position);
    Long began = fact.kind() == Kind.WAIT ? fact.from() : null;
    long time = began == null ? times[position] : Math.min(began, times[position]);
    Occurrence occurrence =
        ObservedEntry.describe(
                OccurrenceKind.EVENT, time, time, fact.node(), fact.service(), event.text())
            .withOutcome(false, fact.kind() == Kind.ROUTINE && !event.problem());
    entries.add(new ObservedEntry(occurrence));
    if (fact.kind() == Kind.WAIT && fact.service() == null) {
      ofWholeCluster.add(occurrence);
    }
  }

  /** Handles what no event says yet: a silence, a missing leader, and running actions. */
  private void finish() {
    ClusterActivity.Alone alone = activity.alone();
    int loggedCount = times.length - (alone == null ? 0 : alone.eventCount());
    long lastEvent = loggedCount <= 0 ? end : times[loggedCount - 1];
    long leaderLoss =
        Math.max(lastEvent, activity.silentSince().values().stream().min(Long::compare).orElse(0L));
    for (Checkpoint.Node present : activity.present().nodes()) {
      ObservedNode node = node(present.name());
      Long lastContact = activity.silentSince().get(node.name);
      if (lastContact != null) {
        node.lost(lastContact, end);
        if (alone != null) {
          // The silent nodes may be a majority that continues.
          activity.services().forEach(service -> node.mayStart(service.name()));
        }
      } else if (!activity.hasLeader() && (alone == null || !alone.node().equals(node.name))) {
        node.leaderLost(leaderLoss, end);
      }
      present.services().keySet().forEach(node::service);
      node.services.forEach((name, service) ->
          service.finish(end, present.services().getOrDefault(name, ServiceCondition.STOPPED)));
      node.abandonFencing(end, "no result yet");
    }
  }
}
