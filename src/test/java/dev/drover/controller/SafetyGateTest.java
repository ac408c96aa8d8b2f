package dev.drover.controller;

import static dev.drover.controller.ControllerFixture.NOW;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drover.controller.dispatch.EventLine;
import dev.drover.controller.gate.LostChanges;
import dev.drover.controller.transition.FencingEffects;
import dev.drover.controller.transition.ResourceCleanup;
import dev.drover.daemon.command.check.DroppedNodeCheck;
import dev.drover.executor.NonReloadableParameters;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.AgentId;
import dev.drover.model.config.Configuration;
import dev.drover.model.status.Claim;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeFlag;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationResult;
import dev.drover.model.status.Refusal;
import dev.drover.model.task.Task;
import dev.drover.protocol.FencingAssignment;
import dev.drover.protocol.LeaderToken;
import dev.drover.protocol.NodeReport;
import dev.drover.state.StatusDraft;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the safety gate, mostly with rules that know nothing of what runs on the node a. */
class SafetyGateTest {
  private static final String WEB = "{primitive: web, agent: \"systemd:web\"}";
  private static final String REFUSED = " refused by the safety gate ";

  private ControllerFixture fixture;

  private static ClusterState cluster(String options, String resource) throws Exception {
    return ClusterFileReader.read(
        """
        options: {%s}
        nodes: [a, b]
        resources:
          - %s
          - {primitive: power, agent: "stonith:fence_x", parameters: {pcmk_host_list: "a,b"}}
        """
            .formatted(options, resource),
        "cluster.yaml");
  }

  private static String promotable(String options) {
    return "{clone: db-clone, options: {promotable: true, %s}, of: {primitive: db, agent: \"ocf:x:db\"}}"
        .formatted(options);
  }

  /** Starts the cluster with the resource on a. */
  private void start(String options, String resource) throws Exception {
    fixture = new ControllerFixture(cluster(options, resource), new LeaderToken(1, 1, 0));
    report("a", "first", "boot-1");
    report("b", "first", "boot-1");
    setPromotionScore("a");
    fixture.controller.start(NOW);
    fixture.finishOperations();
  }

  private void report(String node, String daemon, String boot) {
    fixture.controller.nodeReported(
        new NodeReport(node, daemon, List.of(), List.of(), boot, null, null, null, null), NOW);
  }

  private void setPromotionScore(String node) {
    fixture.controller.changeStatus(
        status -> status.node(node).attributes().put("master-db", "10"), "score", NOW);
  }

  /** From now on, the rules take the node a for cleanly shut down. */
  private void blindRules() {
    blindRulesWithoutFinishing();
    fixture.finishOperations();
  }

  private void blindRulesWithoutFinishing() {
    fixture.controller.rulesChanged(
        (state, now) -> {
          StatusDraft draft = new StatusDraft(state);
          FencingEffects.markDown(draft.node("a"));
          return ControllerFixture.SCHEDULER.decideWithAgentCalls(draft.toState(), now);
        },
        NOW);
  }

  private NodeState node(String name) {
    return NodeStateUpdates.findNode(fixture.controller.state(), name);
  }

  private void cleanUp() {
    fixture.controller.changeStatus(
        ResourceCleanup.of(fixture.controller.state(), Set.of("web"), null), "cleanup", NOW);
  }

  private void assertStartIsRefused() {
    assertThat(fixture.events)
        .containsOnlyOnce("web on b: start" + REFUSED + "(it may be active on a)")
        .noneMatch(event -> event.startsWith("web on b: start requested"));
    assertThat(Refusal.of(node("b"))).containsExactly(new Refusal("web", Task.START, List.of("a")));
  }

  private void assertStartedOnB(String resource) {
    fixture.finishOperations();
    assertThat(fixture.events).contains(resource + " on b: start succeeded");
    assertThat(Refusal.of(node("b"))).isEmpty();
  }

  @Test
  void recordsAreDiscardedOnceAfterALoss() throws Exception {
    start("", WEB);
    ClusterState discarded =
        LostChanges.discardOutdatedNodes(fixture.controller.state(), 1, false, Set.of());
    assertThat(discarded.status().nodes()).hasSize(2).noneMatch(NodeState::belongsToCluster);

    fixture = new ControllerFixture(discarded, new LeaderToken(1000, 1, 0));
    report("a", "first", "boot-1");
    ClusterState later = fixture.controller.state();

    assertThat(LostChanges.discardOutdatedNodes(later, 1, false, Set.of())).isEqualTo(later);
  }

