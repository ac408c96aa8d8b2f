package dev.drover.daemon.simulation;

import com.fasterxml.jackson.databind.JsonNode;
import dev.drover.daemon.simulation.MachineRecord.Call;
import dev.drover.daemon.simulation.MachineRecord.Machine;
import dev.drover.daemon.simulation.SimulatedServices.State;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Compares the data of a timeline's page with what the machines have really done. */
final class TimelineJudge {
  /** Covers the record's steps, and the time from an agent's effect to its exit. */
  private static final long TOLERANCE_MILLIS = 300;

  /** Systemd ends a daemon that stands still for longer. */
  private static final long MAX_STALL_MILLIS = 40_000;

  private static final Set<String> TASKS = Set.of("start", "stop", "promote", "demote");
  private static final Pattern ACTION =
      Pattern.compile("(start|stop|promote|demote) (\\S+?)(?:: (.*))?");
  private static final String STOPPED = "stopped";
  private static final String UNKNOWN = "unknown";

  final List<String> differences = new ArrayList<>();
  int matchedActions;
  long samples;
  long unknownSamples;

  private final Setup setup;
  private final MachineRecord machines;
  private final JsonNode timeline;
  private final long origin;
  private final long from;
  private final long to;

  /** The states that the timeline draws, for each name of a service on a node. */
  private final Map<List<String>, List<NavigableMap<Long, String>>> drawn = new HashMap<>();

  /**
   * Judges a timeline.
   *
   * @param origin what the clocks show at the virtual time 0, in milliseconds since 1970
   */
  TimelineJudge(Setup setup, MachineRecord machines, JsonNode timeline, long origin) {
    this.setup = setup;
    this.machines = machines;
    this.timeline = timeline;
    this.origin = origin;
    this.from = timeOf(timeline.at("/periods/0/from"));
    this.to = timeOf(timeline.at("/periods/0/to"));
    for (JsonNode node : timeline.get("nodes")) {
      for (JsonNode service : node.get("services")) {
        String name = ClusterFile.serviceOf(service.get("name").asText());
        drawn
            .computeIfAbsent(List.of(node.get("name").asText(), name), first -> new ArrayList<>())
            .add(readSpans(service.get("roles")));
      }
    }
    judgeActions();
    judgeFencings();
    setup.services().forEach(this::judgeOutages);
  }

  private long timeOf(JsonNode time) {
    return time.asLong() - origin;
  }

  private NavigableMap<Long, String> readSpans(JsonNode spans) {
    NavigableMap<Long, String> states = new TreeMap<>();
    spans.forEach(span -> states.put(timeOf(span.get("from")), span.path("state").asText(STOPPED)));
    return states;
  }

  /** A renamed service has two rows, of which the one that is not stopped counts. */
  private String drawnState(String node, String service, long time) {
    return drawn.getOrDefault(List.of(node, service), List.of()).stream()
        .map(states -> states.floorEntry(Math.max(from, time)).getValue())
        .filter(state -> !state.equals(STOPPED))
        .max(Comparator.comparing(UNKNOWN::equals))
        .orElse(STOPPED);
  }

  private void judgeActions() {
    List<Call> unlisted = new ArrayList<>(machines.calls);
    unlisted.removeIf(call -> !TASKS.contains(call.task()) || call.to() < from);
    unlisted.removeIf(call -> !setup.services().contains(call.service()));
    Call latest = null;
    for (JsonNode listed : timeline.get("occurrences")) {
      Matcher words = ACTION.matcher(listed.get("text").asText());
      if (!listed.get("kind").asText().equals("action") || !words.matches()) {
        continue;
      }
      Call claimed =
          new Call(
              listed.get("node").asText(),
              ClusterFile.serviceOf(words.group(2)),
              words.group(1),
              timeOf(listed.get("from")),
              timeOf(listed.get("to")));
      Call call = findCall(claimed, unlisted);
      boolean hasResult = words.group(3) == null || words.group(3).equals("failed");
      if (call == null && hasResult) {
        differences.add("no machine made " + claimed);
      } else if (call != null && hasResult) {
        unlisted.remove(call);
        matchedActions++;
        if (latest != null && call.to() <= latest.from() && !isLate(call)) {
          differences.add(call + " is listed after " + latest);
        }
        latest = latest == null || call.from() > latest.from() ? call : latest;
      }
    }
    unlisted.stream()
        .filter(call -> !drawnState(call.node(), call.service(), call.to() - 1).equals(UNKNOWN))
        .forEach(call -> differences.add("neither listed nor unknown: " + call));
  }

  private Call findCall(Call claimed, List<Call> calls) {
    return calls.stream()
        .filter(call -> call.node().equals(claimed.node()) && call.task().equals(claimed.task()))
        .filter(call -> call.service().equals(claimed.service()))
        .filter(call -> claimed.to() >= call.to() - TOLERANCE_MILLIS)
        .filter(call ->
            claimed.to() <= call.to() + (isLate(call) ? MAX_STALL_MILLIS : TOLERANCE_MILLIS))
        .min(Comparator.comparingLong(call -> Math.abs(claimed.to() - call.to())))
        .orElse(null);
  }

