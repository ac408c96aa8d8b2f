package dev.drover.simulator.exploration;

import dev.drover.controller.TransitionPlanner;
import dev.drover.format.Await;
import dev.drover.format.DaemonThreads;
import dev.drover.model.DurationFormat;
import dev.drover.model.NodeKind;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.StatedWitnesses;
import dev.drover.model.fact.FindingText;
import dev.drover.model.plan.StoppedResource;
import dev.drover.rules.source.InvalidRulesException;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import dev.drover.simulator.ScenarioSimulator;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.Violation;
import dev.drover.simulator.cluster.DetectionDelay;
import dev.drover.simulator.cluster.MachineSnapshot;
import dev.drover.simulator.cluster.SimulatedPostgresqlAgent;
import dev.drover.simulator.exploration.SequenceRunner.Trial;
import dev.drover.simulator.scenario.Expectation;
import dev.drover.simulator.scenario.Scenario;
import dev.drover.simulator.signer.chain.ChainSource;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Tries every sequence of faults up to a length, the shorter ones first. Threads simulate the
 * sequences, but their results are used in a fixed order. So only the time limit can change the
 * result.
 */
public final class Explorer {
  /** How many sequences each thread may be ahead of the result that is used next. */
  private static final int QUEUED_FOR_EACH_THREAD = 16;

  /** The limits of a search. */
  public record Limits(int faults, int sequences, Duration time, int threads) {
    boolean isTimeUp(long startNanos) {
      return Duration.ofNanos(System.nanoTime() - startNanos).compareTo(time) >= 0;
    }
  }

  /** Learns how far a search is. It is called by the thread that searches. */
  @FunctionalInterface
  public interface ProgressListener {
    /**
     * Reports that {@code done} of the {@code total} sequences of some number of faults have been
     * tried. A fault and its trigger count as one if only single faults are searched.
     */
    void progressed(int faults, int done, long total, int findings);
  }

  private final Limits limits;
  private final ProgressListener listener;
  private final Consumer<Trial> observer;
  private final FaultCatalogue catalogue;

  @SuppressWarnings("ThreadLocalUsage") // only the threads of this search use it
  private final ThreadLocal<SequenceRunner> runners;

  private final FindingCollector findings;
  private final long startNanos;
  private final Set<String> knownStates = new HashSet<>();
  private final List<FaultTable.Entry> entries = new ArrayList<>();
  private final List<FaultTable.Entry> examples = new ArrayList<>();
  private final Set<Outage> exampleOutages = new HashSet<>();
  private final List<String> gaps = new ArrayList<>();

  /** The sequences of the next length, as far as the limit lets them be tried. */
  private List<FaultSequence> queued = new ArrayList<>();

  private long queuedTotal;
  private int tried;
  private int repeatedStates;
  private boolean hasReachedLimit;

  private Explorer(
      Scenario start,
      Limits limits,
      ProgressListener listener,
      Consumer<Trial> observer,
      FaultCatalogue catalogue,
      TransitionPlanner planner,
      List<Expectation> invariants,
      long startNanos) {
    this.limits = limits;
    this.listener = listener;
    this.observer = observer;
    this.catalogue = catalogue;
    this.startNanos = startNanos;
    Supplier<SequenceRunner> runner =
        () -> new SequenceRunner(planner, start, catalogue, invariants);
    runners = ThreadLocal.withInitial(runner);
    findings = new FindingCollector(runner.get(), start, invariants);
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
    long startNanos = System.nanoTime();
    Scenario start = startingPoint.scenario();
    // In a large cluster, one sequence can take minutes.
    TransitionPlanner limited =
        (state, now) -> {
          if (limits.isTimeUp(startNanos)) {
            throw new CancellationException();
          }
          return planner.plan(state, now);
        };

    ScenarioSimulator simulator;
    List<StepReport> setup;
    try {
      simulator = new ScenarioSimulator(limited, start);
      setup = start.steps().stream().map(simulator::runUnchecked).toList();
    } catch (CancellationException timeIsUp) {
      String gap = "The search reached its time limit before the cluster had settled.";
      var coverage = new Exploration.Coverage(limits.faults(), 0, 0, 0, true, List.of(gap));
      FaultTable table = FaultTable.of(start.cluster().configuration(), List.of());
      return new Exploration(
          start.name(), table, List.of(), coverage, assumptions(startingPoint), List.of(), null);
    }
    List<Violation> violations =
        setup.stream()
            .flatMap(step -> Violation.findAll(step, start.permanentExpectations()).stream())
            .toList();
    // An invariant that fails without any fault would hide what the faults do.
    List<Violation.Key> broken = violations.stream().map(Violation::key).toList();
    List<Expectation> invariants = new ArrayList<>(start.permanentExpectations());
    invariants.removeIf(
        each -> broken.contains(new Violation.Key(Violation.Kind.INVARIANT, each.description())));
    StepReport settled = setup.get(setup.size() - 1);
    FaultCatalogue catalogue =
        new FaultCatalogue(settled.configuration(), startingPoint.attributes());
    Explorer explorer =
        new Explorer(start, limits, listener, observer, catalogue, limited, invariants, startNanos);
    List<StoppedResource> stopped = StartWarnings.findStopped(settled);
    if (!stopped.isEmpty()) {
      List<String> names = stopped.stream().map(StoppedResource::name).distinct().toList();
      explorer.gaps.add(
          "The faults of %s, which did not serve before the first fault."
              .formatted(FindingText.names(names)));
    } else if (settled.views().isEmpty()) {
      explorer.gaps.add("The faults of all services, because no node ran before the first fault.");
    }
    explorer.gaps.addAll(startingPoint.gaps());
    explorer.findings.add(FaultSequence.EMPTY, violations);
    int completed = explorer.searchFrom(simulator, settled, isSelected);
    return new Exploration(
        start.name(),
        FaultTable.of(settled.configuration(), explorer.entries).withExamples(explorer.examples),
        explorer.findings.findings(),
        new Exploration.Coverage(
            limits.faults(),
            completed,
            explorer.tried,
            explorer.repeatedStates,
            explorer.hasReachedLimit,
            List.copyOf(explorer.gaps)),
        assumptions(startingPoint),
        StartWarnings.of(stopped, settled.configuration()),
        null);
  }

