package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.idle.Heap;
import dev.drover.daemon.rules.PlannerLoader.RuleLoader;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.levels.TestLevel;
import dev.drover.model.status.ClusterState;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what daemons do while the cluster is quiet: they warm up, and return memory. */
@Tag(TestLevel.SWEEPS)
class IdleTimeTest {

  private static final String OWN_FILE = "3-score/own.drl";
  private static final Duration SERIES_TIME = Duration.ofSeconds(20);

  /** The states with a lost member about which the built-in and the own rules have decided. */
  private final List<ClusterState> losses = new ArrayList<>();

  private final List<ClusterState> lossesForOwnRules = new ArrayList<>();

  private boolean failsAfterLoss;

  private ScriptedCluster create(int members) {
    ScriptedCluster cluster = new ScriptedCluster(Setup.of(members, 0, Setup.Feature.WARM_UP));
    RuleLoader ownAndBuiltIn =
        folder -> {
          List<ClusterState> seen =
              Files.exists(folder.resolve(OWN_FILE)) ? lossesForOwnRules : losses;
          return (state, now) -> {
            if (state.status().nodes().stream().anyMatch(node -> !node.belongsToCluster())) {
              seen.add(state);
              if (failsAfterLoss) {
                throw new IllegalStateException("no answer to a loss");
              }
            }
            return cluster.simulation.scheduler.decideWithAgentCalls(state, now);
          };
        };
    cluster.simulation.ruleLoader = ownAndBuiltIn;
    return cluster;
  }

  private ScriptedCluster start(int members) {
    ScriptedCluster cluster = create(members);
    cluster.start(cluster.configuration());
    losses.clear();
    return cluster;
  }

  private static boolean hasFailure(ClusterState state) {
    return state.status().nodes().stream()
        .flatMap(node -> node.history().stream())
        .flatMap(history -> history.operations().stream())
        .anyMatch(operation -> operation.hasFailed() && operation.intervalMs() > 0);
  }

  private static long lastIndex(ScriptedCluster cluster) {
    return cluster.machine("n1").member().orElseThrow().replicatedState().applied().index();
  }

  private static ClusterState stateOf(ScriptedCluster cluster) {
    return cluster.machine("n1").member().orElseThrow().replicatedState().current().state();
  }

  /** Lets time pass in a settled cluster, and returns the number of new entries in the log. */
  private static long countEntriesDuring(ScriptedCluster cluster, Duration time) {
    cluster.runFor(Duration.ofSeconds(1)); // until all members have the last entry
    long index = lastIndex(cluster);
    cluster.runFor(time);
    return lastIndex(cluster) - index;
  }

  @Test
  void emptyEntriesAreLimitedToOneSeriesAnHour() {
    try (ScriptedCluster cluster = start(3)) {
      assertThat(countEntriesDuring(cluster, Duration.ofMinutes(3))).isEqualTo(300);

      cluster.restart(cluster.awaitFollower());
      cluster.awaitAllOnline();
      cluster.runFor(Duration.ofSeconds(4));
      assertThat(countEntriesDuring(cluster, Duration.ofMinutes(50))).isLessThan(10);
      assertThat(countEntriesDuring(cluster, Duration.ofMinutes(15))).isBetween(300L, 310L);
    }
  }

