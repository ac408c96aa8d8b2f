package dev.drover.simulator.exploration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.common.SchedulerLoader;
import dev.drover.controller.TransitionPlanner;
import dev.drover.format.InputException;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.format.yaml.ProblemCollector;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNodes;
import dev.drover.format.yaml.YamlTreeReader;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.config.Configuration;
import dev.drover.model.fact.Voters;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.status.ClusterState;
import dev.drover.scheduler.Scheduler;
import dev.drover.simulator.ScenarioSimulator;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.Violation;
import dev.drover.simulator.cluster.PerformedAction;
import dev.drover.simulator.cluster.SimulatedCheckRunner.ActiveCheck;
import dev.drover.simulator.exploration.FaultTable.Row;
import dev.drover.simulator.reader.ScenarioReader;
import dev.drover.simulator.scenario.Scenario;
import dev.drover.simulator.scenario.Scenario.Step;
import dev.drover.simulator.scenario.ScenarioEvent;
import dev.drover.simulator.scenario.ScenarioEvent.AgentEvent;
import dev.drover.simulator.scenario.ScenarioEvent.NodeEvent;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests the search, with clusters that are small enough to be explored in moments. */
class ExplorerTest {
  private static final Scheduler SCHEDULER = SchedulerLoader.create(Path.of("rules"));
  private static final TransitionPlanner PLANNER = SCHEDULER::decideWithAgentCalls;

  private static final String PAIR =
      """
      nodes: [a, b]
      resources:
        - {primitive: web, agent: "systemd:web", operations: {monitor: 10s}}
        - {primitive: power, agent: "stonith:fence_ipmilan", parameters: {pcmk_host_list: a b}}
      constraints:
        - {locate: web, on: a, score: 50}
      """;

  private static final String TRIO = PAIR.replace("[a, b]", "[a, b, c]").replace("a b", "a b c");

  private static Exploration explore(
      TransitionPlanner planner, String cluster, Explorer.Limits limits) throws InputException {
    StartingPoint start =
        StartingPoint.of(
            "test",
            ClusterFileReader.read(cluster, "test"),
            ScenarioReader.DEFAULT_START_TIME,
            planner);
    return Explorer.explore(planner, start, limits, (faults, done, total, findings) -> {});
  }

  private static Exploration explore(String cluster, int sequences) throws InputException {
    return explore(PLANNER, cluster, limits(1, sequences, 2));
  }

  private static Explorer.Limits limits(int faults, int sequences, int threads) {
    return new Explorer.Limits(faults, sequences, Duration.ofHours(1), threads);
  }

  private static Map<String, String> effects(Exploration exploration) {
    return exploration.table().rows().stream()
        .collect(Collectors.toMap(Row::title, row -> row.effects().get(0).description()));
  }

  @Test
  void tableShowsSingleFaultsAndThoseThatNeedATrigger() throws InputException {
    Exploration result = explore(PAIR, 1000);

    assertThat(result.table().services()).containsExactly("web");
    assertThat(effects(result))
        .containsEntry("a loses power", "moves to b, 3 s")
        .containsEntry("b loses power", "unaffected")
        .containsEntry("monitor of web fails on a", "restarts, 2 s")
        .containsEntry("web dies on a", "restarts, 12 s")
        .containsEntry("the network splits", "unaffected")
        .containsEntry("a loses power, fencing of a fails", "stays down")
        .containsEntry("a enters standby, start of web fails on b", "moves to b, 13 s");
    assertThat(result.result()).isEqualTo(Exploration.Result.PASSED);
    assertThat(effects(result))
        .containsEntry("a enters standby, stop of web fails on a", "moves to b, 4 s")
        .containsEntry("a enters standby, stop of web fails on a (hangs)", "moves to b, 103 s");
    assertThat(result.table().rows().stream().collect(Collectors.toMap(Row::title, Row::fenced)))
        .containsEntry("the network splits", List.of("b"))
        .containsEntry("a loses power, fencing of a fails", List.of());
  }

  @Test
  void checksOfANodeHaveNoProcessOrOperationThatFails() throws InputException {
    Exploration result = explore(PAIR + "checks: {disk: {command: check-disk}}", 1000);

    assertThat(result.table().rows().stream().flatMap(row -> row.faults().stream()))
        .filteredOn(fault -> fault.contains("node-check"))
        .containsExactlyInAnyOrder(
            "check disk of node-check fails on a",
            "check disk of node-check fails on b",
            "check disk of node-check fails everywhere");
  }

