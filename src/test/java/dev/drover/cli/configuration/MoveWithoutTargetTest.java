package dev.drover.cli.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.TestScripts;
import dev.drover.levels.TestLevel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a move without a target leaves no lasting ban. */
@Tag(TestLevel.SWEEPS)
class MoveWithoutTargetTest extends SignerAndWebCluster {
  @Test
  void serviceFailsOverToTheNodeThatItHasLeft() throws IOException {
    List<String> source = nodesOf("web");
    expect(0, "resource move web --wait=1min");
    List<String> target = nodesOf("web");
    assertThat(target).hasSize(1).isNotEqualTo(source);
    assertThat(expect(0, "status --full")).doesNotContain("banned");
    cluster.simulation().machine(target.get(0)).powerOff();
    cluster.waitUntil("web has failed over", () -> nodesOf("web").equals(source));
  }

  @Test
  void promotedRoleLeavesNoBan() throws IOException {
    TestScripts.write(folder, "ocf/resource.d/test/roles", GuardedChangesTest.AGENT_WITH_ROLES);
    String database =
        """
          - {clone: db-clone, options: {promotable: true}, of: {primitive: db, agent: "ocf:test:roles"}}
        constraints:
          - {locate: db-clone, on: a, role: Promoted, score: 50}
          - {locate: db-clone, on: b, role: Promoted, score: 50}
        """;
    expect(0, apply(FILE + database) + " --force --wait=1min");
    String next = expect(0, "status").contains("Promoted: [ a ]") ? "b" : "a";
    expect(0, "resource move db-clone --promoted --wait=1min");
    assertThat(nodesOf("db")).hasSize(2);
    assertThat(expect(0, "status", "Promoted: [ " + next + " ]")).doesNotContain("banned");
  }

  @Test
  void banLastsUntilTheServiceHasArrived() {
    cluster.holdStarts("web");
    expect(0, "resource move web");
    var unused = nodesOf("web");
    expect(0, "status", "web is banned from", "for a move");
    cluster.releaseStarts("web");
    assertThat(nodesOf("web")).hasSize(1);
    assertThat(expect(0, "status")).doesNotContain("banned");
  }

  @Test
  void serviceReturnsIfItsTargetIsLostOnTheWay() throws IOException {
    List<String> source = nodesOf("web");
    cluster.holdStarts("web");
    expect(0, "resource move web");
    assertThat(nodesOf("web")).doesNotContainAnyElementsOf(source);
    cluster.simulation().machine(source.contains("a") ? "b" : "a").powerOff();
    cluster.releaseStarts("web");
    cluster.waitUntil("web has returned", () -> nodesOf("web").equals(source));
  }

  @Test
  void moveThatWouldBeInVainIsRejected() throws IOException {
    expect(0, apply(FILE + "constraints: [{locate: web, on: a, score: 500}]\n") + " --wait=1min");
    expect(1, "resource move web", "the scores would take it back to a");
    expect(0, "node standby b --wait=1min");
    expect(1, "resource move web", "no other node can take web over");
    assertThat(nodesOf("web")).containsExactly("a");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 30})
  void moveThatOnlyARetryWouldAllowIsRejected(int secondsLater) throws IOException {
    String broken = failUntilItMoves("web");
    var unused = cluster.simulation().time.runUntil(() -> false, Duration.ofSeconds(secondsLater));
    String hint = "drover resource cleanup web";
    expect(1, "resource move web --dry-run", "no other node can take web over", hint);
    expect(1, "resource move web --wait=1min", "no other node can take web over", hint);
    assertThat(nodesOf("web")).hasSize(1).doesNotContain(broken);
    expect(0, "resource cleanup web");
    expect(0, "cluster wait");
    expect(0, "resource move web --wait=1min");
    assertThat(nodesOf("web")).containsExactly(broken);
  }

  @Test
  void groupDoesNotMoveToWhereAMemberHasFailed() throws IOException {
    expect(0, apply(FILE + SHOP) + " --wait=1min");
    String broken = failUntilItMoves("app");
    var unused = cluster.simulation().time.runUntil(() -> false, Duration.ofSeconds(30));
    expect(1, "resource move shop", "no other node can take shop over", "resource cleanup app");
    assertThat(nodesOf("app")).hasSize(1).doesNotContain(broken);
  }

  /** Returns the node that the resource has left. */
  private String failUntilItMoves(String resource) throws IOException {
    String node = nodesOf(resource).get(0);
    Path here = folder.resolve("services/" + resource + "." + node);
    Path there = here.resolveSibling(resource + (node.equals("a") ? ".b" : ".a"));
    while (!Files.exists(there)) {
      Files.delete(here);
      cluster.waitUntil("it runs again", () -> Files.exists(here) || Files.exists(there));
      var unused = nodesOf(resource);
    }
    return node;
  }

  @Test
  void banLastsWhileTheServiceStops() {
    List<String> source = nodesOf("web");
    cluster.holdStops("web");
    expect(0, "resource move web");
    expect(0, "node standby " + (source.contains("a") ? "b" : "a"));
    var unused = nodesOf("web");
    expect(0, "status --full", "web is banned from", "for a move");
    cluster.releaseStops("web");
    assertThat(nodesOf("web")).isEqualTo(source);
  }

  @Test
  void moveThatEndsWhereItBeganSaysSo() throws IOException {
    String other = nodesOf("web").contains("a") ? "b" : "a";
    String failure = "[ \"$1 $OCF_RESKEY_CRM_meta_on_node\" = 'start %s' ] && exit 1\ncase ";
    TestScripts.write(
        folder,
        "ocf/resource.d/test/service",
        TestScripts.SERVICE_AGENT.replace("case ", failure.formatted(other)));
    expect(1, "resource move web --wait=1min", "error: web is not where");
  }

  @Test
  void previewDoesNotWarnOfABanThatEndsByItself() {
    assertThat(expect(0, "resource move web --dry-run"))
        .doesNotContain("move-not-cleared", "single-node", "resource clear");
    expect(0, "resource ban web --dry-run", "move-not-cleared");
  }

  @ParameterizedTest
  @ValueSource(strings = {"resource ban web", "resource move web --for 2h"})
  void explicitBanStays(String command) {
    expect(0, command + " --wait=1min");
    assertThat(nodesOf("web")).hasSize(1);
    expect(0, "status --full", "web is banned from");
  }

  @Test
  void fileGetsNoBanThatNothingWouldEnd() {
    expect(65, "resource move web -f " + folder.resolve("cluster.yaml"), "needs a running cluster");
  }
}
