package dev.drover.change;

import static dev.drover.simulator.TestValidators.SCHEDULER;
import static dev.drover.simulator.TestValidators.run;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.controller.TransitionPlanner;
import dev.drover.daemon.core.LostNodeMarker;
import dev.drover.format.InputException;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.status.ClusterState;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.ResponseData.ChangePreview;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.TestValidators.Form;
import dev.drover.simulator.forecast.Forecaster;
import dev.drover.simulator.scenario.InitialStatus;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests that previews of changes look past a handover. */
class ChangeEffectTest {

  private static final String PAIR = Form.CITIZEN.file(5, 2);
  private static final String MOVED = PAIR + "  - {locate: Peer, on: b, score: INFINITY}\n";

  private static ClusterState read(String file) throws InputException {
    return ClusterFileReader.read(file, "cluster.yaml");
  }

  private static ChangePreview preview(String file, String events) throws InputException {
    StepReport step = run(PAIR, events);
    Forecaster forecaster =
        new Forecaster(
            SCHEDULER::decideWithAgentCalls, step.views().get(0).state(), step.endTime(), 2);
    return ChangeEffect.of(forecaster.afterChange(read(file).configuration())).toPreview(List.of());
  }

  private static ChangePreview pending(String events) throws InputException {
    StepReport step = run(PAIR, events);
    return ChangeEffect.ofPendingActions(
            SCHEDULER::decideWithAgentCalls, step.views().get(0).state(), step.endTime())
        .preview();
  }

  private static Optional<CommandResponse> judgeFile(Set<String> subjects, ClusterState edited)
      throws InputException {
    FileForecast forecast =
        new FileForecast(SCHEDULER::decideWithAgentCalls, read(PAIR), edited, Instant.EPOCH);
    return new ForecastJudge(new ConfigurationChange.Mode(false, true, true), subjects)
        .judge(forecast.effect().preview(), forecast.findUnpredictable(subjects));
  }

  @Test
  void followerThatStopsAfterTheWaitIsDisturbed() throws InputException {
    ChangePreview preview = preview(MOVED, "time-passes: 5s");
    assertThat(preview.disturbed()).containsExactlyInAnyOrder("address", "signer", "citizen");
    assertThat(preview.warnings()).isEmpty();
    assertThat(judgeFile(Set.of("Peer", "address", "signer"), read(MOVED)).orElseThrow().text())
        .contains("`citizen` would stop or move");
  }

  private static String describeEdit(String before, String after) throws InputException {
    return new FileForecast(
            SCHEDULER::decideWithAgentCalls,
            read(before),
            read(after),
            Instant.parse("2026-01-01T00:00:00Z"))
        .effect()
        .text();
  }

  @Test
  void otherNodesThatMayGetTheSignerAreNamed() throws Exception {
    String file = Files.readString(Path.of("src/test/simulation/validators/followers.yaml"));
    String ban = "  - {locate: validator, on: %s, score: -INFINITY}\n";

    assertThat(describeEdit(file, file + ban.formatted("node1")))
        .contains("validator goes to node3 instead of node2 if node3 reports the new block first");
    assertThat(describeEdit(file, file + ban.formatted("node1") + ban.formatted("node3")))
        .contains("node1 -> node2")
        .doesNotContain("instead of");
  }

  @Test
  void promotionThatAwaitsTheScoresOfAnAgentIsListed() throws InputException {
    String file =
        """
        nodes: [a, b]
        options: {fencing-enabled: false}
        resources:
          - clone: db-clone
            options: {promotable: true, target-role: %s}
            of: {primitive: db, agent: "ocf:test:db"}
          - {primitive: address, agent: "ocf:test:address"}
        constraints:
          - {order: [promote db-clone, start address]}
        """;

    assertThat(describeEdit(file.formatted("Stopped"), file.formatted("Started")))
        .containsSubsequence("Start", "db:1", "With equal scores", "Promote", "Start", "address");
    assertThat(describeEdit(file.formatted("Stopped"), file.formatted("Unpromoted")))
        .doesNotContain("With equal scores");
  }

  @Test
  void harmlessEditOfAFileIsSafe() throws InputException {
    ClusterState edited = read(PAIR.replace("score: 50", "score: 60"));
    assertThat(judgeFile(Set.of(), edited)).isEmpty();
  }

  @Test
  void onlyAChangeThatNeedsAHandoverWarnsOfAHalt() throws InputException {
    String halt = "chain: halts, time-passes: 1min";
    assertThat(preview(MOVED, halt).warnings())
        .containsExactly(
            "warning: the chain is halted, and signer may sign on b only after a new block");
    assertThat(preview(MOVED, halt).disturbed()).contains("citizen");
    assertThat(preview(PAIR, halt).warnings()).isEmpty();
  }

  @Test
  void clusterIsBusyUntilTheWaitIsOverdue() throws InputException {
    assertThat(pending("chain: halts, loses-power: a").hasActions()).isTrue();
    assertThat(pending("chain: halts, loses-power: a, time-passes: 2min").hasActions()).isFalse();
  }

  @Test
  void clusterThatNeverSettlesIsNotSafe() throws InputException {
    String file =
        "{nodes: [a], options: {fencing-enabled: false}, resources: [{primitive: web, agent: 'ocf:test:service', options: {target-role: %s}}]}";
    ClusterState started = InitialStatus.allOnline(read(file.formatted("Started")));
    ClusterState stopped = read(file.formatted("Stopped"));
    TransitionPlanner restless =
        (state, now) -> {
          boolean runs = !state.status().nodes().get(0).activeResources().isEmpty();
          return SCHEDULER.decideWithAgentCalls(
              new ClusterState((runs ? stopped : started).configuration(), state.status()), now);
        };
    ChangeEffect effect =
        ChangeEffect.of(new Forecaster(restless, started, Instant.EPOCH, 1).afterChange(started));
    ForecastJudge judge =
        new ForecastJudge(new ConfigurationChange.Mode(false, true, true), Set.of("web"));
    assertThat(judge.judge(effect.preview(), List.of()).orElseThrow().text())
        .contains("does not settle");
  }

  @Test
  void forecastDoesNotRelyOnAPendingFencing() throws InputException {
    StepReport step = run(PAIR, "time-passes: 5s");
    ClusterState lost = LostNodeMarker.withMemberLost(step.views().get(0).state(), "b");
    Forecaster forecaster =
        new Forecaster(SCHEDULER::decideWithAgentCalls, lost, step.endTime(), 2);
    assertThat(ChangeEffect.of(forecaster.afterChange(lost)).forecast().uncertainty())
        .isEqualTo("b is not fenced yet");
  }
}
