package dev.drover.simulator.exploration;

import dev.drover.controller.TransitionPlanner;
import dev.drover.model.DurationFormat;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.StatedWitnesses;
import dev.drover.simulator.cluster.DetectionDelay;
import dev.drover.simulator.cluster.SimulatedPostgresqlAgent;
import dev.drover.simulator.exploration.SequenceRunner.Trial;
import dev.drover.simulator.exploration.SequenceSearch.Cutoff;
import dev.drover.simulator.scenario.Scenario;
import dev.drover.simulator.signer.chain.ChainSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Tries every sequence of faults up to a length, the shorter ones first. */
public final class Explorer {
  /** The limits of a search. */
  public record Limits(int faults, int sequences, Duration time, int threads) {}

  /** Learns how far a search is. It is called by the thread that searches. */
  @FunctionalInterface
  public interface ProgressListener {
    /**
     * Reports that {@code done} of the {@code total} sequences of some number of faults have been
     * tried. A fault and its trigger count as one if only single faults are searched.
     */
    void progressed(int faults, int done, long total, int findings);
  }

  private final SettledCluster cluster;
  private final Limits limits;
  private final ProgressListener listener;
  private final Consumer<Trial> observer;
  private final SequenceSearch<FaultSequence, List<Trial>> search;
  private final FindingCollector findings;
  private final Set<String> knownStates = new HashSet<>();
  private final List<FaultTable.Entry> entries = new ArrayList<>();
  private final List<FaultTable.Entry> examples = new ArrayList<>();
  private final Set<Outage> exampleOutages = new HashSet<>();
  private int repeatedStates;

  private Explorer(
      SettledCluster cluster,
      Scenario start,
      Limits limits,
      Deadline deadline,
      ProgressListener listener,
      Consumer<Trial> observer) {
    this.cluster = cluster;
    this.limits = limits;
    this.listener = listener;
    this.observer = observer;
    search = new SequenceSearch<>(limits, deadline);
    findings = new FindingCollector(cluster.createRunner(), start, cluster.invariants());
  }

  /**
   * Explores a cluster.
   *
   * @param planner must be thread-safe
   */
  public static Exploration explore(
      TransitionPlanner planner,
      StartingPoint startingPoint,
      Limits limits,
      ProgressListener listener) {
    return explore(planner, startingPoint, limits, listener, fault -> true);
  }

  /** Explores only the sequences whose first fault is selected. */
  public static Exploration explore(
      TransitionPlanner planner,
      StartingPoint startingPoint,
      Limits limits,
      ProgressListener listener,
      Predicate<Fault> isSelected) {
    return explore(planner, startingPoint, limits, listener, isSelected, trial -> {});
  }

  /** Also passes on the end of each sequence, in the order of the search. */
  static Exploration explore(
      TransitionPlanner planner,
      StartingPoint startingPoint,
      Limits limits,
      ProgressListener listener,
      Predicate<Fault> isSelected,
      Consumer<Trial> observer) {
    Deadline deadline = Deadline.after(limits.time());
    Scenario start = startingPoint.scenario();
    SettledCluster cluster;
    try {
      cluster = new SettledCluster(deadline.applyTo(planner), startingPoint);
    } catch (CancellationException timeIsUp) {
      FaultTable table = FaultTable.of(start.cluster().configuration(), List.of());
      return new Exploration(
          start.name(),
          table,
          List.of(),
          Exploration.Coverage.ofUnfinishedStart(limits.faults()),
          assumptions(startingPoint),
          List.of(),
          null);
    }
    Explorer explorer = new Explorer(cluster, start, limits, deadline, listener, observer);
    Exploration.Coverage coverage = explorer.search(isSelected);
    return new Exploration(
        start.name(),
        FaultTable.of(cluster.configuration(), explorer.entries).withExamples(explorer.examples),
        explorer.findings.findings(),
        coverage,
        assumptions(startingPoint),
        cluster.warnings(),
        null);
  }

  /** Returns what the simulation takes for granted, as sentences. */
  static List<String> assumptions(StartingPoint start) {
    List<String> assumptions = new ArrayList<>();
    assumptions.add(
        "An operation takes 1 s, or its timeout if it hangs. Fencing takes 2 s after its delay.");
    Configuration configuration = start.scenario().cluster().configuration();
    assumptions.addAll(SimulatedPostgresqlAgent.assumptions(configuration));
    String when = DetectionDelay.describe(configuration, start.scenario().startTime());
    assumptions.add("A lost node is noticed %s, and a fenced one stays off.".formatted(when));
    assumptions.add(describeVotes(configuration));
    if (CheckConfig.in(configuration).findAny().isPresent()) {
      assumptions.add("A check that fails or stalls does so for good, also after a restart.");
    }
    ChainSource.allOf(configuration).stream()
        .map(source -> DurationFormat.format(source.blockInterval()))
        .distinct()
        .forEach(interval ->
            assumptions.add("A chain makes a block every %s by default.".formatted(interval)));
    assumptions.addAll(start.assumptions());
    return List.copyOf(assumptions);
  }

