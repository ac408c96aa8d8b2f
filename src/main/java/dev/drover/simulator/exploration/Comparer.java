package dev.drover.simulator.exploration;

import dev.drover.model.config.ResourceConfig;
import dev.drover.model.fact.FindingText;
import dev.drover.simulator.exploration.Exploration.Coverage;
import dev.drover.simulator.exploration.Explorer.Limits;
import dev.drover.simulator.exploration.Explorer.ProgressListener;
import dev.drover.simulator.exploration.SequenceRunner.Detail;
import dev.drover.simulator.exploration.SequenceRunner.Trial;
import dev.drover.simulator.exploration.SequenceSearch.Cutoff;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Explores two clusters with the same faults, and collects what differs. A sequence that either
 * side can reach is tried on both, and a state counts as known only together with that of the other
 * side.
 */
public final class Comparer {
  /** The rounds of the search. If the time is short, the most telling faults have been tried. */
  private static final int NODE_LOSSES = 0;

  private static final int OTHER_FAULTS_OF_NODES = 1;
  private static final int FAULTS_WITH_TRIGGER = 2;

  /** The remaining sequences are tried in the round of this number plus their length. */
  private static final int BY_LENGTH = 2;

  private static final Set<Fault.Kind> FAULTS_OF_NODES =
      Set.of(Fault.Kind.DAEMON_LOSS, Fault.Kind.SPLIT, Fault.Kind.PLANNED_MOVE);

  private static final List<Fault.Kind> CHANGE_OF_ATTRIBUTE = List.of(Fault.Kind.ATTRIBUTE_CHANGE);

  /** An attribute of the spare node has no effect until that node is needed. */
  private static final List<Fault.Kind> LOSS_AFTER_ATTRIBUTE =
      List.of(Fault.Kind.ATTRIBUTE_CHANGE, Fault.Kind.POWER_LOSS);

  private record Compared(OutcomePair outcomes, List<Change> changes) {}

  private record Result(List<Trial> before, List<Trial> after, List<Compared> compared) {}

  private final SettledCluster before;
  private final SettledCluster after;
  private final Limits limits;
  private final ProgressListener listener;
  private final SequenceSearch<SequencePair, Result> search;
  private final PairedFaults pairs;
  private final DifferenceCollector differences = new DifferenceCollector();

  /** The least number of faults that has led to each pair of states. */
  private final Map<List<String>, Integer> knownStates = new HashMap<>();

  private int repeatedStates;

  private Comparer(
      SettledCluster before,
      SettledCluster after,
      Limits limits,
      Deadline deadline,
      ProgressListener listener) {
    this.before = before;
    this.after = after;
    this.limits = limits;
    this.listener = listener;
    search = new SequenceSearch<>(limits, deadline);
    pairs = new PairedFaults(before.configuration(), after.configuration());
  }

  /** Compares a changed cluster with its baseline. {@link CauseFinder} adds the causes. */
  public static Comparison compare(
      ComparedSide baseline, ComparedSide changed, Limits limits, ProgressListener listener) {
    Deadline deadline = Deadline.after(limits.time());
    String name = changed.start().scenario().name();
    List<String> assumptions = Explorer.assumptions(changed.start());
    Comparer comparer;
    try {
      comparer =
          new Comparer(
              baseline.settle(deadline), changed.settle(deadline), limits, deadline, listener);
      comparer.compareWithoutFault();
    } catch (CancellationException timeIsUp) {
      Coverage coverage = Coverage.ofUnfinishedStart(limits.faults());
      return new Comparison(name, List.of(), coverage, false, List.of(), assumptions);
    }
    boolean isIdle = comparer.before.isIdle() && comparer.after.isIdle();
    Optional<Cutoff> cutoff = isIdle ? comparer.search() : Optional.empty();
    return new Comparison(
        name,
        comparer.differences.differences(),
        comparer.describeCoverage(isIdle, cutoff),
        isIdle && cutoff.filter(end -> end.round() == NODE_LOSSES).isEmpty(),
        comparer.describeUnsharedServices(),
        assumptions);
  }

