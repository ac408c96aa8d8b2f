package dev.drover.cli.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.TestScripts;
import dev.drover.levels.TestLevel;
import java.io.IOException;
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