  @Test
  void emptyEntriesEndEarlyOnSlowDisks() {
    try (ScriptedCluster cluster =
        ScriptedCluster.started(2, Setup.Feature.WARM_UP, Setup.Feature.SLOW_DISKS)) {
      assertThat(countEntriesDuring(cluster, Duration.ofMinutes(3))).isBetween(5L, 30L);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void serviceFailsOverDuringTheEmptyEntries(int members) {
    try (ScriptedCluster cluster = start(members)) {
      long index = lastIndex(cluster);
      cluster.await("the series has begun", () -> lastIndex(cluster) > index + 20);

      cluster.cutPower("n1");

      cluster.awaitRunningElsewhere("web", "n1");
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void rehearsalsLeaveNoTraceAndARealFailoverFollows(int members) {
    try (ScriptedCluster cluster = start(members)) {
      cluster.runFor(Duration.ofSeconds(1)); // until all members have the last entry
      ClusterState state = stateOf(cluster);
      String events = cluster.events();
      List<String> calls = List.copyOf(cluster.simulation.agentCalls);

      cluster.runFor(SERIES_TIME);

      assertThat(losses).hasSizeGreaterThan(20 * members).anyMatch(IdleTimeTest::hasFailure);
      assertThat(stateOf(cluster)).isEqualTo(state);
      assertThat(cluster.events()).isEqualTo(events);
      assertThat(cluster.simulation.agentCalls).isEqualTo(calls);
      assertThat(cluster.log()).doesNotContain("warm-up");

      losses.clear();
      cluster.runFor(Duration.ofMinutes(2));
      assertThat(losses).isEmpty();

      cluster.cutPower("n1");
      cluster.awaitRunningElsewhere("web", "n1");
    }
  }

  @Test
  void rehearsalsWaitUntilTheFirstSecondsAfterAStartHavePassed() {
    try (ScriptedCluster cluster = start(3)) {
      cluster.runFor(Duration.ofSeconds(3));
      assertThat(losses).isEmpty();

      cluster.runFor(SERIES_TIME);
      assertThat(losses).isNotEmpty();
    }
  }

  @Test
  void fencingNeedNotAskItsAgentForMetadataOnAnyMember() {
    try (ScriptedCluster cluster = start(3)) {
      cluster.runFor(SERIES_TIME);
      List<String> readers = cluster.fenceMetadataReaders();
      assertThat(readers).contains("n1", "n2", "n3");

      cluster.cutPower("n1");
      cluster.awaitRunningElsewhere("web", "n1");

      assertThat(cluster.fenceMetadataReaders())
          .filteredOn(node -> !node.equals("n1"))
          .isEqualTo(readers.stream().filter(node -> !node.equals("n1")).toList());
    }
  }

  @Test
  void nothingIsRehearsedWithoutResources() {
    try (ScriptedCluster cluster = create(2)) {
      cluster.boot("n1", "n2");
      cluster.awaitLeader();

      assertThat(countEntriesDuring(cluster, SERIES_TIME)).isLessThan(5);
      assertThat(losses).isEmpty();
    }
  }

  @Test
  void rehearsalsWaitUntilTheClusterIsQuiet() {
    try (ScriptedCluster cluster = start(2)) {
      for (int i = 0; i < 10; i++) {
        cluster.apply(cluster.configuration() + "\n# version " + i + "\n");
        cluster.runFor(Duration.ofSeconds(1));
      }
      assertThat(losses).isEmpty();

      cluster.await("a loss is rehearsed", () -> !losses.isEmpty());
    }
  }

  @Test
  void ownRulesSeeNoOtherStateThanTheLossOfAMember() {
    try (ScriptedCluster cluster = start(2)) {
      cluster.succeed("policy-apply", Map.of(OWN_FILE, "// never compiled"));
      lossesForOwnRules.clear();

      cluster.runFor(SERIES_TIME);

      assertThat(lossesForOwnRules).hasSizeGreaterThan(15).noneMatch(IdleTimeTest::hasFailure);
    }
  }

  @Test
  void newRulesDecideOnEachMemberButCauseNoRehearsal() {
    try (ScriptedCluster cluster = start(3)) {
      cluster.runFor(SERIES_TIME);
      cluster.succeed("policy-apply", Map.of(OWN_FILE, "// never compiled"));
      losses.clear();
      lossesForOwnRules.clear();

      cluster.runFor(SERIES_TIME);

      assertThat(lossesForOwnRules).hasSizeGreaterThanOrEqualTo(2);
      assertThat(losses).isEmpty();
    }
  }

  @Test
  void witnessLoadsRulesOnlyForItsMetrics() {
    try (ScriptedCluster cluster = new ScriptedCluster(Setup.of(2, 0, Setup.Feature.WITNESS))) {
      List<Path> witnessLoads = new ArrayList<>();
      RuleLoader builtIn = folder -> cluster.simulation.scheduler::decideWithAgentCalls;
      cluster.simulation.ruleLoader =
          folder -> {
            witnessLoads.add(folder);
            return builtIn.load(folder);
          };
      cluster.boot(Setup.WITNESS);
      cluster.runFor(Duration.ofSeconds(10));
      cluster.simulation.ruleLoader = builtIn;
      cluster.boot("n1", "n2");
      cluster.apply(cluster.configuration());
      cluster.succeed("policy-apply", Map.of(OWN_FILE, "// never compiled"));
      cluster.runFor(SERIES_TIME);
      assertThat(witnessLoads).isEmpty();

      var observation = cluster.machine(Setup.WITNESS).member().orElseThrow().observe();
      observation.planner().plan(observation.state(), Instant.EPOCH);
      observation.planner().plan(observation.state(), Instant.EPOCH);

      assertThat(witnessLoads).hasSize(1);
    }
  }

  @Test
  void failedRehearsalIsLoggedAndNotRepeated() {
    try (ScriptedCluster cluster = start(2)) {
      failsAfterLoss = true;

      cluster.runFor(Duration.ofMinutes(11));

      assertThat(cluster.countLogLines("warm-up: ")).isEqualTo(2);
      assertThat(losses).hasSize(2);
    }
  }

  @Test
  void heapShrinksOnlyWhileTheClusterIsQuietAndIsThenLeftAlone() {
    FakeHeap heap = new FakeHeap();
    try (ScriptedCluster cluster = new ScriptedCluster(Setup.of(2, 0))) {
      cluster.simulation.heaps.put("n2", heap);
      cluster.start(cluster.configuration());
      assertThat(heap.collections).isZero();

      cluster.runFor(Duration.ofMinutes(10));
      assertThat(heap.size).isEqualTo(FakeHeap.SMALL);
      assertThat(heap.collections).as("two that shrink it, and one that does not").isEqualTo(3);

      cluster.apply(cluster.configuration() + "\n# changed\n");
      cluster.runFor(Duration.ofSeconds(2));
      heap.size = FakeHeap.LARGE;
      cluster.runFor(Duration.ofSeconds(20));
      assertThat(heap.size).isEqualTo(FakeHeap.LARGE);

      cluster.runFor(Duration.ofMinutes(2));
      assertThat(heap.size).isEqualTo(FakeHeap.SMALL);
    }
  }

  private static final class FakeHeap implements Heap {
    private static final long SMALL = 50 << 20;
    private static final long LARGE = 4 * SMALL;

    private long size = LARGE;
    private int collections;

    @Override
    public long size() {
      return size;
    }

    @Override
    public void beginCollection() {
      collections++;
      size = Math.max(SMALL, size / 2);
    }
  }
}