  @Test
  void remoteNodesGetFaults() throws InputException {
    String cluster =
        PAIR.replace("a b", "a b far")
            .replace("on: a", "on: far")
            .replace(
                "constraints:",
                "  - {primitive: far, agent: \"ocf:pacemaker:remote\"}\nconstraints:");
    Exploration result = explore(cluster, 12);
    assertThat(effects(result).get("far loses power")).startsWith("moves to");
    assertThat(effects(result))
        .containsEntry("a loses power", "unaffected")
        .containsKey("web dies on far");
    assertThat(result.findings()).isEmpty();
  }

  @Test
  void watchdogsResetAllMembersWithoutAMajority() throws InputException {
    String cluster =
        "options: {fencing-watchdog-timeout: -1}\n"
            + TRIO.replace(
                "[a, b, c]", "{a: {watchdog: 9s}, b: {watchdog: 9s}, c: {watchdog: 9s}}");
    assertThat(explore(cluster, 10).table().reasons()).contains("no node is left");
  }

  @Test
  void pairHasNoRaceWhateverItsDelays() throws InputException {
    for (String pair : List.of(PAIR, PAIR.replace("a b}", "a b, pcmk_delay_max: 30s}"))) {
      assertThat(effects(explore(pair, 5)).keySet())
          .filteredOn(title -> title.contains("network"))
          .containsExactly("the network splits");
    }
  }

  @Test
  void halvesThatIgnoreQuorumRaceAndARandomDelayLeavesOneOn() throws InputException {
    String halves =
        "options: {no-quorum-policy: ignore}\n"
            + PAIR.replace("[a, b]", "[a, b, c, d]").replace("a b}", "a b c d}");

    assertThat(effects(explore(halves, 40)).keySet())
        .anyMatch(title -> title.endsWith("is fenced first"))
        .anyMatch(title -> title.endsWith("the nodes fence each other"));
    assertThat(effects(explore(halves.replace("c d}", "c d, pcmk_delay_max: 5s}"), 40)).keySet())
        .anyMatch(title -> title.endsWith("is fenced first"))
        .noneMatch(title -> title.endsWith("the nodes fence each other"));
  }

  @Test
  void serviceWithoutMonitorStaysDown() throws InputException {
    assertThat(
            explore(PAIR.replace("{monitor: 10s}", "{monitor: {interval: 10s, enabled: false}}"), 6)
                .table()
                .reasons())
        .contains("no monitor notices that web has died");
  }

  @Test
  void unnoticedDeathImpairsOnlyDependents() throws InputException {
    String cluster =
        """
        options: {fencing-enabled: false}
        defaults: {operation: {enabled: false}}
        nodes: [a]
        resources:
          - {primitive: disk, agent: "systemd:disk"}
          - {primitive: mount, agent: "systemd:mount"}
          - {primitive: web, agent: "systemd:web"}
          - {primitive: mail, agent: "systemd:mail"}
        constraints:
          - {order: [disk, mount]}
          - {colocate: web, with: mount, score: INFINITY}
          - {order: [disk, mail], kind: Optional}
        """;
    List<Row> rows = explore(cluster, 7).table().rows();

    assertThat(rows)
        .filteredOn(row -> row.title().equals("disk dies on a"))
        .flatExtracting(Row::effects)
        .extracting(Effect::description)
        .containsExactly("stays down", "impaired", "impaired", "unaffected");
    assertThat(rows).extracting(Row::title).noneMatch(title -> title.startsWith("monitor"));
  }

  @Test
  void cloneThatStaysAvailableDoesNotMove() throws InputException {
    String cluster =
        """
        options: {fencing-enabled: false}
        nodes: [a, b, c]
        resources:
          - clone: proxies
            options: {clone-max: 2}
            of: {primitive: proxy, agent: "systemd:proxy", operations: {monitor: 10s}}
        """;

    assertThat(effects(explore(cluster, 13)))
        .containsEntry("a loses power", "moves an instance")
        .containsEntry("a stops answering", "gains an instance")
        .containsEntry("proxies dies on a", "restarts an instance");
  }

  @Test
  void otherVotesThanTheSimulatorsAreNotCovered() throws InputException {
    StartingPoint start =
        StartingPoint.of(
            "test",
            ClusterFileReader.read(PAIR, "test"),
            ScenarioReader.DEFAULT_START_TIME,
            PLANNER);
    Exploration result =
        Explorer.explore(
            PLANNER,
            start.withVoters(new Voters(List.of("a"), List.of("w"), false)),
            limits(1, 1, 1),
            (faults, done, total, findings) -> {});

    assertThat(result.coverage().gaps().get(0)).contains("worker nodes have a vote (b)");
    assertThat(result.assumptions()).contains("Every node and witness (w) has one vote.");
    assertThat(start.withVoters(new Voters(List.of("a", "b"), List.of("w"), false)).gaps())
        .isEmpty();
  }