  private static String describeVotes(Configuration configuration) {
    Optional<List<String>> witnesses = StatedWitnesses.of(configuration);
    if (witnesses.isEmpty() && configuration.memberNodes().size() == 2) {
      return "The witnesses are not stated, so a node that has lost the other one keeps quorum.";
    }
    return witnesses
        .filter(names -> !names.isEmpty())
        .map(names ->
            "Every node and witness (%s) has one vote.".formatted(String.join(", ", names)))
        .orElse("Every node has one vote, and there is no witness.");
  }

  private Exploration.Coverage search(Predicate<Fault> isSelected) {
    List<String> gaps = new ArrayList<>(cluster.gaps());
    findings.add(FaultSequence.EMPTY, cluster.violations());
    if (!cluster.isIdle()) {
      return new Exploration.Coverage(limits.faults(), 0, 0, 0, false, List.copyOf(gaps));
    }
    knownStates.add(cluster.fingerprint());
    cluster.firstFaults().stream()
        .filter(isSelected)
        .forEach(fault -> enqueue(FaultSequence.EMPTY.plus(fault)));
    Optional<Cutoff> cutoff = search.run(new Visitor());
    cutoff.map(this::describe).ifPresent(gaps::add);
    if (findings.hasOmitted()) {
      gaps.add(
          "Only the first %d violations are reported.".formatted(FindingCollector.MAX_FINDINGS));
    }
    return new Exploration.Coverage(
        limits.faults(),
        cutoff.map(end -> Math.min(end.round() - 1, limits.faults())).orElse(limits.faults()),
        search.tried(),
        repeatedStates,
        cutoff.isPresent(),
        List.copyOf(gaps));
  }

  private String describe(Cutoff cutoff) {
    return "The search reached its %s. It did not try %d of the %d sequences of %s%s."
        .formatted(
            cutoff.limit(),
            cutoff.untried(),
            cutoff.total(),
            describeLength(cutoff.round()),
            cutoff.round() < limits.faults() ? ", nor any longer one" : "");
  }

  private String describeLength(int length) {
    if (length > limits.faults()) {
      return "a fault and its trigger";
    }
    return length == 1 ? "1 fault" : length + " faults";
  }

  /** Each round has the sequences of one length. */
  private final class Visitor implements SequenceSearch.Visitor<FaultSequence, List<Trial>> {
    @Override
    public List<Trial> simulate(FaultSequence sequence) {
      return cluster.run(sequence, limits.faults(), SequenceRunner.Detail.TABLE);
    }

    @Override
    public void record(FaultSequence sequence, List<Trial> trials) {
      trials.forEach(Explorer.this::record);
    }

    @Override
    public void progressed(int length, int done, long total) {
      int found = findings.findings().size();
      if (limits.faults() == 1) {
        int tried = search.tried();
        listener.progressed(1, tried, tried + total - done + search.countQueued(), found);
      } else {
        listener.progressed(length, done, total, found);
      }
    }
  }

  private void record(Trial trial) {
    observer.accept(trial);
    findings.add(trial.sequence(), trial.violations());
    FaultTable.Entry entry = trial.entry();
    if (entry != null && FaultTable.shows(entry.faults(), cluster.catalogue())) {
      entries.add(entry);
    } else if (entry != null && exampleOutages.addAll(entry.outages())) {
      // Many longer sequences end in the same outage, so the first one stands for all.
      examples.add(entry);
    }
    trial.duringStep().forEach(fault -> enqueue(trial.sequence().plus(fault)));
    if (trial.fingerprint() != null && trial.sequence().count() < limits.faults()) {
      if (knownStates.add(trial.fingerprint())) {
        trial.whileIdle().forEach(fault -> enqueue(trial.sequence().plus(fault)));
      } else {
        repeatedStates++;
      }
    }
  }

  private void enqueue(FaultSequence sequence) {
    if (sequence.count() <= limits.faults() || FaultTable.shows(sequence, cluster.catalogue())) {
      search.enqueue(sequence.count(), sequence);
    }
  }
}