  @Test
  void recordsOfAnOlderLeaderAreDiscardedOnlyByTheLeaderThatAcceptsTheLoss() throws Exception {
    start("", WEB);
    StatusDraft older = new StatusDraft(fixture.controller.state());
    older.node("a").flags().remove(NodeFlag.CLAIMS_CURRENT_AT.name());

    assertThat(
            LostChanges.discardOutdatedNodes(older.toState(), 1, false, Set.of()).status().nodes())
        .allMatch(NodeState::belongsToCluster);
    assertThat(
            LostChanges.discardOutdatedNodes(older.toState(), 1, true, Set.of()).status().nodes())
        .noneMatch(NodeState::belongsToCluster);
  }

  @Test
  void nodeThatHasReturnedGetsItsLeaseWhileDecisionsFail() throws Exception {
    start("", WEB);
    fixture.controller.nodeLost("a", NOW);
    fixture.controller.rulesChanged(
        (state, now) -> {
          throw new DecisionFailedException(new IllegalStateException());
        },
        NOW);
    fixture.controller.fencingFinished(
        fixture.pendingFencings.values().iterator().next(), false, "cancelled", NOW);

    report("a", "first", "boot-1");

    assertThat(fixture.controller.mayRenewLease("a")).isTrue();
  }

  @Test
  void startWaitsUntilTheOtherNodeIsConfirmedOff() throws Exception {
    start("", WEB);
    blindRules();
    cleanUp();
    fixture.finishOperations();
    fixture.controller.replan(NOW.plusSeconds(3600));
    assertThat(fixture.events).noneMatch(event -> event.startsWith("web on b: start requested"));

    fixture.controller.nodeConfirmedOff(
        "a", status -> FencingEffects.markDown(status.node("a")), EventLine.info("off"), true, NOW);

    assertStartedOnB("web");
  }

  @Test
  void rebootEndsAClaimAndARestartOfTheDaemonDoesNot() throws Exception {
    start("", WEB);
    blindRules();
    report("a", "second", "boot-1");
    assertStartIsRefused();

    report("a", "third", "boot-2");

    assertStartedOnB("web");
  }

  @Test
  void claimOutlastsItsLeader() throws Exception {
    start("", WEB);
    cleanUp();
    fixture = new ControllerFixture(fixture.replicatedState, new LeaderToken(1, 2, 0));
    blindRules();

    fixture.controller.start(NOW);
    fixture.finishOperations();

    assertStartIsRefused();
  }

  @Test
  void claimsAreDerivedFromTheStateOfAnOlderLeader() throws Exception {
    start("", WEB);
    StatusDraft older = new StatusDraft(fixture.replicatedState);
    older.node("a").flags().keySet().removeIf(flag -> flag.startsWith(Claim.FLAG_PREFIX));
    fixture = new ControllerFixture(older.toState(), new LeaderToken(1, 2, 0));
    fixture.controller.start(NOW);

    blindRules();

    assertStartIsRefused();
  }

  @Test
  void claimOfANodeThatAnOlderLeaderHasFencedIsVoid() throws Exception {
    start("", WEB);
    StatusDraft older = new StatusDraft(fixture.replicatedState);
    older.node("a").markShutDown(Set.of());
    fixture = new ControllerFixture(older.toState(), new LeaderToken(1, 2, 0));

    fixture.controller.start(NOW);

    assertStartedOnB("web");
  }

  @Test
  void claimOfANodeThatHadLeftIsVoidAfterAnOlderLeaderHasFencedIt() throws Exception {
    start("", WEB);
    fixture.controller.changeStatus(
        status -> status.node("a").markShutDown(Set.of("web")), "left", NOW);
    StatusDraft older = new StatusDraft(fixture.replicatedState);
    older.node("a").clearExceptLocked();
    fixture = new ControllerFixture(older.toState(), new LeaderToken(1, 2, 0));

    fixture.controller.start(NOW);

    assertStartedOnB("web");
  }