  @Test
  void waitsForRulesThatDependOnTheTime() throws InputException {
    String cluster =
        PAIR.replace(
                "10s}}",
                "10s}, options: {migration-threshold: 1, failure-timeout: 5min, x-drover-retry-after: 0}}")
            + "  - {locate: web, on: b, score: -INFINITY}\n";

    assertThat(effects(explore(cluster, 7)).get("monitor of web fails on a"))
        .matches("restarts, 3\\d\\d s");
  }

  @Test
  void resultDoesNotDependOnTheNumberOfThreads() throws InputException {
    String unfenced = "options: {fencing-enabled: false}\n" + PAIR;
    Exploration alone = explore(PLANNER, unfenced, limits(2, 60, 1));

    assertThat(explore(PLANNER, unfenced, limits(2, 60, 3))).isEqualTo(alone);
    assertThat(alone.findings())
        .extracting(Finding::title)
        .containsExactly("a stops answering", "the network splits");
    assertThat(alone.coverage().completedFaults()).isEqualTo(1);
    assertThat(alone.coverage().gaps())
        .singleElement()
        .asString()
        .contains("limit of 60 sequences", "sequences of 2 faults");
  }

  @Test
  void stateIsExploredOnce() throws InputException {
    // A node that is fenced ends in the same state, however it was lost.
    assertThat(explore(PLANNER, PAIR, limits(2, 5, 2)).coverage().knownStates())
        .isGreaterThanOrEqualTo(2);
  }

  @Test
  void timeLimitEndsTheSearch() throws InputException {
    Exploration result = explore(PLANNER, PAIR, new Explorer.Limits(2, 1000, Duration.ZERO, 1));

    assertThat(result.summary()).startsWith("INCOMPLETE: no violation");
    assertThat(result.coverage().hasReachedLimit()).isTrue();
    assertThat(result.coverage().gaps())
        .singleElement()
        .asString()
        .contains("time limit before the cluster had settled");
  }

  @Test
  void partitionWithoutQuorumMustNotActUnlessThatIsConfigured() throws InputException {
    String ignoring = "options: {no-quorum-policy: ignore}\n" + TRIO;
    Configuration withoutQuorum = ClusterFileReader.read(ignoring, "test").configuration();
    TransitionPlanner careless =
        (state, now) -> PLANNER.plan(new ClusterState(withoutQuorum, state.status()), now);

    assertThat(explore(careless, TRIO, limits(1, 9, 2)).findings())
        .flatExtracting(Finding::violations)
        .extracting(Violation::kind)
        .containsOnly(Violation.Kind.ACTION_WITHOUT_QUORUM);
    assertThat(explore(ignoring, 9).findings()).isEmpty();
  }

  @Test
  void networkSplitsInEachDistinctWay() {
    assertThat(NetworkSplits.of(List.of("a"))).isEmpty();
    assertThat(NetworkSplits.of(List.of("a", "b", "c", "d"))).hasSize(8).doesNotHaveDuplicates();
    assertThat(NetworkSplits.of(List.of("a", "b", "c", "d", "e", "f"))).hasSize(8);
  }

  @Test
  void shrinkingRemovesFaultsThatAreNotNeeded() throws InputException {
    Scenario start =
        StartingPoint.of(
                "test",
                ClusterFileReader.read("options: {fencing-enabled: false}\n" + TRIO, "test"),
                ScenarioReader.DEFAULT_START_TIME,
                PLANNER)
            .scenario();
    SequenceRunner runner =
        new SequenceRunner(
            PLANNER,
            start,
            new FaultCatalogue(start.cluster().configuration(), Map.of()),
            List.of());
    FaultSequence sequence =
        FaultSequence.EMPTY
            .plus(
                Fault.of(
                    Fault.Kind.SERVICE_FAILURE,
                    new AgentEvent.OperationFails("web", "monitor", "a", 1, 1, "")))
            .plus(Fault.of(Fault.Kind.DAEMON_LOSS, new NodeEvent.DaemonFails("a")));
    FindingCollector collector = new FindingCollector(runner, start, List.of());

    collector.add(
        sequence, runner.run(sequence, false, SequenceRunner.Detail.TABLE).get(0).violations());

    assertThat(collector.findings())
        .extracting(Finding::title)
        .containsExactly("a stops answering");
  }

