package dev.drover.simulator.page;

import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.protocol.ClusterActivity.Event;
import dev.drover.simulator.page.Timeline.Occurrence;
import dev.drover.simulator.page.Timeline.OccurrenceKind;
import dev.drover.state.EventFact;
import dev.drover.state.ServiceCondition;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Follows a service on one node of a real cluster through the results of its operations. */
final class ObservedService {
  /** A monitor waits for other operations, so one that ends this much later has found none. */
  private static final long OVERTAKING_MS = 1000;

  private static final String LAST_CHECK = "the last check before a change";

  private record Request(TaskName task, long time, @Nullable String mark) {}

  private record Interval(long from, long to) {}

  final StateTrack<ServiceCondition> track;
  private final String node;
  private final String name;
  private final Consumer<ObservedEntry> entries;

  /** A request changes nothing until its result arrives, because it may never reach the node. */
  private final List<Request> requests = new ArrayList<>();

  /** The last time at which the present state is known to have been true. */
  private long confirmedAt;

  /** When an earlier daemon was last known to run the monitors. */
  private long monitoredUntil;

  /**
   * Whether a new daemon has not looked at the service yet. The results of the last may be lost.
   */
  private boolean isUnchecked;

  /** That of the latest recurring monitor; 0 if none is known. */
  private long intervalMs;

  ObservedService(
      String node,
      String name,
      long start,
      ServiceCondition first,
      Consumer<ObservedEntry> entries) {
    this.node = node;
    this.name = name;
    this.entries = entries;
    this.track = new StateTrack<>(start, first);
    this.confirmedAt = start;
  }

  void requested(TaskName task, EventFact fact, long recorded) {
    if (!isRoutine(task)) {
      long time = Math.min(recorded, Objects.requireNonNullElse(fact.from(), recorded));
      requests.add(new Request(task, time, fact.decision()));
    }
  }

  private static boolean isRoutine(TaskName task) {
    return task == Task.PROBE || OccurrenceFactory.ROUTINE_TASKS.contains(task);
  }

  /**
   * Handles a result.
   *
   * @return when the operation ended
   */
  long ended(TaskName task, EventFact fact, Event event, long recorded) {
    return isRoutine(task)
        ? checked(task, fact, event, recorded)
        : changed(task, fact, event, recorded);
  }

  private long checked(TaskName task, EventFact fact, Event event, long recorded) {
    long reported = Objects.requireNonNullElse(fact.to(), recorded);
    long time = Math.min(recorded, Math.max(reported, track.last().time()));
    ServiceCondition before = track.state();
    ServiceCondition found = Objects.requireNonNullElse(fact.condition(), before);
    String text = OccurrenceFactory.describeTask(task, name);
    if (task == Task.MONITOR || task == Task.CANCEL) {
      intervalMs = task == Task.MONITOR ? fact.intervalMs() : 0;
    }
    if (found != before) {
      Long from = fact.from();
      long lastKnown = from == null ? findLastConfirmation() : time - (reported - from);
      track.set(Math.min(time, lastKnown), ServiceCondition.UNKNOWN, LAST_CHECK);
      track.set(time, found, text);
    }
    if (fact.condition() != null) {
      isUnchecked = false;
      confirmedAt = time;
      requests.removeIf(request -> request.time < time - OVERTAKING_MS);
    }
    boolean isNews =
        event.problem()
            || (found != before
                && (before != ServiceCondition.UNKNOWN || found != ServiceCondition.STOPPED));
    String finding = isNews ? found.name().toLowerCase(Locale.ROOT) : null;
    entries.accept(
        new ObservedEntry(
            describe(task, new Interval(time, time), event.problem() ? "failed" : finding)
                .withOutcome(event.problem(), !isNews)
                .withReason(event.problem() ? event.text() : null)));
    return time;
  }

  private long findLastConfirmation() {
    boolean wasMonitored = intervalMs > 0 && track.state().runs();
    return wasMonitored ? Math.max(confirmedAt, monitoredUntil - intervalMs) : confirmedAt;
  }