  @Test
  void probeThatCannotRunEndsAClaim() throws Exception {
    start("", WEB);
    fixture.plannedResults.put("monitor web a", OperationResult.exited(OcfExitCode.NOT_INSTALLED));

    cleanUp();

    assertStartedOnB("web");
  }

  @ParameterizedTest
  @CsvSource({"7, true", "5, false"})
  void shutdownClaimsAnUnmanagedServiceThatCanRunThere(int probeExitCode, boolean isClaimed)
      throws Exception {
    start("", WEB);
    fixture.plannedResults.put("monitor web b", OperationResult.exited(probeExitCode));
    cleanUp();
    fixture.finishOperations();
    fixture.controller.configurationChanged(
        cluster("maintenance-mode: true", WEB).configuration(), NOW);

    fixture.controller.changeStatus(status -> status.node("b").markShutDown(Set.of()), "", NOW);

    assertThat(node("b").findClaim("web") != null).isEqualTo(isClaimed);
  }

  @Test
  void eventSaysWhyANodeThatWasShutDownMayRunTheService() throws Exception {
    start("", WEB);
    fixture.controller.configurationChanged(
        cluster("maintenance-mode: true", WEB).configuration(), NOW);
    fixture.controller.changeStatus(status -> status.node("b").markShutDown(Set.of()), "", NOW);
    fixture.controller.configurationChanged(cluster("", WEB).configuration(), NOW);

    cleanUp();
    fixture.plannedResults.put("monitor web a", OperationResult.exited(OcfExitCode.NOT_RUNNING));
    fixture.finishOperations();

    assertThat(fixture.events)
        .contains(
            "web on b: counts as active again (the node left during a maintenance, when it could be started by hand)");
  }

  @Test
  void claimHasTheParametersOfAReload() throws Exception {
    String web = "{primitive: web, agent: \"ocf:x:web\", parameters: {port: %d}}";
    fixture = new ControllerFixture(cluster("", web.formatted(1)), new LeaderToken(1, 1, 0));
    fixture.reloadableParameters.put("web", new NonReloadableParameters(List.of()));
    fixture.startNodes("a", "b");
    fixture.finishOperations();

    fixture.controller.configurationChanged(cluster("", web.formatted(2)).configuration(), NOW);
    String digest = fixture.lastAssignment("reload-agent web a").call().digest();
    fixture.finishOperations();

    assertThat(node("a").findClaim("web").digest()).isEqualTo(digest);
  }

  @ParameterizedTest
  @CsvSource({"promoted-max: 1, false", "promoted-max: 2, true"})
  void promotionsAreLimited(String option, boolean isPromoted) throws Exception {
    start("", promotable(option));
    blindRules();

    setPromotionScore("b");

    assertThat(fixture.pendingOperationNames().contains("promote db b")).isEqualTo(isPromoted);
    assertThat(Refusal.of(node("b")).isEmpty()).isEqualTo(isPromoted);
  }

  @ParameterizedTest
  @CsvSource({"clone-max: 1", "'clone-max: 1, globally-unique: true'"})
  void instancesAreLimited(String options) throws Exception {
    start("", promotable(options));

    blindRules();

    assertThat(Refusal.of(node("b"))).extracting(Refusal::task).containsExactly(Task.START);
  }

  @Test
  void failedDemotionKeepsThePromotedRole() throws Exception {
    start("", promotable("notify: false"));
    fixture.plannedResults.put("demote db a", OperationResult.exited(OcfExitCode.GENERIC_ERROR));
    fixture.controller.changeStatus(
        status -> status.node("a").attributes().remove("master-db"), "score", NOW);
    fixture.finishOperationsExcept("stop db a");
    blindRulesWithoutFinishing();

    setPromotionScore("b");
    assertThat(fixture.pendingOperationNames()).doesNotContain("promote db b");

    fixture.finishOperations();
    assertThat(fixture.events).contains("db on b: promote succeeded");
  }

  @ParameterizedTest
  @CsvSource({"fencing-enabled: false, fencing", "fencing-enabled: true, quorum"})
  void userCanWaiveFencing(String option, String requires) throws Exception {
    start(
        option,
        "{primitive: web, agent: \"systemd:web\", options: {requires: %s}}".formatted(requires));

    fixture.controller.nodeLost("a", NOW);

    assertStartedOnB("web");
  }

