package dev.drover.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.Role;
import dev.drover.model.fact.MoveCause;
import dev.drover.model.status.ClusterMemory;
import dev.drover.model.status.ClusterMemory.Fencing;
import dev.drover.model.status.ClusterMemory.Move;
import dev.drover.model.status.RememberedAttributes;
import dev.drover.model.status.RememberedAttributes.Value;
import dev.drover.policy.RecipePolicies;
import dev.drover.protocol.LeaderToken;
import dev.drover.protocol.NodeReport;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests what the controller remembers for rules. */
class MemoryRecorderTest {
  private static final Instant NOW = ControllerFixture.NOW;
  private static final String CLUSTER =
      """
      nodes: [a, b]
      resources:
        - {primitive: web, agent: "ocf:heartbeat:Dummy"}
        - {primitive: ip, agent: "ocf:heartbeat:Dummy"}
        - {clone: db-clone, options: {promotable: true}, of: {primitive: db, agent: "ocf:pacemaker:Stateful"}}
        - {clone: ntp-clone, of: {primitive: ntp, agent: "ocf:heartbeat:Dummy"}}
        - {primitive: pdu, agent: "stonith:fence_apc", parameters: {pcmk_host_list: "a,b"}}
      constraints:
        - {locate: web, on: a, score: 50}
        - {colocate: ip, with: web, score: INFINITY}
      """;

  private ControllerFixture cluster;

  @BeforeEach
  void startCluster() throws Exception {
    cluster =
        new ControllerFixture(ClusterFileReader.read(CLUSTER, "c.yaml"), new LeaderToken(1, 1, 0));
    cluster.startNodes("a", "b");
    set("a", Map.of("master-db", "10"), NOW);
    set("b", Map.of("master-db", "5"), NOW);
    cluster.finishOperations();
  }

  private void set(String node, Map<String, String> values, Instant now) {
    cluster.controller.changeStatus(
        status -> status.node(node).attributes().putAll(values), "set", now);
  }

  private void configure(String text) throws Exception {
    cluster.controller.configurationChanged(
        ClusterFileReader.read(text, "c.yaml").configuration(), NOW);
    cluster.finishOperations();
  }

  private void fenceA() {
    cluster.controller.nodeLost("a", NOW);
    List.copyOf(cluster.pendingFencings.values())
        .forEach(fencing -> cluster.controller.fencingFinished(fencing, true, "by pdu", NOW));
    cluster.finishOperations();
  }

  private ClusterMemory memory() {
    return cluster.replicatedState.status().memory();
  }

  private List<Move> moves(String resource) {
    return memory().locations().get(resource).moves();
  }

  @Test
  void fencingIsRememberedWithTheMovesAndTheLastValues() {
    fenceA();

    long now = NOW.toEpochMilli();
    assertThat(memory().fencings())
        .containsExactly(
            Map.entry("a", new Fencing(now, "peer is no longer part of the cluster", "by pdu")));
    assertThat(moves("web")).containsExactly(new Move(now, "a", "b", MoveCause.NODE_LOST));
    assertThat(moves("db")).isEqualTo(moves("web"));
    assertThat(memory().locations().get("db").role()).isEqualTo(Role.PROMOTED);
    assertThat(memory().locations()).doesNotContainKey("ntp");
    assertThat(memory().attributes().get("a").values())
        .containsEntry("master-db", Value.of("10", now, now));
  }

  @ParameterizedTest
  @CsvSource({"cli-prefer-web, OPERATOR", "better, PLACEMENT"})
  void colocatedResourceSharesTheCause(String constraint, MoveCause cause) throws Exception {
    configure(CLUSTER + "  - {locate: web, on: b, score: INFINITY, id: %s}".formatted(constraint));

    assertThat(moves("web")).extracting(Move::cause).containsExactly(cause);
    assertThat(moves("ip"))
        .usingRecursiveFieldByFieldElementComparatorIgnoringFields("reason")
        .isEqualTo(moves("web"));
  }

