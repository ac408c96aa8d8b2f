package dev.drover.cli.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.starter.CommandResult;
import dev.drover.controller.TransitionPlanner;
import dev.drover.format.InputException;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.loading.DefaultScheduler;
import dev.drover.model.Role;
import dev.drover.model.status.ClusterState;
import dev.drover.simulator.ScenarioSimulator;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.exploration.Exploration;
import dev.drover.simulator.exploration.Explorer;
import dev.drover.simulator.exploration.StartingPoint;
import dev.drover.simulator.forecast.Forecaster;
import dev.drover.simulator.reader.ScenarioReader;
import dev.drover.simulator.scenario.ConfigurationChange.NodeAttributes;
import dev.drover.simulator.scenario.Scenario.Step;
import dev.drover.simulator.scenario.ScenarioEvent;
import dev.drover.simulator.scenario.ScenarioEvent.AgentEvent;
import dev.drover.simulator.scenario.ScenarioEvent.NodeEvent;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what simulations and forecasts know about the shipped PostgreSQL agent. */
class SimulatedPostgresqlTest {
  private static final TransitionPlanner PLANNER = DefaultScheduler.create()::decideWithAgentCalls;
  private static final String CONTINUES_ALONE = "replication: synchronous";
  private static final ScenarioEvent SWITCHOVER = new ScenarioEvent.Switchover("db", "b");
  private static final String PAIR =
      """
      nodes: [a, b]
      witnesses: []
      resources:
        - clone: db-clone
          options: {promotable: true}
          of:
            primitive: db
            agent: ocf:drover:pgsql-rejoin
            parameters: {%s}
            operations:
              - {operation: monitor, interval: 3s, role: Promoted}
              - {operation: monitor, interval: 4s, role: Unpromoted}
              - {operation: demote, timeout: 24h}
        - {primitive: power, agent: "stonith:fence_apc", parameters: {pcmk_host_list: a b}}
      """;

  @Test
  void simulateSaysThatThereIsOneCopy() {
    String scenario = "scenarios/postgresql-pair/postgresql-pair-continues-alone.yaml";

    assertThat(CommandResult.run("simulate " + scenario).expect(0))
        .containsSubsequence(
            "the standby is lost",
            "node2 is marked as not eligible for db",
            "db continues on node1 with one copy",
            "the primary returns",
            "node2 is eligible for db again");
  }

  @Test
  void whyNamesTheLastResortForANegativeScore() {
    String scenario = "scenarios/postgresql-pair/postgresql-pair-stalled-standby.yaml";

    assertThat(CommandResult.run("why db-clone --at 3 " + scenario).output())
        .contains("drover resource accept-data db node2");
  }

  @Test
  void asynchronousPrimaryMarksNoNode() throws InputException {
    StepReport step = after("replication: asynchronous", new NodeEvent.LosesPower("b"));

    assertThat(step.configuration().nodes().toString()).doesNotContain("ineligible");
  }

  @ParameterizedTest
  @CsvSource({
    "'', db continues on a with one copy",
    "'replication: strict', the commits of db on a wait for a standby"
  })
  void lostStandbyHasTheEffectOfTheMode(String parameters, String note) throws InputException {
    assertThat(after(parameters, new NodeEvent.LosesPower("b")).notes()).contains(note);
  }

  @Test
  void standbyOfAPrimaryInMaintenanceIsNotEligible() throws InputException {
    StepReport step = after("", new NodeAttributes("a", Map.of("maintenance", "true")));

    assertThat(step.notes()).contains("b is marked as not eligible for db");
  }

  @Test
  void standbyIsPromotedIfAMaintenanceEndsWithADemotion() throws InputException {
    ScenarioEvent begin = new NodeAttributes("a", Map.of("maintenance", "true"));
    StartingPoint start = start("");
    ScenarioSimulator simulator = new ScenarioSimulator(PLANNER, start.scenario());
    start.scenario().steps().forEach(simulator::runUnchecked);
    simulator.runUnchecked(new Step(null, List.of(begin), List.of()));

    ScenarioEvent end = new NodeAttributes("a", Map.of("maintenance", "false", "standby", "true"));
    StepReport step = simulator.runUnchecked(new Step(null, List.of(end), List.of()));

    assertThat(step.servicesAfter().get("b")).containsValue(Role.PROMOTED);
  }