  @Test
  void renamedServiceStartsElsewhereOnlyAfterItsStop() throws Exception {
    start("enable-startup-probes: false", "{primitive: old, agent: \"systemd:web\"}");
    Configuration renamed = cluster("enable-startup-probes: false", WEB).configuration();
    fixture.controller.batch(
        List.of(
            () -> fixture.controller.configurationChanged(renamed, NOW),
            () ->
                fixture.controller.changeStatus(
                    status -> status.node("a").attributes().put("standby", "true"), "", NOW)),
        NOW);
    assertThat(fixture.pendingOperationNames())
        .contains("stop old a")
        .doesNotContain("start web b");

    assertStartedOnB("web");
  }

  @Test
  void removedServiceOnALostNodeHoldsEveryNewResource() throws Exception {
    start("", "{primitive: old, agent: \"lsb:web\"}");
    blindRules();
    fixture.controller.nodeLost("a", NOW);

    fixture.controller.configurationChanged(cluster("", WEB).configuration(), NOW);
    fixture.finishOperations();

    assertStartIsRefused();
  }

  @Test
  void failureThatACleanupHasErasedIsFollowedByAProbe() throws Exception {
    start(
        "enable-startup-probes: false",
        "{primitive: web, agent: \"systemd:web\", operations: [{operation: monitor, interval: 10s, on-fail: block}]}");
    fixture.sendResult(
        true,
        fixture.lastAssignment("monitor web a"),
        OperationResult.exited(OcfExitCode.GENERIC_ERROR));
    fixture.finishOperations();

    cleanUp();

    assertThat(fixture.pendingOperationNames())
        .contains("monitor web a")
        .noneMatch(name -> name.startsWith("start web"));
  }

  @Test
  void nodeCannotBeDroppedBetweenACleanupAndItsProbe() throws Exception {
    start("", WEB);
    cleanUp();
    ClusterState state = fixture.controller.state();
    Configuration withoutA =
        state.configuration().withNodes(state.configuration().nodes().subList(1, 2));

    assertThatThrownBy(() -> DroppedNodeCheck.check(withoutA, state))
        .hasMessageContaining("`a` is missing under `nodes`, but web may be active there");
  }

  /** Lets b decide without quorum, from a state that lacks what the lost node a runs. */
  private void loseQuorumWithOutdatedState(String... ownServices) {
    blindRules();
    fixture.controller.quorumLost(ControllerFixture.reportOfStarts("b", ownServices));
    fixture.controller.changeStatus(
        status -> {
          status.node("a").clear();
          status.node("a").releaseClaims();
          status.node("a").markLost();
        },
        "outdated state",
        NOW);
    fixture.finishOperations();
  }

  @Test
  void memberWithoutQuorumStartsNothingThatALostNodeMayRun() throws Exception {
    start("", WEB);

    loseQuorumWithOutdatedState();

    assertThat(node("a").findClaim("web")).isNull();
    assertStartIsRefused();
  }

  @Test
  void memberWithoutQuorumDoesNotPromoteItsOwnInstance() throws Exception {
    start("", promotable(""));
    loseQuorumWithOutdatedState("db");

    setPromotionScore("b");
    fixture.finishOperations();

    assertThat(Refusal.of(node("b")))
        .containsExactly(new Refusal("db", Task.PROMOTE, List.of("a")));
  }

  @Test
  void possibleManualStartOnAnAbsentNodeBlocksANewResourceWithOtherSettings() throws Exception {
    start("", "{primitive: old, agent: \"systemd:old\"}");
    Claim manual =
        new Claim("old", false, Claim.Evidence.UNCHECKED, AgentId.parse("systemd:old"), "");
    fixture.controller.pausePlanning();
    fixture.controller.changeStatus(
        status -> {
          status.node("a").markShutDown(Set.of());
          status.node("a").addClaim(manual);
        },
        "shutdown in maintenance",
        NOW);

    fixture.controller.configurationChanged(cluster("", WEB).configuration(), NOW);
    fixture.controller.start(NOW);
    fixture.finishOperations();

    assertThat(fixture.events).noneMatch(event -> event.startsWith("web on b: start requested"));
    assertThat(fixture.pendingFencings.values())
        .extracting(FencingAssignment::target)
        .containsExactly("a");
  }
}
