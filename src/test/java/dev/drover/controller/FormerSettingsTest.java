package dev.drover.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.controller.transition.ResourceCleanup;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.StopWaiver;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.OperationResult;
import dev.drover.protocol.FencingAssignment;
import dev.drover.protocol.LeaderToken;
import dev.drover.protocol.NodeReport;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a service is stopped with its last settings after its definition is gone. */
class FormerSettingsTest {
  private static final String CLUSTER =
      """
      nodes: [a, b]
      resources:
        - {primitive: power, agent: "stonith:fence_test"}
        - %s
      constraints:
        - {locate: %s, on: a, score: 50}
      """;

  private static final String WORKER =
      "{primitive: worker, agent: 'systemd:worker', operations: {stop: {timeout: 100s}}}";

  private static final String WITHOUT_WORKER =
      "{nodes: [a, b], resources: [{primitive: power, agent: 'stonith:fence_test'}]}";

  private static final String RENAMED =
      CLUSTER
          .formatted("{primitive: jobs, agent: 'systemd:worker'}", "jobs")
          .replace("on: a", "on: b");

  private static final String START_OF_NEW_NAME = "jobs on .: start succeeded.*";

  private static String with(String worker) {
    return CLUSTER.formatted(worker, "worker");
  }

  private static long stopTimeout(ControllerFixture fixture) {
    assertThat(fixture.finishOperationsExcept("stop worker a").pendingOperationNames())
        .containsExactly("stop worker a");
    return fixture.lastAssignment("stop worker a").call().timeoutMs();
  }

  @Test
  void removedResourceKeepsItsLatestTimeout() throws Exception {
    ControllerFixture fixture = ControllerFixture.settled(with(WORKER));
    fixture.configure(with(WORKER.replace("100s", "3min")));

    fixture.configure(WITHOUT_WORKER);

    assertThat(stopTimeout(fixture)).isEqualTo(180_000);
  }