  private static List<String> assumptions(StartingPoint start) {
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

  /** Returns the length up to which all sequences were tried. */
  private int searchFrom(
      ScenarioSimulator simulator, StepReport settled, Predicate<Fault> isSelected) {
    MachineSnapshot machines = simulator.machines();
    if (!settled.errors().isEmpty()) {
      gaps.add("No fault was tried, because the cluster does not settle without one.");
      return 0;
    }
    if (catalogue.members(machines).size() > NetworkSplits.MAX_MEMBERS_FOR_ALL) {
      gaps.add("The network was split only into halves, around each node, and between all nodes.");
    }
    if (settled.views().stream()
        .flatMap(view -> view.assessment().nodes().stream())
        .anyMatch(node ->
            node.kind() != NodeKind.MEMBER && !machines.answering().contains(node.name()))) {
      gaps.add(
          "No fault was tried on remote nodes, guest nodes and containers that run no daemon.");
    }
    knownStates.add(StateFingerprint.of(settled, machines, simulator.activeFaults()));
    catalogue.whileIdle(simulator, FaultSequence.EMPTY).stream()
        .filter(isSelected)
        .forEach(fault -> enqueue(FaultSequence.EMPTY.plus(fault)));
    ExecutorService threads =
        Executors.newFixedThreadPool(limits.threads(), DaemonThreads.named("explore"));
    try {
      for (int length = 1; queuedTotal > 0; length++) {
        if (!tryQueued(length, threads)) {
          return Math.min(length - 1, limits.faults());
        }
      }
      return limits.faults();
    } finally {
      threads.shutdownNow();
      if (findings.hasOmitted()) {
        gaps.add(
            "Only the first %d violations are reported.".formatted(FindingCollector.MAX_FINDINGS));
      }
    }
  }

  /** Tries the queued sequences, and queues the longer ones. Returns false if a limit ends that. */
  private boolean tryQueued(int length, ExecutorService threads) {
    Iterator<FaultSequence> sequences =
        queued.subList(0, Math.min(queued.size(), limits.sequences() - tried)).iterator();
    long total = queuedTotal;
    queued = new ArrayList<>();
    queuedTotal = 0;
    // The table needs the faults that only a first one reveals.
    boolean continues = length < limits.faults() || length == 1;
    Deque<Future<List<Trial>>> running = new ArrayDeque<>();
    int done = 0;
    while ((sequences.hasNext() || !running.isEmpty()) && !limits.isTimeUp(startNanos)) {
      while (sequences.hasNext() && running.size() < QUEUED_FOR_EACH_THREAD * limits.threads()) {
        FaultSequence sequence = sequences.next();
        running.add(threads.submit(() -> run(sequence, continues)));
      }
      try {
        await(running.remove()).forEach(this::record);
      } catch (CancellationException timeIsUp) {
        break;
      }
      tried++;
      done++;
      reportProgress(length, done, total);
    }
    if (done < total) {
      hasReachedLimit = true;
      gaps.add(
          "The search reached its %s. It did not try %d of the %d sequences of %s%s."
              .formatted(
                  tried == limits.sequences()
                      ? "limit of " + tried + " sequences"
                      : "time limit of " + DurationFormat.format(limits.time()),
                  total - done,
                  total,
                  describeLength(length),
                  length < limits.faults() ? ", nor any longer one" : ""));
    }
    return done == total;
  }

  private void reportProgress(int length, int done, long total) {
    int found = findings.findings().size();
    if (limits.faults() == 1) {
      listener.progressed(1, tried, tried + total - done + queuedTotal, found);
    } else {
      listener.progressed(length, done, total, found);
    }
  }

  private String describeLength(int length) {
    if (length > limits.faults()) {
      return "a fault and its trigger";
    }
    return length == 1 ? "1 fault" : length + " faults";
  }

  /** Runs a sequence. If rules fail, the error names the sequence. */
  private List<Trial> run(FaultSequence sequence, boolean continues) {
    try {
      return runners
          .get()
          .run(sequence, continues && !sequence.faults().get(0).kind().isTriedAlone());
    } catch (InvalidRulesException failed) {
      String faults =
          String.join("; then ", sequence.faults().stream().map(Fault::description).toList());
      List<RuleProblem> problems = new ArrayList<>(failed.problems());
      problems.add(RuleProblem.of("explore", faults, "the rules to decide after this", null));
      throw new InvalidRulesException(problems);
    }
  }

  private void record(Trial trial) {
    observer.accept(trial);
    findings.add(trial.sequence(), trial.violations());
    FaultTable.Entry entry = trial.entry();
    if (entry != null && FaultTable.shows(entry.faults(), catalogue)) {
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
    if (sequence.count() <= limits.faults() || FaultTable.shows(sequence, catalogue)) {
      queuedTotal++;
      if (queued.size() < limits.sequences()) {
        queued.add(sequence);
      }
    }
  }

  private List<Trial> await(Future<List<Trial>> trials) {
    try {
      Duration left = limits.time().minusNanos(System.nanoTime() - startNanos);
      return Await.result(trials, left);
    } catch (TimeoutException timeIsUp) {
      throw new CancellationException();
    }
  }
}
