package dev.drover.simulator.exploration;

import dev.drover.simulator.exploration.Change.Verdict;
import dev.drover.simulator.exploration.Difference.Replay;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Collects what differs after each sequence, judges it, and groups the sequences. */
final class DifferenceCollector {
  /** The limit for the sequences with differences, all of which stay in memory. */
  static final int MAX_SEQUENCES = 20_000;

  private static final Set<Fault.Kind> LOSSES_OF_NODES =
      Set.of(Fault.Kind.POWER_LOSS, Fault.Kind.DAEMON_LOSS);

  private record Found(FaultSequence faults, List<Change> changes, Replay before, Replay after) {}

  /** A change, and where it is kept. */
  private record Slot(List<Change> changes, int index) {
    Change change() {
      return changes.get(index);
    }

    void judge(Verdict verdict) {
      changes.set(index, change().with(verdict));
    }
  }

  /** The changes of one subject after faults of one pattern. */
  private record Group(String pattern, Change.Kind kind, String subject) {}

  private final List<Found> found = new ArrayList<>();
  private boolean hasOmitted;

  int count() {
    return found.size();
  }

  boolean hasOmitted() {
    return hasOmitted;
  }

  void add(SequencePair simulated, OutcomePair outcomes, List<Change> changes) {
    if (changes.isEmpty()) {
      return;
    }
    if (found.size() == MAX_SEQUENCES) {
      hasOmitted = true;
      return;
    }
    found.add(
        new Found(
            outcomes.faults(),
            new ArrayList<>(changes),
            new Replay(simulated.before(), outcomes.before()),
            new Replay(simulated.after(), outcomes.after())));
  }

  /** Returns the differences, the worst first. */
  List<Difference> differences() {
    groupByPattern().values().forEach(DifferenceCollector::excuseMovedHarm);
    Map<List<?>, List<Found>> byChanges = new LinkedHashMap<>();
    for (Found each : found) {
      each.changes.replaceAll(change -> judgeLessFencing(change, each.faults));
      each.changes.sort(Change.MAIN_FIRST);
      // A reason can name a time, which tells no differences apart.
      List<?> key =
          each.changes.stream()
              .map(one -> List.of(one.subject(), one.before(), one.after(), one.verdict()))
              .toList();
      byChanges.computeIfAbsent(key, unseen -> new ArrayList<>()).add(each);
    }
    return byChanges.values().stream()
        .map(DifferenceCollector::merge)
        .sorted(Difference.WORST_FIRST)
        .toList();
  }

  private Map<Group, List<Slot>> groupByPattern() {
    Map<Group, List<Slot>> groups = new HashMap<>();
    for (Found each : found) {
      FaultPattern pattern = new FaultPattern(each.faults);
      for (int i = 0; i < each.changes.size(); i++) {
        Change change = each.changes.get(i);
        String subject =
            change.kind() == Change.Kind.FENCING
                ? pattern.roleOf(change.subject())
                : change.subject();
        groups
            .computeIfAbsent(
                new Group(pattern.key(), change.kind(), subject), unseen -> new ArrayList<>())
            .add(new Slot(each.changes, i));
      }
    }
    return groups;
  }

  /**
   * A service that runs on another node suffers from the faults of that node instead. So a harm is
   * not new if one that is at least as great has gone from another sequence of the same pattern.
   */
  private static void excuseMovedHarm(List<Slot> group) {
    List<Slot> gone =
        new ArrayList<>(
            group.stream()
                .filter(slot -> slot.change().verdict() == Verdict.BETTER)
                .sorted(Comparator.comparing(slot -> slot.change().before().harm()))
                .toList());
    for (Slot worse : group) {
      if (worse.change().verdict() != Verdict.WORSE) {
        continue;
      }
      Harm harm = worse.change().after().harm();
      for (int i = 0; i < gone.size(); i++) {
        int surplus = gone.get(i).change().before().harm().compareTo(harm);
        if (surplus >= 0) {
          worse.judge(Verdict.CHANGED);
          gone.remove(i).judge(surplus == 0 ? Verdict.CHANGED : Verdict.BETTER);
          break;
        }
      }
    }
  }

  /**
   * A fencing may have been needed for a reason that the simulation does not know. A node that is
   * lost or unclean can still run its services, which a cluster cannot tell from a loss of power.
   */
  private static Change judgeLessFencing(Change change, FaultSequence faults) {
    if (change.kind() != Change.Kind.FENCING || change.verdict() != Verdict.BETTER) {
      return change;
    }
    boolean leavesLostNodeOn =
        change.after().harm().equals(Harm.NONE)
            && faults.count() <= 1
            && LOSSES_OF_NODES.containsAll(faults.kinds());
    return change.with(leavesLostNodeOn ? Verdict.WORSE : Verdict.CHANGED);
  }

  private static Difference merge(List<Found> similar) {
    Found first = similar.get(0);
    return new Difference(
        similar.stream().map(each -> each.faults.title()).distinct().toList(),
        List.copyOf(first.changes),
        first.before,
        first.after,
        Difference.Causes.UNKNOWN);
  }
}