  /** A daemon that stands still sees the end of an agent only when it continues. */
  private boolean isLate(Call call) {
    return machines.wasUnwatched(call.node(), call.to(), call.to() + TOLERANCE_MILLIS);
  }

  private void judgeFencings() {
    for (JsonNode listed : timeline.get("occurrences")) {
      if (listed.get("text").asText().equals("fence")) {
        String node = listed.get("node").asText();
        long end = timeOf(listed.get("to"));
        if (!machines.was(node, Machine.OFF, end - 2 * MAX_STALL_MILLIS, end)) {
          differences.add("%s was not off before its fencing ended at %d".formatted(node, end));
        }
      }
    }
  }

  private void judgeOutages(String service) {
    long down = 0;
    long excused = 0;
    boolean hasServed = false;
    Map<String, String> firstMistakes = new TreeMap<>();
    for (long time = from; time < to; time += MachineRecord.STEP_MILLIS) {
      boolean serves = false;
      boolean isExcused = false;
      for (String node : setup.nodeNames()) {
        String state = drawnState(node, service, time);
        State real = machines.changesOf(node, service).floorEntry(time).getValue();
        serves |= real == State.STARTED;
        samples++;
        unknownSamples += state.equals(UNKNOWN) ? 1 : 0;
        // An agent can report the failure of a service that works.
        isExcused |= state.equals("failed") && real == State.STARTED;
        if (!fits(state, real)) {
          isExcused = true;
          if (!isExcused(state, node, service, time)) {
            firstMistakes.putIfAbsent(node, "%s at %d, but was %s".formatted(state, time, real));
          }
        }
      }
      hasServed |= serves;
      down += hasServed && !serves ? MachineRecord.STEP_MILLIS : 0;
      excused += isExcused ? MachineRecord.STEP_MILLIS : 0;
    }
    firstMistakes.forEach((node, mistake) ->
        differences.add("%s on %s is drawn %s".formatted(service, node, mistake)));
    if (hasServed && !setup.isCloned(service)) {
      judgeDowntime(service, down, excused + 1000);
    }
  }

  private static boolean fits(String drawnState, State real) {
    return switch (drawnState) {
      case "started", "unpromoted" ->
          real == State.STARTED || real == State.PROMOTING || real == State.DEMOTING;
      case "promoted" -> real == State.PROMOTED;
      case "starting" -> real == State.STARTING || real == State.BROKEN;
      case "stopping" -> real == State.STOPPING || real == State.BROKEN || real == State.DEAD;
      case STOPPED -> !real.isActive();
      default -> true;
    };
  }

  /** Returns whether no daemon could have known better, or the difference is only a moment. */
  private boolean isExcused(String state, String node, String service, long time) {
    long early = time - TOLERANCE_MILLIS;
    long late = time + TOLERANCE_MILLIS;
    boolean isChanging = Set.of("starting", "stopping", "unpromoted").contains(state);
    return machines.statesOf(node, service, early, late).anyMatch(real -> fits(state, real))
        || (isChanging && isAgentRunning(node, service, early, late))
        || (!state.equals(STOPPED) && endsUnseen(node, service, time));
  }

  /** An agent may exit long after its effect, and a daemon that stands still sees that later. */
  private boolean isAgentRunning(String node, String service, long early, long late) {
    return machines.wasUnwatched(node, early, late)
        || callsOf(node, service).stream()
            .anyMatch(call -> call.from() <= late && call.to() >= early);
  }

  /** Returns whether a service is dead, and no daemon learns that in time from a monitor. */
  private boolean endsUnseen(String node, String service, long time) {
    NavigableMap<Long, State> changes = machines.changesOf(node, service);
    Map.Entry<Long, State> death = changes.floorEntry(time);
    long end = changes.higherKey(time) == null ? to : changes.higherKey(time);
    boolean isSeen =
        callsOf(node, service).stream()
            .filter(call -> call.task().equals("monitor"))
            .anyMatch(call -> call.from() >= death.getKey() && call.to() <= end);
    return death.getValue() == State.DEAD
        && (!isSeen || machines.was(node, Machine.STALLED, death.getKey(), end));
  }

  private List<Call> callsOf(String node, String service) {
    return machines.calls.stream()
        .filter(call -> call.node().equals(node) && call.service().equals(service))
        .toList();
  }

  private void judgeDowntime(String service, long down, long tolerance) {
    String line = timeline.get("downtime").asText();
    boolean isRenamed = line.contains(service + ClusterFile.RENAMED);
    Matcher printed =
        Pattern.compile("(?:^| )" + service + " (?:(\\d+) to )?(\\d+) s").matcher(line);
    if (isRenamed) {
      return;
    }
    if (!printed.find()) {
      differences.add("%s has run, but the timeline says `%s`".formatted(service, line));
      return;
    }
    long most = 1000 * Long.parseLong(printed.group(2));
    long least = printed.group(1) == null ? most - 1500 : 1000 * Long.parseLong(printed.group(1));
    if (down < least - tolerance || down > most + tolerance) {
      differences.add(
          "%s was down for %d ms, but the timeline says `%s`".formatted(service, down, line));
    }
  }
}
