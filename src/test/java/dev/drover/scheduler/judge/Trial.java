package dev.drover.scheduler.judge;

import dev.drover.scheduler.judge.Finding.Kind;
import dev.drover.scheduler.judge.SimulatedCluster.Result;
import dev.drover.scheduler.judge.Transcript.Entry;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.BiPredicate;
import java.util.function.Function;

/** Runs the scenario of one seed with a scheduler, and judges each settled state. */
final class Trial {
  /** The ways to run a scenario. The others are compared with the plain one. */
  enum Variant {
    PLAIN,
    SHUFFLED,
    INTERRUPTED
  }

  private static final int INTERRUPTIONS_PER_STEP = 2;

  private final long seed;
  private final Function<Cluster, SimulatedCluster> simulator;
  private final Cluster cluster;
  private final Dice interruptionDice;
  private final Transcript plain;

  Trial(long seed, Function<Cluster, SimulatedCluster> simulator) {
    this.seed = seed;
    this.simulator = simulator;
    Dice dice = new Dice(seed);
    cluster = ClusterGenerator.generate(dice.split());
    interruptionDice = dice.split();
    plain = runPlain(dice.split());
  }

  Transcript run(Variant variant) {
    return switch (variant) {
      case PLAIN -> plain;
      case SHUFFLED -> runShuffled();
      case INTERRUPTED -> runInterrupted();
    };
  }

  private Transcript runPlain(Dice dice) {
    SimulatedCluster simulated = simulator.apply(cluster);
    Situation situation = new Situation(cluster);
    EventGenerator events = new EventGenerator(dice, situation);
    List<Entry> entries = new ArrayList<>();
    Placement before = Placement.EMPTY;
    Step step = Step.START;
    while (true) {
      Result result = simulated.run(step);
      Optional<Finding> unrest = findUnrest(simulated, result);
      if (unrest.isPresent()) {
        entries.add(new Entry(step, result, List.of(unrest.get())));
        break;
      }
      Outcome outcome = Outcome.of(situation, before, result.placement());
      entries.add(new Entry(step, result, Judge.judge(outcome)));
      before = result.placement();
      Optional<Event> event = events.next(before);
      if (event.isEmpty()) {
        break;
      }
      event.get().applyTo(situation);
      step = new Step(event.get(), List.of());
    }
    return new Transcript(cluster, entries);
  }

  private static Optional<Finding> findUnrest(SimulatedCluster simulated, Result result) {
    if (!result.errors().isEmpty()) {
      return Optional.of(neverSettles(result));
    }
    List<String> actions = simulated.decideAgain();
    return actions.stream()
        .findFirst()
        .map(first -> new Finding(Kind.SECOND_DECISION_ACTS, "it begins with " + first));
  }

  private static Finding neverSettles(Result result) {
    return new Finding(Kind.NEVER_SETTLES, result.errors().get(0));
  }

  private Transcript runShuffled() {
    return repeat(
        cluster.shuffled(new Random(seed)), Entry::step, Judge::isTie, Kind.FILE_ORDER_MATTERS);
  }

  private Transcript runInterrupted() {
    return repeat(cluster, this::interrupt, (outcome, other) -> false, Kind.INTERRUPTION_MATTERS);
  }

  private Step interrupt(Entry entry) {
    List<String> actions = new ArrayList<>(entry.result().actions());
    while (actions.size() > INTERRUPTIONS_PER_STEP) {
      actions.remove(interruptionDice.oneOf(actions));
    }
    return new Step(entry.step().event(), actions.stream().distinct().toList());
  }

  /**
   * Repeats the plain run until a result differs. Later steps could not be compared.
   *
   * @param isHarmless whether a different placement is acceptable
   */
  private Transcript repeat(
      Cluster file,
      Function<Entry, Step> steps,
      BiPredicate<Outcome, Placement> isHarmless,
      Kind kind) {
    SimulatedCluster simulated = simulator.apply(file);
    Situation situation = new Situation(cluster);
    List<Entry> entries = new ArrayList<>();
    Placement before = Placement.EMPTY;
    for (Entry original : plain.entries()) {
      if (!original.result().errors().isEmpty()) {
        break;
      }
      Step step = steps.apply(original);
      if (step.event() != null) {
        step.event().applyTo(situation);
      }
      Result result = simulated.run(step);
      Placement expected = original.result().placement();
      boolean differs = !result.placement().equals(expected);
      List<Finding> findings = new ArrayList<>();
      if (!result.errors().isEmpty()) {
        findings.add(new Finding(kind, result.errors().get(0)));
      } else if (differs
          && !isHarmless.test(Outcome.of(situation, before, expected), result.placement())) {
        findings.add(new Finding(kind, "the plain run ends in " + expected));
      }
      entries.add(new Entry(step, result, findings));
      if (differs || !findings.isEmpty()) {
        break;
      }
      before = expected;
    }
    return new Transcript(file, entries);
  }
}