  private long changed(TaskName task, EventFact fact, Event event, long recorded) {
    Request request = takeRequest(task, fact.decision());
    Interval ran = findInterval(fact, request, recorded);
    ServiceCondition after = fact.condition();
    String outcome = null;
    if (after == ServiceCondition.UNKNOWN) {
      outcome = event.problem() ? "no answer" : "cancelled";
    } else if (event.problem()) {
      outcome = "failed";
    }
    Occurrence occurrence = describe(task, ran, outcome).withOutcome(event.problem(), false);
    if (after != null) {
      if (isUnchecked) {
        becameUnknown(Math.min(ran.from, findLastConfirmation()), LAST_CHECK);
        isUnchecked = false;
      }
      boolean isOutcomeKnown = after != ServiceCondition.UNKNOWN;
      track.set(ran.from, isOutcomeKnown ? track.state().during(task) : after, occurrence.text());
      track.set(ran.to, after, occurrence.text());
      confirmedAt = ran.to;
    }
    entries.accept(
        new ObservedEntry(
            occurrence.withReason(outcome == null ? null : event.text()),
            task,
            request == null ? fact.decision() : request.mark));
    return ran.to;
  }

  /** A node runs the operations of a service in order, so earlier requests are over too. */
  private @Nullable Request takeRequest(TaskName task, @Nullable String mark) {
    List<Request> same = requests.stream().filter(each -> each.task.equals(task)).toList();
    if (same.isEmpty()) {
      return null;
    }
    Request found =
        same.stream()
            .filter(each -> Objects.equals(each.mark, mark))
            .findFirst()
            .orElse(same.get(same.size() - 1));
    requests.subList(0, requests.indexOf(found) + 1).clear();
    return Objects.equals(found.mark, mark) || same.size() == 1 ? found : same.get(0);
  }

  /**
   * Returns when an operation ran. Whatever the clock of its node shows, it ended after its request
   * and before its result was recorded.
   */
  private static Interval findInterval(EventFact fact, @Nullable Request request, long recorded) {
    Long to = fact.to();
    if (to == null) {
      return new Interval(request == null ? recorded : request.time, recorded);
    }
    long duration = Math.max(0, to - Objects.requireNonNullElse(fact.from(), to));
    // The node may have begun it alone, before a leader requested the same.
    boolean isTooEarly =
        request != null && to < request.time && Objects.equals(request.mark, fact.decision());
    long end = isTooEarly ? recorded : Math.min(to, recorded);
    return new Interval(end - duration, end);
  }

  /** Handles that the machine was off at a time. */
  void wasOff(long time, String cause) {
    track.set(time, ServiceCondition.STOPPED, cause);
    confirmedAt = time;
  }

  /** Handles a new daemon. The earlier one would have reported a change until its last contact. */
  void daemonStarted(long lastContact) {
    isUnchecked = true;
    monitoredUntil = lastContact;
  }

  /** Handles that nothing is known about an active service from a time on. */
  void becameUnknown(long time, String cause) {
    if (track.state() != ServiceCondition.STOPPED) {
      track.set(time, ServiceCondition.UNKNOWN, cause);
    }
  }

  /** Returns when the first request without a result was made, or else the given time. */
  long findFirstRequest(long latest) {
    return requests.isEmpty() ? latest : Math.min(latest, requests.get(0).time);
  }

  /** Handles that the requests will get no result. */
  void abandonRequests(long time, String cause) {
    if (!requests.isEmpty()) {
      track.set(requests.get(0).time, ServiceCondition.UNKNOWN, cause);
    }
    listRequests(time, "no answer");
  }

  /** Handles the requests that have no result at the end, where the condition is as given. */
  void finish(long time, ServiceCondition present) {
    if (!requests.isEmpty()) {
      Request first = requests.get(0);
      if (track.state().during(first.task) == present) {
        track.set(first.time, present, OccurrenceFactory.describeTask(first.task, name));
      }
    }
    listRequests(time, "no result yet");
  }

  private void listRequests(long time, String outcome) {
    for (Request request : requests) {
      Occurrence occurrence = describe(request.task, new Interval(request.time, time), outcome);
      entries.accept(new ObservedEntry(occurrence, request.task, request.mark));
    }
    requests.clear();
  }

  private Occurrence describe(TaskName task, Interval ran, @Nullable String outcome) {
    String text =
        OccurrenceFactory.describeTask(task, name) + (outcome == null ? "" : ": " + outcome);
    return ObservedEntry.describe(OccurrenceKind.ACTION, ran.from, ran.to, node, name, text);
  }
}