  @Test
  void failedPromotionLeavesTheFormerPrimaryEligible() throws InputException {
    ScenarioEvent failure = new AgentEvent.OperationFails("db", "promote", "b", 1, 1, "");
    StepReport step =
        after(CONTINUES_ALONE, failure, new NodeAttributes("a", Map.of("standby", "true")));

    assertThat(step.notes())
        .containsSubsequence("a is marked as not eligible for db", "a is eligible for db again");
  }

  @Test
  void forecastsPromoteOnlyAnEligibleStandby() throws InputException {
    StepReport settled = after(CONTINUES_ALONE);
    ClusterState eligible = settled.views().get(0).state();
    ClusterState marked =
        new ClusterState(
            new NodeAttributes("b", Map.of("ineligible-db", "true"))
                .applyTo(eligible.configuration()),
            eligible.status());

    for (ScenarioEvent event : List.of(SWITCHOVER, new NodeEvent.LosesPower("a"))) {
      assertThat(forecast(eligible, settled, event)).containsEntry("b", Role.PROMOTED);
      assertThat(forecast(marked, settled, event)).containsEntry("b", Role.UNPROMOTED);
    }
  }

  @Test
  void twoFaultsShowThatAReturnedStandbyIsNotPromoted() throws InputException {
    Exploration exploration =
        Explorer.explore(
            PLANNER,
            start(CONTINUES_ALONE),
            new Explorer.Limits(2, 10_000, Duration.ofHours(1), 1),
            (faults, done, total, findings) -> {},
            fault -> fault.name().equals("monitor of db fails on b"));

    assertThat(exploration.withMaxDowntime(Duration.ofMinutes(10)).result())
        .isEqualTo(Exploration.Result.PASSED);
    assertThat(exploration.outages().lasting())
        .anySatisfy(group -> {
          assertThat(group.faults().get(0)).contains("a loses power during");
          assertThat(group.outage().cause())
              .isEqualTo(
                  "b is marked as not eligible, because it may lack data of a, so db is not promoted there, although it runs");
          assertThat(group.outage().remedy())
              .contains("bring a back", "`drover resource accept-data db b`");
        });
  }

  @ParameterizedTest
  @CsvSource({"'', 150", "'rejoin_stall_timeout: 20', 50", "'rejoin_stall_timeout: 90000', 86400"})
  void demotionHangsUntilTheAgentOrItsTimeoutEndsIt(String parameters, long seconds)
      throws InputException {
    StepReport step =
        after(parameters, new AgentEvent.OperationHangs("db", "demote", "a", 1), SWITCHOVER);

    assertThat(step.performedActions())
        .filteredOn(performed -> !performed.succeeded())
        .map(performed -> Duration.between(performed.startTime(), performed.endTime()))
        .containsExactly(Duration.ofSeconds(seconds));
  }

  private static Map<String, Role> forecast(
      ClusterState state, StepReport settled, ScenarioEvent event) {
    Forecaster forecaster = new Forecaster(PLANNER, state, settled.endTime(), 2);
    return forecaster.run(List.of(event), List.of()).roles().getOrDefault("db", Map.of());
  }

  private static StartingPoint start(String parameters) throws InputException {
    ClusterState state = ClusterFileReader.read(PAIR.formatted(parameters), "cluster.yaml");
    return StartingPoint.of("pair", state, ScenarioReader.DEFAULT_START_TIME, PLANNER);
  }

  /** Returns a step with these events, in a cluster whose primary is on {@code a}. */
  private static StepReport after(String parameters, ScenarioEvent... events)
      throws InputException {
    StartingPoint start = start(parameters);
    ScenarioSimulator simulator = new ScenarioSimulator(PLANNER, start.scenario());
    start.scenario().steps().forEach(simulator::runUnchecked);
    return simulator.runUnchecked(new Step(null, List.of(events), List.of()));
  }
}
