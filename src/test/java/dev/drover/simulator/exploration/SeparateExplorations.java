package dev.drover.simulator.exploration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.controller.TransitionPlanner;
import dev.drover.simulator.exploration.SequenceRunner.Trial;
import dev.drover.simulator.scenario.Scenario;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** Explores each side alone, as {@code explore} does, and finds where the two tables differ. */
final class SeparateExplorations {
  private final Map<String, Trial> before;
  private final Map<String, Trial> after;

  SeparateExplorations(ComparedSide baseline, ComparedSide changed, Explorer.Limits limits) {
    before = explore(baseline, limits);
    after = explore(changed, limits);
    // A side that does not settle tries no fault.
    if (!before.isEmpty() && !after.isEmpty()) {
      addMissing(before, baseline, after);
      addMissing(after, changed, before);
    }
  }

  private static TransitionPlanner plannerOf(ComparedSide side) {
    return side.rules().plannerOf(side.rules().engine());
  }

  private static Map<String, Trial> explore(ComparedSide side, Explorer.Limits limits) {
    Map<String, Trial> trials = new LinkedHashMap<>();
    Exploration exploration =
        Explorer.explore(
            plannerOf(side),
            side.start(),
            limits,
            (faults, done, total, found) -> {},
            fault -> true,
            trial -> add(trial, trials));
    assertThat(exploration.coverage().hasReachedLimit()).isFalse();
    return trials;
  }

  private static void add(Trial trial, Map<String, Trial> trials) {
    if (trial.entry() != null) {
      trials.put(trial.sequence().title(), trial);
    }
  }

  /** Simulates the sequences that only the other side has reached. */
  private static void addMissing(
      Map<String, Trial> trials, ComparedSide side, Map<String, Trial> others) {
    Scenario start = side.start().scenario();
    SequenceRunner runner =
        new SequenceRunner(
            plannerOf(side),
            start,
            new FaultCatalogue(side.configuration(), Map.of()),
            start.permanentExpectations());
    others.forEach((title, other) -> {
      if (!trials.containsKey(title)) {
        runner
            .run(entryOf(other).faults(), false, SequenceRunner.Detail.TABLE)
            .forEach(trial -> add(trial, trials));
      }
    });
  }

  private static FaultTable.Entry entryOf(Trial trial) {
    return Objects.requireNonNull(trial.entry());
  }

  void assertReportedIn(Comparison comparison) {
    if (before.isEmpty() || after.isEmpty()) {
      assertThat(changesAfter(FaultSequence.EMPTY.title(), comparison))
          .anyMatch(change -> change.kind() == Change.Kind.SAFETY);
      return;
    }
    if (after.values().stream()
        .anyMatch(trial -> trial.sequence().kinds().contains(Fault.Kind.ATTRIBUTE_CHANGE))) {
      // Only a comparison also tries the loss of each node after an attribute has changed.
      assertThat(comparison.coverage().sequences()).isGreaterThan(after.size());
    } else {
      assertThat(comparison.coverage().sequences()).isEqualTo(after.size());
    }
    List<Change> atStart = changesAfter(FaultSequence.EMPTY.title(), comparison).toList();
    after.forEach((title, present) -> {
      Trial former = Objects.requireNonNull(before.get(title));
      List<Change> reported = changesAfter(title, comparison).toList();
      assertServices(title, entryOf(former), entryOf(present), reported, atStart);
      assertThat(subjects(reported, Change.Kind.FENCING))
          .as(title)
          .containsAll(onOneSide(entryOf(former).fenced(), entryOf(present).fenced()));
      assertThat(subjects(reported, Change.Kind.SAFETY))
          .as(title)
          .hasSameSizeAs(onOneSide(violationsOf(former), violationsOf(present)));
    });
  }

  private static void assertServices(
      String title,
      FaultTable.Entry former,
      FaultTable.Entry present,
      List<Change> reported,
      List<Change> atStart) {
    for (int i = 0; i < present.effects().size(); i++) {
      Effect one = former.effects().get(i);
      Effect other = present.effects().get(i);
      boolean isOlderThanFault =
          (!one.isChange() && !other.isChange())
              || one.kind() == Effect.Kind.NOT_RUNNING
              || other.kind() == Effect.Kind.NOT_RUNNING;
      if (!rowOf(one).equals(rowOf(other))) {
        List<Change> candidates =
            isOlderThanFault
                ? Stream.concat(reported.stream(), atStart.stream()).toList()
                : reported;
        assertThat(subjects(candidates, Change.Kind.SERVICE))
            .as("%s: %s instead of %s", title, other, one)
            .contains(one.service());
      }
    }
  }

  private static List<Object> rowOf(Effect effect) {
    return List.of(effect.kind(), effect.nodes(), Outage.format(effect.downtime()));
  }

  private static List<String> violationsOf(Trial trial) {
    return trial.violations().stream().map(violation -> violation.key().toString()).toList();
  }

  private static Set<String> onOneSide(List<String> one, List<String> other) {
    Set<String> names = new HashSet<>(one);
    names.addAll(other);
    names.removeIf(name -> one.contains(name) && other.contains(name));
    return names;
  }

  private static Stream<Change> changesAfter(String title, Comparison comparison) {
    return comparison.differences().stream()
        .filter(difference -> difference.faults().contains(title))
        .flatMap(difference -> difference.changes().stream());
  }

  private static List<String> subjects(List<Change> changes, Change.Kind kind) {
    return changes.stream().filter(change -> change.kind() == kind).map(Change::subject).toList();
  }
}