  private void compareWithoutFault() {
    OutcomePair start = new OutcomePair(before.runWithoutFault(), after.runWithoutFault());
    differences.add(SequencePair.EMPTY, start, start.findChanges());
  }

  private Optional<Cutoff> search() {
    knownStates.put(List.of(before.fingerprint(), after.fingerprint()), 0);
    enqueueEach(SequencePair.EMPTY, before.firstFaults(), after.firstFaults());
    return search.run(new Visitor());
  }

  private Coverage describeCoverage(boolean isIdle, Optional<Cutoff> cutoff) {
    Set<String> gaps = new LinkedHashSet<>(after.gaps());
    gaps.addAll(before.gaps());
    cutoff.map(this::describe).ifPresent(gaps::add);
    if (differences.hasOmitted()) {
      gaps.add(
          "Only the differences of the first %d sequences that have any are reported."
              .formatted(DifferenceCollector.MAX_SEQUENCES));
    }
    int completed =
        cutoff.map(end -> Math.max(0, end.round() - BY_LENGTH - 1)).orElse(limits.faults());
    return new Coverage(
        limits.faults(),
        isIdle ? completed : 0,
        search.tried(),
        repeatedStates,
        cutoff.isPresent(),
        List.copyOf(gaps));
  }

  private String describe(Cutoff cutoff) {
    return "The comparison reached its %s %s the loss of each node. At least %d sequences are left."
        .formatted(
            cutoff.limit(),
            cutoff.round() == NODE_LOSSES ? "before it had tried" : "after it had tried",
            cutoff.untried() + search.countQueued());
  }

  private List<String> describeUnsharedServices() {
    return Stream.concat(
            describeUnshared("The baseline lacks", after, before),
            describeUnshared("Only the baseline has", before, after))
        .toList();
  }

  private static Stream<String> describeUnshared(
      String opening, SettledCluster owner, SettledCluster other) {
    List<String> names = new ArrayList<>(servicesOf(owner));
    names.removeAll(servicesOf(other));
    return names.isEmpty()
        ? Stream.empty()
        : Stream.of(
            "%s %s, so only the effects on the other services and on the nodes are compared."
                .formatted(opening, FindingText.names(names)));
  }

  private static List<String> servicesOf(SettledCluster cluster) {
    return FaultTable.findServices(cluster.configuration()).map(ResourceConfig::id).toList();
  }

  private final class Visitor implements SequenceSearch.Visitor<SequencePair, Result> {
    /** Harm that has only moved to another node is recognized once both faults have been tried. */
    @Override
    public List<SequencePair> order(List<SequencePair> round) {
      Map<String, List<SequencePair>> byPattern = new LinkedHashMap<>();
      for (SequencePair pair : round) {
        byPattern
            .computeIfAbsent(new FaultPattern(pair.after()).key(), unseen -> new ArrayList<>())
            .add(pair);
      }
      return byPattern.values().stream().flatMap(List::stream).toList();
    }

    @Override
    public Result simulate(SequencePair pair) {
      List<Trial> former = before.run(pair.before(), limits.faults(), Detail.OUTCOME);
      List<Trial> present = after.run(pair.after(), limits.faults(), Detail.OUTCOME);
      return new Result(
          former,
          present,
          OutcomePair.of(former, present).stream()
              .map(outcomes -> new Compared(outcomes, outcomes.findChanges()))
              .toList());
    }

    @Override
    public void record(SequencePair pair, Result result) {
      result.compared.forEach(each -> differences.add(pair, each.outcomes, each.changes));
      Map<List<PairedFaults.Key>, Trial> former = byEnding(pair, result.before);
      Map<List<PairedFaults.Key>, Trial> present = byEnding(pair, result.after);
      Set<List<PairedFaults.Key>> endings = new LinkedHashSet<>(present.keySet());
      endings.addAll(former.keySet());
      endings.forEach(ending -> continueAfter(pair, former.get(ending), present.get(ending)));
    }

