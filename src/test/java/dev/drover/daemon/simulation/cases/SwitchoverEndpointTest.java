package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.SimulatedRequests;
import dev.drover.levels.TestLevel;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.JsonResponse;
import dev.drover.protocol.OperatorRequest;
import dev.drover.protocol.OperatorRequest.BeginSwitchover;
import dev.drover.protocol.OperatorRequest.ShowSwitchover;
import dev.drover.protocol.SwitchoverId;
import dev.drover.protocol.SwitchoverProgress;
import dev.drover.protocol.SwitchoverProgress.Phase;
import dev.drover.protocol.SwitchoverReport;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Switches a service over to a node on which it runs, but its clients may not reach it. */
@Tag(TestLevel.SWEEPS)
class SwitchoverEndpointTest {
  private static final String FILE =
      """
      nodes: [%s]
      resources:
        - primitive: web
          agent: ocf:test:web
          options: {resource-stickiness: 100, x-drover-answers-at: "http://192.0.2.10/"}
          operations: {monitor: 5s}
          checks: {up: {http: "http://localhost/", interval: 2s, startup: 2min}}
        - {primitive: power, agent: "stonith:fence_simulated", parameters: {pcmk_host_list: "%s"}}
      """;

  private ScriptedCluster cluster;
  private String source;
  private String target;
  private SwitchoverId id;

  private void start(int members) {
    Setup setup = Setup.of(members, 0);
    cluster = new ScriptedCluster(setup);
    cluster.simulation.monitorsReadiness = true;
    cluster.boot(setup.machineNames().toArray(String[]::new));
    cluster.awaitLeader();
    String text =
        FILE.formatted(String.join(", ", setup.nodeNames()), String.join(" ", setup.nodeNames()));
    // The simulated fence agent lacks the parameters of a real one.
    cluster.succeed("config-apply", Map.of("name", "cluster.yaml", "text", text, "force", "yes"));
    cluster.runFor(Duration.ofSeconds(25));
    source = cluster.isRunning("web", "n1") ? "n1" : "n2";
    target = source.equals("n1") ? "n2" : "n1";
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  private SimulatedRequests on(String node) {
    return cluster.machine(node).services.requests;
  }

  private CommandResponse send(OperatorRequest request) {
    return cluster.send(request.encode().verb(), request.encode().arguments().values());
  }

  private void begin() {
    CommandResponse response =
        send(new BeginSwitchover("web", target, Duration.ofMinutes(10), false, false));
    id =
        JsonResponse.read(response, SwitchoverReport.class)
            .orElseThrow(() -> new AssertionError(response.text()))
            .id();
  }

  private String await(Predicate<SwitchoverProgress> isAwaited, int maxSeconds) {
    for (int seconds = 0; seconds < maxSeconds; seconds++) {
      Optional<SwitchoverProgress> progress =
          JsonResponse.read(send(new ShowSwitchover(id)), SwitchoverProgress.class);
      if (progress.filter(isAwaited).isPresent()) {
        return progress.get().text();
      }
      cluster.runFor(Duration.ofSeconds(1));
    }
    throw new AssertionError("the switchover has not come that far\n" + cluster.log());
  }

  private String switchOver(int maxSeconds) {
    begin();
    return await(SwitchoverProgress::hasEnded, maxSeconds);
  }

  private String status() {
    cluster.awaitStatus("Every service can fail over");
    return cluster.succeed("status", Map.of()).replaceAll("\\s+", " ");
  }

  @Test
  void serviceThatAnswersStaysAndStatusKnowsWhereItHasRun() {
    start(2);
    assertThat(status())
        .contains(
            "Nothing is wrong.",
            target + " would take over web, which has never run there.",
            "$ drover resource switchover web " + target);

    assertThat(switchOver(25)).endsWith("is complete");

    assertThat(cluster.isRunning("web", target)).isTrue();
    assertThat(status())
        .contains(source + " would take over web, which ran there before a move at ")
        .doesNotContain("switchover");
    assertThat(cluster.succeed("status", Map.of("as", "json")))
        .contains(source + " would take over web, which ran there before a move at ");
  }

  @Test
  void statusAdvisesNoSwitchoverWhileAVoteIsMissing() {
    start(5);
    cluster.shutDown("n5");
    cluster.runFor(Duration.ofSeconds(30));

    assertThat(cluster.succeed("status", Map.of()))
        .contains("The cluster is not ready for a failover", "would take over")
        .doesNotContain("resource switchover");
  }

  @Test
  void statusDoesNotCountARunThatFailedAsEvidence() {
    start(2);
    begin();
    await(progress -> progress.phase() == Phase.WATCHING, 20);
    cluster.machine(target).services.kill("web");
    assertThat(await(SwitchoverProgress::hasEnded, 40)).contains("has returned");

    assertThat(status()).contains("and left after a failure", "$ drover resource switchover web");
  }

  @Test
  void serviceReturnsFromBehindAFirewall() {
    start(2);
    on(target).dropsClients = true;

    assertThat(switchOver(55))
        .contains("no longer from other nodes", "firewall", "web has returned to " + source);

    assertThat(cluster.isRunning("web", source)).isTrue();
    cluster.assertFenced();
  }

  @Test
  void portStandsInForAPageThatFailsEvenBefore() {
    start(2);
    on(source).deniesPages = true;
    on(target).deniesPages = true;
    on(target).dropsClients = true;

    assertThat(switchOver(55)).contains("answers at 192.0.2.10:80", "has returned");
  }

  @Test
  void serviceThatNeverListensReturnsAfterAMinute() {
    start(2);
    on(target).listensForClients = false;

    assertThat(switchOver(90)).contains("no longer answers at http://192.0.2.10/", "has returned");
  }

  @Test
  void serviceThatIsSlowToListenStays() {
    start(2);
    on(target).listensForClients = false;
    begin();
    cluster.runFor(Duration.ofSeconds(45));

    on(target).listensForClients = true;

    assertThat(await(SwitchoverProgress::hasEnded, 10)).endsWith("is complete");
  }

  @Test
  void silenceCountsOnlyOnceTheChecksHavePassed() {
    start(2);
    on(target).listensForClients = false;
    on(target).isRefusing = true;
    begin();
    cluster.runFor(Duration.ofSeconds(80));

    on(target).isRefusing = false;
    cluster.runFor(Duration.ofSeconds(10));
    on(target).listensForClients = true;

    assertThat(await(SwitchoverProgress::hasEnded, 10)).endsWith("is complete");
  }

  @Test
  void silenceIsNotForgottenWhenNoNodeCanAsk() {
    start(2);
    on(target).dropsClients = true;
    begin();
    cluster.runFor(Duration.ofSeconds(20));

    on(source).neverEndsRequestsAsClient = true;

    assertThat(await(SwitchoverProgress::hasEnded, 60)).contains("has returned");
  }

  @Test
  void serviceThatDidNotAnswerBeforeStaysWithAWarning() {
    start(2);
    on(source).dropsClients = true;
    on(target).dropsClients = true;

    assertThat(switchOver(25)).contains("is complete, but web does not answer other nodes");

    assertThat(cluster.isRunning("web", target)).isTrue();
  }

  @Test
  void nextLeaderKnowsThatTheServiceAnsweredBefore() {
    start(3);
    on(target).dropsClients = true;
    begin();
    await(progress -> progress.phase() == Phase.WATCHING, 20);

    cluster.machine(cluster.awaitLeader()).killDaemon();

    assertThat(await(SwitchoverProgress::hasEnded, 90)).contains("web has returned to " + source);
  }
}
