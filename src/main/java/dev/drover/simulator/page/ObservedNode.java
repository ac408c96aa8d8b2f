package dev.drover.simulator.page;

import dev.drover.model.task.Task;
import dev.drover.protocol.ClusterActivity.Event;
import dev.drover.simulator.page.Timeline.Occurrence;
import dev.drover.simulator.page.Timeline.OccurrenceKind;
import dev.drover.state.Checkpoint;
import dev.drover.state.EventFact;
import dev.drover.state.ServiceCondition;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Follows a node of a real cluster, and what its silence means for its services. */
final class ObservedNode {
  /** Lists the states of a node. */
  enum State {
    ONLINE,
    UNKNOWN,
    OFFLINE
  }

  private record FencingRequest(long time, @Nullable String mark, String text) {}

  final String name;
  final StateTrack<State> track;
  final Map<String, ObservedService> services = new LinkedHashMap<>();
  private final long start;
  private final Consumer<ObservedEntry> entries;
  private @Nullable FencingRequest fencing;

  /** When the node last reported anything. */
  private long heardAt;

  ObservedNode(Checkpoint.Node first, long start, Consumer<ObservedEntry> entries) {
    this.name = first.name();
    this.start = start;
    this.entries = entries;
    this.heardAt = start;
    State absent = first.lost() ? State.UNKNOWN : State.OFFLINE;
    this.track = new StateTrack<>(start, first.online() ? State.ONLINE : absent);
    first
        .services()
        .forEach((service, condition) ->
            add(service, first.online() ? condition : ServiceCondition.UNKNOWN));
  }

  private ObservedService add(String service, ServiceCondition first) {
    ObservedService added = new ObservedService(name, service, start, first, entries);
    services.put(service, added);
    return added;
  }

  ObservedService service(String service) {
    ObservedService known = services.get(service);
    return known != null ? known : add(service, ServiceCondition.STOPPED);
  }

  void heard(long time) {
    heardAt = Math.max(heardAt, time);
  }

  /**
   * Returns when a silence began.
   *
   * @param lastContact null if it is unknown
   */
  private long findSilence(@Nullable Long lastContact, long time) {
    return Math.min(time, Math.max(heardAt, Objects.requireNonNullElse(lastContact, heardAt)));
  }

  /** Handles the loss of a node that comes back with the results of all that it has done. */
  void lostForAWhile(@Nullable Long lastContact, long time) {
    track.set(findSilence(lastContact, time), State.UNKNOWN, describeSilence());
  }

  /** Handles that nothing is known about the node since the last contact. */
  void lost(@Nullable Long lastContact, long time) {
    if (track.state() != State.OFFLINE) {
      long since = findSilence(lastContact, time);
      track.set(since, State.UNKNOWN, describeSilence());
      forgetServices(since, time, describeSilence());
    }
  }

  /** Handles that the events end at a time, because no leader has recorded further ones. */
  void leaderLost(long since, long time) {
    forgetServices(findSilence(since, time), time, "the last contact with a leader");
  }

  private void forgetServices(long since, long time, String cause) {
    for (ObservedService service : services.values()) {
      service.becameUnknown(service.findFirstRequest(since), cause);
      service.abandonRequests(time, cause);
    }
  }

  private String describeSilence() {
    return "the last contact with " + name;
  }

  /** Handles that the node may start a service without the leader's knowledge. */
  void mayStart(String service) {
    service(service).track.set(track.last().time(), ServiceCondition.UNKNOWN, describeSilence());
  }

  /** Handles that the machine has been off since some time after the last contact. */
  void wasOff(@Nullable Long lastContact, long time, String cause) {
    lost(lastContact, time);
    services.values().forEach(each -> each.wasOff(time, cause));
    track.set(time, State.OFFLINE, cause);
  }

  /** Handles the end of the daemon. Nobody watches the services that it has left running. */
  void shutDown(long time) {
    String cause = "the shutdown of " + name;
    forgetServices(time, time, cause);
    track.set(time, State.OFFLINE, cause);
  }

  /** Handles a new daemon on a machine that has kept running. Its probes show what has changed. */
  void daemonStarted(@Nullable Long lastContact, long time) {
    long since = findSilence(lastContact, time);
    for (ObservedService service : services.values()) {
      service.daemonStarted(since);
      service.abandonRequests(time, describeSilence());
    }
    joined(time);
  }

  void joined(long time) {
    track.set(time, State.ONLINE, name + " joined the cluster");
    heard(time);
  }

  void fencingRequested(EventFact fact, Event event, long time) {
    if (fencing == null) {
      fencing = new FencingRequest(time, fact.decision(), event.text());
    }
  }

  /** Lists a fencing with its result. That of a pair has no request, because nobody leads then. */
  void fencingEnded(EventFact fact, Event event, long time) {
    FencingRequest request = fencing;
    fencing = null;
    boolean hasFailed = fact.kind() == EventFact.Kind.FENCING_FAILED;
    Occurrence occurrence =
        describeFencing(request == null ? time : request.time, time, hasFailed ? ": failed" : "")
            .withOutcome(hasFailed, false)
            .withReason(event.text());
    entries.accept(
        new ObservedEntry(
            occurrence, Task.FENCE, request == null ? fact.decision() : request.mark));
  }

  private Occurrence describeFencing(long from, long to, String outcome) {
    return ObservedEntry.describe(OccurrenceKind.FENCING, from, to, name, null, "fence" + outcome);
  }

  /** Lists a fencing whose result will not be recorded, or is not recorded yet. */
  void abandonFencing(long time, String outcome) {
    FencingRequest request = fencing;
    fencing = null;
    if (request != null) {
      Occurrence occurrence =
          describeFencing(request.time, time, ": " + outcome).withReason(request.text);
      entries.accept(new ObservedEntry(occurrence, Task.FENCE, request.mark));
    }
  }
}