    @Override
    public void progressed(int round, int done, long total) {
      int tried = search.tried();
      if (limits.faults() == 1 || round <= BY_LENGTH + 1) {
        long all = tried + total - done + (limits.faults() == 1 ? search.countQueued() : 0);
        listener.progressed(1, tried, all, differences.count());
      } else {
        listener.progressed(round - BY_LENGTH, done, total, differences.count());
      }
    }
  }

  /** Returns trials by the waits and races that their side has added to a sequence. */
  private static Map<List<PairedFaults.Key>, Trial> byEnding(
      SequencePair pair, List<Trial> trials) {
    Map<List<PairedFaults.Key>, Trial> byEnding = new LinkedHashMap<>();
    for (Trial trial : trials) {
      byEnding.put(endingOf(pair, trial).stream().map(PairedFaults.Key::of).toList(), trial);
    }
    return byEnding;
  }

  private static List<Fault> endingOf(SequencePair pair, Trial trial) {
    List<Fault> faults = trial.sequence().faults();
    return faults.subList(pair.after().faults().size(), faults.size());
  }

  /** Queues the faults that can follow an ending, which one side may lack. */
  private void continueAfter(SequencePair pair, @Nullable Trial former, @Nullable Trial present) {
    if (former != null && present != null) {
      SequencePair ended = new SequencePair(former.sequence(), present.sequence());
      enqueueEach(ended, former.duringStep(), present.duringStep());
      boolean continues =
          ended.count() < limits.faults() || ended.after().kinds().equals(CHANGE_OF_ATTRIBUTE);
      if (continues && isNewState(former, present)) {
        enqueueEach(ended, former.whileIdle(), present.whileIdle());
      }
    } else if (former != null) {
      SequencePair ended = pair;
      for (Fault fault : endingOf(pair, former)) {
        ended = pairs.continueWith(ended, fault, null);
      }
      enqueueEach(ended, nextFaults(former), List.of());
    } else if (present != null) {
      SequencePair ended = pair;
      for (Fault fault : endingOf(pair, present)) {
        ended = pairs.continueWith(ended, null, fault);
      }
      enqueueEach(ended, List.of(), nextFaults(present));
    }
  }

  private static List<Fault> nextFaults(Trial trial) {
    return Stream.concat(trial.duringStep().stream(), trial.whileIdle().stream()).toList();
  }

  private boolean isNewState(Trial former, Trial present) {
    if (former.fingerprint() == null || present.fingerprint() == null) {
      return true;
    }
    List<String> states = List.of(former.fingerprint(), present.fingerprint());
    int count = present.sequence().count();
    if (knownStates.getOrDefault(states, Integer.MAX_VALUE) <= count) {
      repeatedStates++;
      return false;
    }
    knownStates.put(states, count);
    return true;
  }

  private void enqueueEach(SequencePair pair, List<Fault> former, List<Fault> present) {
    for (SequencePair longer : pairs.continueWithEach(pair, former, present)) {
      if (longer.count() <= limits.faults()
          || isInTable(longer)
          || isLossAfterAttribute(longer.after())) {
        search.enqueue(roundOf(longer), longer);
      }
    }
  }

  private static boolean isLossAfterAttribute(FaultSequence sequence) {
    return sequence.kinds().equals(LOSS_AFTER_ATTRIBUTE)
        && sequence.last().filter(loss -> loss.timing() == null).isPresent();
  }

  private boolean isInTable(SequencePair pair) {
    return isInTable(pair.before(), before) || isInTable(pair.after(), after);
  }

  private static boolean isInTable(FaultSequence sequence, SettledCluster cluster) {
    return sequence.last().filter(fault -> !fault.events().isEmpty()).isPresent()
        && FaultTable.shows(sequence, cluster.catalogue());
  }

  private int roundOf(SequencePair pair) {
    if (pair.count() > 1) {
      return isInTable(pair) ? FAULTS_WITH_TRIGGER : BY_LENGTH + pair.count();
    }
    Fault.Kind kind = pair.after().kinds().get(0);
    if (kind == Fault.Kind.POWER_LOSS) {
      return NODE_LOSSES;
    }
    return FAULTS_OF_NODES.contains(kind) ? OTHER_FAULTS_OF_NODES : BY_LENGTH + 1;
  }
}