  @Test
  void defaultsThatAreRemovedWithItStillApply() throws Exception {
    ControllerFixture fixture =
        ControllerFixture.settled(
            with("{primitive: worker, agent: 'systemd:worker'}")
                + "defaults: {operation: {timeout: 90s}}");

    fixture.configure(RENAMED + "defaults: {operation: {timeout: 5s}}");

    assertThat(stopTimeout(fixture)).isEqualTo(90_000);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{primitive: worker, agent: 'systemd:other'}",
        "{group: worker, members: [{primitive: jobs, agent: 'systemd:worker'}]}",
        "{clone: all, options: {globally-unique: true}, of: {primitive: worker, agent: 'ocf:test:worker'}}"
      })
  void serviceKeepsItsTimeoutIfItsNameGetsAnotherMeaning(String next) throws Exception {
    ControllerFixture fixture =
        ControllerFixture.settled(with(WORKER.replace("systemd:", "ocf:test:")));

    fixture.configure(CLUSTER.formatted(next, "power"));

    assertThat(stopTimeout(fixture)).isEqualTo(100_000);
  }

  @Test
  void leaderThatNeverSawTheOldConfigurationKnowsTheTimeout() throws Exception {
    ControllerFixture first = ControllerFixture.settled(with(WORKER));
    Configuration renamed = ClusterFileReader.read(RENAMED, "cluster.yaml").configuration();
    first.controller.prepareConfiguration(renamed, ControllerFixture.NOW);

    ControllerFixture second =
        new ControllerFixture(
            new ClusterState(renamed, first.replicatedState.status()), new LeaderToken(1, 2, 0));
    second.startNodes("a", "b");

    assertThat(stopTimeout(second)).isEqualTo(100_000);
  }

  @Test
  void stopThatARestartHasInterruptedIsRepeatedWithTheTimeout() throws Exception {
    ControllerFixture fixture =
        new ControllerFixture(
            ClusterFileReader.read(with(WORKER), "cluster.yaml"), new LeaderToken(1, 1, 0));
    fixture.controller.nodeReported(reportOfDaemon("a-1"), ControllerFixture.NOW);
    fixture.startNodes("b");
    fixture.finishOperations().configure(WITHOUT_WORKER);
    fixture.finishOperationsExcept("stop worker a").pendingOperations.clear();

    fixture.controller.nodeReported(reportOfDaemon("a-2"), ControllerFixture.NOW);

    assertThat(stopTimeout(fixture)).isEqualTo(100_000);
  }

  private static NodeReport reportOfDaemon(String startId) {
    return new NodeReport("a", startId, List.of(), List.of(), "boot", null, null, null, null);
  }

  @Test
  void latestWaiversApply() throws Exception {
    String granted = StopWaiver.LEFTOVER_PROCESSES.option();
    String withdrawn = StopWaiver.UNCONFIRMED_STOP.option();
    String worker = "{primitive: worker, agent: 'systemd:worker', options: {%s: true}}";
    ControllerFixture fixture = ControllerFixture.settled(with(worker.formatted(withdrawn)));
    fixture.configure(with(worker.formatted(granted)));

    fixture.configure(WITHOUT_WORKER);

    assertThat(fixture.lastAssignment("stop worker a").call().meta())
        .containsEntry(granted, "true")
        .containsEntry(withdrawn, "false");
  }

  private static ControllerFixture renameWithFailingStop(String stopOptions) throws Exception {
    ControllerFixture fixture =
        ControllerFixture.settled(with(WORKER.replace("timeout: 100s", stopOptions)));
    fixture.plannedResults.put("stop worker a", OperationResult.exited(1));
    fixture.configure(RENAMED);
    return fixture.finishOperations();
  }

  private static boolean hasStartedNewName(ControllerFixture fixture) {
    return fixture.events.stream().anyMatch(line -> line.matches(START_OF_NEW_NAME));
  }

  @Test
  void newNameWaitsForTheFencingAfterAFailedStop() throws Exception {
    ControllerFixture fixture = renameWithFailingStop("timeout: 100s");
    assertThat(hasStartedNewName(fixture)).isFalse();
    FencingAssignment fencing = fixture.pendingFencings.values().iterator().next();
    assertThat(fencing.target()).isEqualTo("a");

    fixture.controller.fencingFinished(fencing, true, "by power", ControllerFixture.NOW);

    assertThat(hasStartedNewName(fixture.finishOperations())).isTrue();
  }

  @Test
  void stopThatMayBlockFencesNoMachine() throws Exception {
    ControllerFixture fixture = renameWithFailingStop("on-fail: block");

    assertThat(fixture.pendingFencings).isEmpty();
    assertThat(hasStartedNewName(fixture)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "b"})
  void newResourceWaitsForACleanupAfterABlockedStop(String node) throws Exception {
    ControllerFixture fixture =
        ControllerFixture.settled(with(WORKER.replace("timeout: 100s", "on-fail: block")));
    fixture.plannedResults.put("stop worker a", OperationResult.exited(1));

    fixture.configure(
        RENAMED.replace("systemd:worker", "systemd:jobs").replace("on: b", "on: " + node));

    assertThat(fixture.finishOperations().events)
        .noneMatch(line -> line.matches(START_OF_NEW_NAME));
    fixture.controller.changeStatus(
        ResourceCleanup.of(fixture.controller.state(), Set.of("worker"), null),
        "cleanup",
        ControllerFixture.NOW);
    assertThat(fixture.finishOperations().events).anyMatch(line -> line.matches(START_OF_NEW_NAME));
    assertThat(fixture.pendingFencings).isEmpty();
  }

  @Test
  void noInstanceOfANewCloneStartsAfterABlockedStop() throws Exception {
    ControllerFixture fixture =
        ControllerFixture.settled(with(WORKER.replace("timeout: 100s", "on-fail: block")));
    fixture.plannedResults.put("stop worker a", OperationResult.exited(1));

    fixture.configure(
        CLUSTER.formatted("{clone: all, of: {primitive: jobs, agent: 'systemd:jobs'}}", "power"));

    assertThat(fixture.finishOperations().events)
        .anyMatch(line -> line.startsWith("worker on a: stop failed"))
        .noneMatch(line -> line.matches(START_OF_NEW_NAME));
  }

  private static String promotable(String name, String operations, String defaults) {
    return """
    nodes: {a: {attributes: {master-worker: 10}}, b: {attributes: {master-jobs: 10}}}
    defaults: {operation: {%3$s}}
    resources:
      - {primitive: power, agent: "stonith:fence_test"}
      - clone: %1$s-clone
        options: {promotable: true}
        of: {primitive: %1$s, agent: "ocf:test:%1$s", operations: {%2$s}}
    """
        .formatted(name, operations, defaults);
  }

  @ParameterizedTest
  @CsvSource({"'demote: {on-fail: block}', ''", "'', 'on-fail: block'"})
  void failedDemotionThatWouldBlockIsFollowedByAStopBeforeTheNewNameStarts(
      String operations, String defaults) throws Exception {
    ControllerFixture fixture =
        ControllerFixture.settled(promotable("worker", operations, defaults));
    fixture.plannedResults.put("demote worker a", OperationResult.exited(1));

    fixture.configure(promotable("jobs", operations, defaults));

    assertThat(fixture.finishOperations().events)
        .containsSubsequence(
            "worker on a: demote failed (exit 1, error occurred)",
            "worker on a: stop succeeded",
            "jobs on b: start requested",
            "jobs on b: promote succeeded");
    assertThat(fixture.pendingFencings).isEmpty();
  }

  @Test
  void containerOfARemovedBundleKeepsItsTimeout() throws Exception {
    ControllerFixture fixture =
        ControllerFixture.settled(
            CLUSTER.formatted("{bundle: box, container: {engine: docker, image: app}}", "box")
                + "defaults: {operation: {timeout: 90s}}");

    fixture.configure(WITHOUT_WORKER);

    assertThat(fixture.lastAssignment("stop box-docker-0 a").call().timeoutMs()).isEqualTo(90_000);
  }

  @Test
  void stopWhoseFailureIsIgnoredHoldsNothingUp() throws Exception {
    ControllerFixture fixture = renameWithFailingStop("on-fail: ignore");

    assertThat(fixture.pendingFencings).isEmpty();
    assertThat(hasStartedNewName(fixture)).isTrue();
  }
}
