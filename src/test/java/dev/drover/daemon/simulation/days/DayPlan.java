package dev.drover.daemon.simulation.days;

import dev.drover.daemon.simulation.Step;
import dev.drover.daemon.simulation.Story;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/**
 * One event or two in a shipped cluster.
 *
 * @param gapSeconds the time from the beginning of the first event to that of the second one
 * @param second null for a single event
 */
record DayPlan(
    ShippedCluster cluster, OrdinaryEvent first, int gapSeconds, @Nullable OrdinaryEvent second) {
  /**
   * Each pair runs with one gap of each list, in seconds. The second event then hits the first
   * reaction, and the failover or the return to normal.
   */
  private static final List<List<Integer>> GAPS = List.of(List.of(1, 3, 6), List.of(14, 24, 48));

  /** The number of seeds in a round. With few, many days have the same first decisions. */
  private static final int SEED_COUNT = 4;

  /** By this time, the service runs, and its checks have passed. */
  private static final long FIRST_EVENT_MILLIS = 25_000;

  static List<DayPlan> singles(ShippedCluster cluster) {
    return OrdinaryEvent.of(cluster).stream()
        .map(event -> new DayPlan(cluster, event, 0, null))
        .toList();
  }

  /** Returns all ordered pairs. Three rounds in a row have each pair with each gap. */
  static List<DayPlan> pairs(ShippedCluster cluster, int round) {
    List<OrdinaryEvent> events = OrdinaryEvent.inPairsOf(cluster);
    List<DayPlan> plans = new ArrayList<>();
    for (OrdinaryEvent first : events) {
      for (List<Integer> gaps : GAPS) {
        for (OrdinaryEvent second : events) {
          int choice = (cluster.name() + first + second).hashCode() + round;
          int gap = gaps.get(Math.floorMod(choice, gaps.size()));
          plans.add(new DayPlan(cluster, first, gap, second));
        }
      }
    }
    return plans;
  }

  /** Reads the result of {@link #toString}. */
  static DayPlan parse(String name) {
    String[] words = name.split("[:+]", -1);
    if (words.length != 2 && words.length != 4) {
      throw new IllegalArgumentException(
          "found `" + name + "`, expected `CLUSTER:EVENT` or `CLUSTER:EVENT+SECONDS+EVENT`");
    }
    ShippedCluster cluster = Step.constant(ShippedCluster.class, words[0]);
    OrdinaryEvent first = Step.constant(OrdinaryEvent.class, words[1]);
    return words.length == 2
        ? new DayPlan(cluster, first, 0, null)
        : new DayPlan(
            cluster,
            first,
            Integer.parseInt(words[2]),
            Step.constant(OrdinaryEvent.class, words[3]));
  }

  /** Whether this day is in one of some parts. That depends only on its name. */
  boolean isInPart(int index, int count) {
    return Math.floorMod(new SplittableRandom(toString().hashCode()).nextInt(), count) == index;
  }

  /**
   * Returns the story of this day. Days with the same first event have the same delays until their
   * second one.
   *
   * @param round selects other delays
   */
  Story story(int round) {
    long start = FIRST_EVENT_MILLIS + cluster.file().handoverTime().toMillis();
    List<Step> steps = new ArrayList<>(first.steps(cluster, start));
    if (second != null) {
      steps.addAll(second.steps(cluster, start + gapSeconds * 1000L));
    }
    steps.sort(Comparator.comparingLong(Step::atMillis));
    long seed = 1L + round * SEED_COUNT + Math.floorMod(first.name().hashCode(), SEED_COUNT);
    return new Story(cluster.setup(seed), steps);
  }

  @Override
  public String toString() {
    String single = Step.word(cluster) + ":" + Step.word(first);
    return second == null ? single : single + "+" + gapSeconds + "+" + Step.word(second);
  }
}
