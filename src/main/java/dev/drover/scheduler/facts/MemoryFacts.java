package dev.drover.scheduler.facts;

import dev.drover.model.config.ResourceConfig;
import dev.drover.model.fact.BecameTrue;
import dev.drover.model.fact.FencedSinceStart;
import dev.drover.model.fact.InstanceHasKey;
import dev.drover.model.fact.LastFencing;
import dev.drover.model.fact.LastLocation;
import dev.drover.model.fact.LastNodeAttribute;
import dev.drover.model.fact.LastStart;
import dev.drover.model.fact.LastUnexpectedReboot;
import dev.drover.model.fact.OtherSignerDetected;
import dev.drover.model.fact.PassedChecks;
import dev.drover.model.fact.PastMove;
import dev.drover.model.fact.TrueSince;
import dev.drover.model.fact.ValueParser;
import dev.drover.model.status.ClockLag;
import dev.drover.model.status.ClusterMemory;
import dev.drover.model.status.ClusterMemory.Fencing;
import dev.drover.model.status.ClusterMemory.Location;
import dev.drover.model.status.ClusterMemory.Move;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.RememberedAttributes;
import dev.drover.model.status.RememberedStart;
import dev.drover.model.status.SignerConflict;
import dev.drover.model.status.TrackedCondition;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Creates the facts about past fencings, reboots, starts, moves, checks and attribute values. */
public final class MemoryFacts {
  private MemoryFacts() {}

  /**
   * Returns the facts in a fixed order.
   *
   * @param isRead whether any rule reads a class of facts; the others are left out
   */
  public static List<Object> of(
      ClusterState state, NodeTable nodes, Instant now, Predicate<Class<?>> isRead) {
    // The clock may have changed since the leader's last decision.
    ClusterMemory memory = state.status().memory().at(now.toEpochMilli());
    ClockLag lag = memory.clockLag();
    List<Object> facts = new ArrayList<>();
    if (isRead.test(LastFencing.class)) {
      for (NodeTable.NodeEntry node : nodes.entries()) {
        Fencing fencing = memory.fencings().get(node.name());
        if (fencing != null) {
          facts.add(
              new LastFencing(
                  node.id(), seconds(lag.toPresentClock(fencing.time())), fencing.reason()));
        }
      }
    }
    if (isRead.test(LastUnexpectedReboot.class)) {
      for (NodeTable.NodeEntry node : nodes.entries()) {
        Long time = memory.reboots().get(node.name());
        if (time != null) {
          facts.add(new LastUnexpectedReboot(node.id(), seconds(lag.toPresentClock(time))));
        }
      }
    }
    if (isRead.test(LastLocation.class)) {
      for (Map.Entry<String, Location> each : memory.locations().entrySet()) {
        Location last = each.getValue();
        long since = seconds(lag.toPresentClock(last.since()));
        facts.add(new LastLocation(each.getKey(), last.role(), id(nodes, last.node()), since));
      }
    }
    if (isRead.test(LastStart.class)) {
      for (RememberedStart start : memory.lastStarts()) {
        long time = seconds(lag.toPresentClock(start.time()));
        facts.add(new LastStart(start.resource(), id(nodes, start.node()), time));
      }
    }
    addFencingsSinceTimerStarts(facts, state, memory, nodes);
    if (isRead.test(PassedChecks.class)) {
      nodes.entries().forEach(node -> facts.addAll(PassedCheckFacts.of(node)));
    }
    if (isRead.test(PastMove.class)) {
      memory.locations().forEach((resource, last) -> addMoves(facts, resource, last, nodes, lag));
    }
    if (isRead.test(LastNodeAttribute.class)) {
      nodes.entries().forEach(node -> addAttributes(facts, memory, node, now));
    }
    for (SignerConflict conflict : SignerConflict.underPresentNames(state)) {
      String node = id(nodes, conflict.node());
      facts.add(
          conflict.concernsOneInstance(state.configuration())
              ? new InstanceHasKey(conflict.resource(), node)
              : new OtherSignerDetected(conflict.resource(), node));
    }
    for (TrackedCondition condition : memory.trackedConditions()) {
      int number = 0;
      for (long start : condition.starts()) {
        long time = seconds(lag.toPresentClock(start));
        facts.add(new BecameTrue(condition.name(), condition.subject(), time, ++number));
        if (number == 1 && condition.isTrue()) {
          long age = Math.max(0, now.getEpochSecond() - time);
          facts.add(new TrueSince(condition.name(), condition.subject(), time, age));
        }
      }
    }
    return facts;
  }

  private static void addFencingsSinceTimerStarts(
      List<Object> facts, ClusterState state, ClusterMemory memory, NodeTable nodes) {
    if (memory.fencings().isEmpty()) {
      return;
    }
    Set<String> timers =
        state
            .configuration()
            .allResources()
            .filter(each -> each.agent() != null && each.agent().isTimer())
            .map(ResourceConfig::id)
            .collect(Collectors.toSet());
    Map<String, RememberedStart> latestStarts =
        memory.lastStarts().stream()
            .filter(start -> timers.contains(start.resource()))
            .collect(
                Collectors.toMap(
                    RememberedStart::resource,
                    start -> start,
                    (one, other) -> one.time() >= other.time() ? one : other,
                    TreeMap::new));
    for (RememberedStart start : latestStarts.values()) {
      for (NodeTable.NodeEntry node : nodes.entries()) {
        Fencing fencing = memory.fencings().get(node.name());
        if (fencing != null
            && fencing.time() >= start.time()
            && !node.name().equals(start.node())) {
          facts.add(new FencedSinceStart(start.resource(), node.id()));
        }
      }
    }
  }

  private static void addMoves(
      List<Object> facts, String resource, Location last, NodeTable nodes, ClockLag lag) {
    int number = last.moves().size();
    for (Move move : last.moves()) {
      String source = id(nodes, move.source());
      String target = id(nodes, move.target());
      long time = seconds(lag.toPresentClock(move.time()));
      facts.add(new PastMove(resource, last.role(), source, target, time, move.cause(), number--));
    }
  }

  private static void addAttributes(
      List<Object> facts, ClusterMemory memory, NodeTable.NodeEntry node, Instant now) {
    // In a state from a file, no leader has recorded the current attributes.
    NodeState report = node.report();
    ClusterMemory current =
        report == null ? memory : memory.withAttributesOf(report, now.toEpochMilli());
    RememberedAttributes attributes = current.attributes().get(node.name());
    if (attributes == null) {
      return;
    }
    attributes
        .values()
        .forEach((name, value) -> {
          RememberedAttributes.Value last = value.toPresentClock(memory.clockLag());
          long changedAt = seconds(last.changedAt());
          long age = Math.max(0, now.getEpochSecond() - changedAt);
          long lastPositive =
              ValueParser.parseWholePart(Objects.toString(last.lastPositive(), ""), 0);
          facts.add(
              new LastNodeAttribute(
                  node.id(),
                  name,
                  last.text(),
                  changedAt,
                  age,
                  seconds(last.erasedAt()),
                  lastPositive));
        });
  }

  private static String id(NodeTable nodes, String name) {
    NodeTable.NodeEntry node = nodes.byName(name);
    return node == null ? name : node.id();
  }

  /** Rounds up, so that a wait that counts from this time is never too short. */
  static long seconds(long millis) {
    return -Math.floorDiv(-millis, 1000);
  }
}