  @Test
  void everyEventOfASearchSurvivesItsScenarioFile() throws InputException {
    Scenario start =
        StartingPoint.of(
                "test",
                ClusterFileReader.read(PAIR, "test"),
                ScenarioReader.DEFAULT_START_TIME,
                PLANNER)
            .scenario();
    SequenceRunner runner =
        new SequenceRunner(
            PLANNER,
            start,
            new FaultCatalogue(start.cluster().configuration(), Map.of()),
            List.of());
    ScenarioWriter writer = ScenarioWriter.forCluster(start, true);
    YamlNode cluster = YamlTreeReader.parse(PAIR, new ProblemCollector("test"));
    writer =
        new ScenarioWriter(
            YamlNodes.with(writer.settings(), "cluster", cluster), List.of(), writer.setupSteps());
    List<Violation> violations =
        List.of(new Violation(Violation.Kind.NEVER_SETTLES, "", List.of(), "a: \"text\""));

    for (Fault first :
        List.of(
            Fault.of(Fault.Kind.DAEMON_LOSS, new NodeEvent.DaemonFails("a")),
            Fault.of(
                Fault.Kind.SPLIT,
                new ScenarioEvent.NetworkSplits(List.of(List.of("a"), List.of("b")))),
            Fault.of(Fault.Kind.SERVICE_FAILURE, new AgentEvent.ServiceDies("web", "a")))) {
      for (SequenceRunner.Trial trial :
          runner.run(FaultSequence.EMPTY.plus(first), true, SequenceRunner.Detail.TABLE)) {
        FaultSequence all =
            new FaultSequence(
                Stream.of(trial.sequence().faults(), trial.duringStep(), trial.whileIdle())
                    .flatMap(List::stream)
                    .toList());
        Scenario read =
            ScenarioReader.read(
                writer.write("test", new Finding(List.of(0), all, violations, null)),
                "test",
                Path.of(""));

        assertThat(read.steps().stream().skip(1).map(Step::events).toList())
            .isEqualTo(all.steps().stream().map(Step::events).toList());
      }
    }
  }

  @Test
  void stallKeepsTheLagOfOtherNodesAndSurvivesItsScenarioFile() throws InputException {
    CheckConfig check =
        new CheckConfig("up", Map.of("attribute", "height", "advances-within", "30s"));
    List<Fault> faults =
        CheckFaults.of(
            List.of(
                new ActiveCheck("web", "a", check, false, null, BigDecimal.valueOf(900), null),
                new ActiveCheck("web", "b", check, false, null, BigDecimal.valueOf(700), null)));
    assertThat(faults)
        .filteredOn(fault -> fault.name().equals("check up of web stalls on a"))
        .flatExtracting(Fault::events)
        .extracting(ScenarioEvent::description)
        .containsExactly(
            "check up of web returns 900 and rises",
            "check up of web returns 700 and rises on b",
            "check up of web returns 900 on a");

    String checked = PAIR.replace("operations: {monitor: 10s}", "checks: {up: {command: height}}");
    YamlNode cluster = YamlTreeReader.parse(checked, new ProblemCollector("test"));
    ScenarioWriter writer =
        new ScenarioWriter(
                YamlNodes.with(YamlNodes.map(), "cluster", cluster), List.of(), List.of())
            .withWitnesses(List.of());
    FaultSequence all = new FaultSequence(faults);
    Violation violation = new Violation(Violation.Kind.NEVER_SETTLES, "", List.of(), "text");
    Scenario read =
        ScenarioReader.read(
            writer.write("test", new Finding(List.of(), all, List.of(violation), null)),
            "test",
            Path.of(""));
    assertThat(read.quorumRule()).isEqualTo(Scenario.QuorumRule.PAIR);
    assertThat(read.steps().stream().map(Step::events).toList())
        .isEqualTo(all.steps().stream().map(Step::events).toList());
  }

  @Test
  void interruptionWaitsForItsOccurrence() throws InputException {
    String scenario =
        """
        scenario: test
        cluster: %s
        steps:
          - step: start
          - when:
              - fence-device-fails: power
              - during: {action: fence a, occurrence: 2, event: {fence-device-repaired: power}}
              - during: {action: fence b, optional: true, event: {loses-power: b}}
              - loses-power: a
        """
            .formatted(YamlNodes.toLine(YamlTreeReader.parse(PAIR, new ProblemCollector("test"))));

    StepReport step =
        ScenarioSimulator.run(PLANNER, ScenarioReader.read(scenario, "test", Path.of(""))).get(1);

    assertThat(step.errors()).isEmpty();
    assertThat(step.performedActions())
        .filteredOn(performed -> performed.executed().action().kind() == ExecutorKind.FENCE)
        .extracting(PerformedAction::succeeded)
        .containsExactly(false, false, true);
  }
}