  @Test
  void causeIsKeptWhileAResourceIsStopped() {
    set("b", Map.of("standby", "true"), NOW);
    set("a", Map.of("standby", "true"), NOW);
    cluster.finishOperations();
    fenceA();
    assertThat(moves("web")).isEmpty();

    set("b", Map.of("standby", "false"), NOW);
    cluster.finishOperations();

    assertThat(moves("web")).extracting(Move::cause).containsExactly(MoveCause.STANDBY);
  }

  @Test
  void onlyTheLatestMovesAreKept() {
    for (int i = 0; i <= ClusterMemory.MAX_MOVES; i++) {
      set("a", Map.of("standby", Boolean.toString(i % 2 == 0)), NOW);
      cluster.finishOperations();
    }

    assertThat(moves("web"))
        .hasSize(ClusterMemory.MAX_MOVES)
        .last()
        .extracting(Move::target)
        .isEqualTo("b");
  }

  @Test
  void removedNodesAndResourcesAreForgotten() throws Exception {
    fenceA();
    configure("nodes: [b]\nresources: [{primitive: web, agent: \"ocf:heartbeat:Dummy\"}]");

    assertThat(memory().fencings()).isEmpty();
    assertThat(memory().locations()).containsOnlyKeys("web");
    assertThat(memory().attributes()).containsOnlyKeys("b");
  }

  @Test
  void clockThatIsSetBackLeavesTheTimesAsTheyAre() {
    fenceA();
    ClusterMemory before = memory();
    Instant earlier = NOW.minusSeconds(86_400);
    cluster.controller.replan(earlier);
    cluster.controller.replan(earlier.plusSeconds(60));
    assertThat(memory().clockLag().toPresentClock(NOW.toEpochMilli()))
        .isEqualTo(earlier.toEpochMilli());

    cluster.controller.replan(NOW);

    assertThat(memory()).isEqualTo(before);
  }

  @Test
  void onlyARebootWithoutFencingIsUnexpected() {
    start("a", "daemon-2", "boot-1", NOW);
    start("a", "daemon-3", "boot-2", NOW.plusSeconds(1));
    start("a", "daemon-4", "boot-2", NOW.plusSeconds(2));
    cluster.pendingOperations.clear();
    fenceA();
    start("a", "daemon-5", "boot-3", NOW.plusSeconds(3));

    assertThat(memory().reboots()).isEqualTo(Map.of("a", NOW.plusSeconds(1).toEpochMilli()));
  }

  private void start(String node, String daemon, String machine, Instant now) {
    cluster.controller.nodeReported(
        new NodeReport(node, daemon, List.of(), List.of()).with(machine, List.of()), now);
  }

  @Test
  void policyThatIsAppliedDuringFencingDelaysTheStart() throws Exception {
    configure(
        CLUSTER.replace(
            "primitive: web,", "primitive: web, options: {x-wait-after-fencing: 2min},"));
    cluster.controller.nodeLost("a", NOW);
    cluster.controller.rulesChanged(RecipePolicies.scheduler()::decideWithAgentCalls, NOW);

    fenceA();

    assertThat(memory().fencings()).containsKey("a");
    assertThat(moves("web")).isEmpty();
  }

  @Test
  void secretsAndLongValuesAreNotKept() {
    set("a", Map.of("url", "http://host", "note", "short"), NOW);
    set(
        "a",
        Map.of("api-token", "abcd", "url", "http://ann:abcd@host", "note", "x".repeat(129)),
        NOW);

    assertThat(memory().attributes().get("a").values()).containsOnlyKeys("master-db");
  }

  @Test
  void erasedValueMakesRoomForANewOne() {
    cluster.controller.changeStatus(
        status ->
            IntStream.range(0, 100)
                .forEach(i -> status.node("a").attributes().put("n" + (100 + i), "1")),
        "set",
        NOW);
    assertThat(memory().attributes().get("a").values())
        .hasSize(RememberedAttributes.MAX_COUNT)
        .doesNotContainKey("n163");

    cluster.controller.changeStatus(
        status -> status.node("a").attributes().remove("n100"), "unset", NOW);

    assertThat(memory().attributes().get("a").values())
        .containsKey("n163")
        .doesNotContainKey("n100");
  }
}
