package dev.drover.daemon.simulation.days;

import dev.drover.daemon.simulation.days.ReadinessTrial.Result;
import dev.drover.daemon.simulation.days.ReadinessTrial.Verdict;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Runs trials of the readiness. The arguments are the first seed and the number of trials. A single
 * trial prints its log.
 */
public final class ReadinessSearch {
  /** The seed selects one of these. */
  private static final List<ShippedCluster> CLUSTERS =
      List.of(
          ShippedCluster.VALIDATOR_PAIR,
          ShippedCluster.WITNESSED_PAIR,
          ShippedCluster.NO_LAGGING_BACKUP,
          ShippedCluster.ROLE_COMMANDS,
          ShippedCluster.QUICK_START,
          ShippedCluster.FAILOVER_RESERVE);

  private static final double MAX_SHARE_OF_FALSE_ALARMS = 0.02;

  private static final int TRIALS_PER_REPORT = 100;

  private ReadinessSearch() {}

  static Result runTrial(long seed, Consumer<String> trace) {
    return ReadinessTrial.run(CLUSTERS.get(Math.floorMod(seed, CLUSTERS.size())), seed, trace);
  }

  public static void main(String[] arguments) {
    long first = arguments.length > 0 ? Long.parseLong(arguments[0]) : 0;
    int count = arguments.length > 1 ? Integer.parseInt(arguments[1]) : 2000;
    Map<Verdict, Integer> counts = new EnumMap<>(Verdict.class);
    for (long seed = first; seed < first + count; seed++) {
      Result result = runTrial(seed, count == 1 ? System.out::println : line -> {});
      counts.merge(result.verdict(), 1, Integer::sum);
      if (count == 1
          || result.verdict() == Verdict.WRONGLY_CAN
          || result.verdict() == Verdict.WRONGLY_CANNOT) {
        System.out.printf("seed %d: %s: %s%n", seed, result.verdict(), result.description());
      }
      long done = seed - first + 1;
      if (done % TRIALS_PER_REPORT == 0 && done < count) {
        System.out.printf("after %d trials: %s%n", done, counts);
      }
    }
    System.out.println(counts);
    boolean passes =
        !counts.containsKey(Verdict.WRONGLY_CAN)
            && counts.getOrDefault(Verdict.WRONGLY_CANNOT, 0) < MAX_SHARE_OF_FALSE_ALARMS * count;
    System.exit(passes ? 0 : 1);
  }
}
