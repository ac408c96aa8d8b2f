package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.daemon.simulation.Operator;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.Step;
import dev.drover.levels.TestLevel;
import dev.drover.model.Score;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.LocationRequest;
import dev.drover.protocol.OperatorRequest.ChangeLocation;
import dev.drover.protocol.OperatorRequest.Encoded;
import dev.drover.protocol.OperatorRequest.OverrideConfiguration;
import dev.drover.state.OperatorRevocation;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Sends the commands of operators to a running cluster. */
@Tag(TestLevel.SWEEPS)
class OperatorCommandsTest {
  private static final Map<String, String> MOVE_TO_N2 =
      Map.of("kind", "PLACE", "subject", "web", "name", "n2", "value", "INFINITY");

  private static Map<String, String> with(Map<String, String> arguments, String key, String value) {
    Map<String, String> extended = new TreeMap<>(arguments);
    extended.put(key, value);
    return extended;
  }

  private static Map<String, String> file(String text) {
    return Map.of("name", "c.yaml", "text", text);
  }

  private static void assertRefused(int exitCode, String text, CommandResponse response) {
    assertEquals(exitCode, response.exitCode(), response::text);
    assertTrue(response.text().contains(text), response::text);
  }

  @Test
  void onlyLeaderWithMajorityConfirmsThatNothingHasChanged() {
    try (ScriptedCluster cluster = ScriptedCluster.started(3)) {
      String index = cluster.succeed("config-index", Map.of());
      assertEquals(index, cluster.succeed("config-index-confirmed", Map.of()));
      assertEquals(index, cluster.succeed("config-index", Map.of()));

      String leader = cluster.awaitLeader();
      cluster.begin(Step.Kind.ISOLATE, leader);

      assertEquals(index, cluster.sendTo(leader, "config-index", Map.of()).text());
      assertEquals(
          CommandResponse.UNAVAILABLE,
          cluster.sendTo(leader, "config-index-confirmed", Map.of()).exitCode());
    }
  }

  @Test
  void configurationIsAppliedOnlyWithExpectedIndexAndValidText() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      String text = cluster.configuration();
      String index = cluster.succeed("config-index", Map.of());
      for (String member : cluster.simulation.setup.memberNames()) {
        assertRefused(
            1,
            "the configuration has index `" + index + "`, expected `1`",
            cluster.sendTo(member, "config-apply", with(file(text), "expected", "1")));
        CommandResponse invalid =
            cluster.sendTo(member, "config-apply", file(text.replace("10s", "soon")));
        assertRefused(CommandResponse.INVALID, "c.yaml:6:", invalid);
        assertRefused(CommandResponse.INVALID, "`soon`", invalid);
      }
      assertEquals(index, cluster.succeed("config-index", Map.of()));
      assertEquals(text, cluster.sendTo("n2", "config-show", Map.of()).text());

      String next =
          cluster.succeed("config-apply", with(file(text + "# changed\n"), "expected", index));
      assertTrue(Long.parseLong(next) > Long.parseLong(index));
    }
  }

  @Test
  void maskIsAcceptedOnlyFromBackup() {
    try (ScriptedCluster cluster = ScriptedCluster.started(1)) {
      Map<String, String> masked =
          file(
              cluster
                  .configuration()
                  .replace("options: {priority: 10}", "parameters: {password: \"***\"}"));
      assertRefused(
          CommandResponse.INVALID,
          "the mask `***` in `password`",
          cluster.send("config-apply", with(masked, "force", "")));
      cluster.succeed("config-apply", with(masked, "restored", ""));
    }
  }

  @Test
  void standbyAndBanMoveResourceUntilTheyAreCleared() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      Map<String, String> standby =
          Map.of("kind", "NODE_ATTRIBUTE", "subject", "n1", "name", "standby");
      cluster.succeed("amend", with(standby, "value", "on"));
      cluster.awaitRunning("web", "n2");
      cluster.awaitIdle();
      assertTrue(cluster.status().contains("Node n1: standby"), cluster::status);
      assertEquals(
          "Nothing that runs would change.",
          cluster.succeed("config-plan", file(cluster.configuration())));
      cluster.succeed("amend", standby);
      cluster.awaitRunning("web", "n1");

      cluster.succeed(
          "amend", Map.of("kind", "PLACE", "subject", "web", "name", "n1", "value", "-INFINITY"));
      cluster.awaitRunning("web", "n2");
      assertRefused(
          CommandResponse.INVALID, "`wep`", cluster.send("clear", Map.of("resource", "wep")));
      cluster.succeed("clear", Map.of("resource", "web"));
      cluster.awaitRunning("web", "n1");
      cluster.assertFenced();
    }
  }

  @Test
  void cleanupForgetsFailure() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      Map<String, String> full = Map.of("full", "");
      cluster.machine("n1").services.kill("web");
      cluster.awaitRunning("web", "n1");
      assertThat(cluster.succeed("status", full)).contains("fail-count=1");

      assertRefused(
          CommandResponse.INVALID,
          "hint: did you mean `web`?",
          cluster.send("cleanup", Map.of("resource", "wep")));
      cluster.succeed("cleanup", Map.of("resource", "web"));
      cluster.awaitIdle();

      assertThat(cluster.succeed("status", full)).doesNotContain("fail-count");
      String events = cluster.events();
      int failed = events.indexOf("web on n1: monitor failed (exit 7, not running)");
      assertTrue(failed > 0, events);
      assertTrue(failed < events.indexOf("web on n1: stop succeeded", failed), events);
      assertTrue(failed < events.indexOf("cleanup of web by "), events);
    }
  }

  @Test
  void temporaryMoveExpiresUnderAnotherLeader() {
    try (ScriptedCluster cluster = ScriptedCluster.started(3)) {
      cluster.succeed("amend-for", with(MOVE_TO_N2, "for", "30000"));
      assertTrue(cluster.status().contains("web is moved to n2 until "), cluster::status);
      cluster.awaitRunning("web", "n2");

      cluster.shutDown(cluster.awaitLeader());

      String end = "drover: web is no longer moved to or banned from n2, because that has expired";
      assertFalse(cluster.events().contains(end), cluster::events);
      cluster.await("the move has expired", () -> cluster.events().contains(end));
      assertFalse(cluster.status().contains("web is moved to n2"), cluster::status);
      cluster.assertFenced();
    }
  }

  @Test
  void movesOfPacemakerAreNamedAndCleared() {
    String cib =
        """
        <cib><configuration>
          <crm_config><cluster_property_set id="o">
            <nvpair id="o-1" name="stonith-enabled" value="false"/>
          </cluster_property_set></crm_config>
          <nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes>
          <resources><primitive id="web" class="ocf" provider="simulated" type="service"/></resources>
          <constraints>
            <rsc_location id="cli-prefer-web" rsc="web" role="Started" node="n1" score="INFINITY"/>
          </constraints>
        </configuration><status/></cib>
        """;
    try (ScriptedCluster cluster = new ScriptedCluster(Setup.of(2, 0))) {
      cluster.boot("n1", "n2");
      cluster.awaitLeader();
      cluster.succeed("config-apply", Map.of("name", "c.xml", "text", cib));
      cluster.awaitRunning("web", "n1");

      ChangeLocation simulation =
          new ChangeLocation(new LocationRequest("web", "n2", Score.INFINITY, null, null), true);
      assertThat(
              cluster.succeed(simulation.encode().verb(), simulation.encode().arguments().values()))
          .contains("\nwarning: `web` does not move to `n2` for now");
      String answer = cluster.succeed("amend", MOVE_TO_N2);
      assertTrue(
          answer.endsWith(
              "\n`web` does not move to `n2` for now: the constraint `cli-prefer-web` pins `web` to `n1`\nhint: `drover resource clear web` removes this obstacle"),
          answer);
      cluster.awaitStatus("web is pinned to n1 by `cli-prefer-web`");

      cluster.succeed("clear", Map.of("resource", "web"));
      assertEquals(
          cib.replaceFirst(" *<rsc_location.*\n", ""), cluster.succeed("config-show", Map.of()));
      assertTrue(cluster.succeed("amend", MOVE_TO_N2).matches("\\d+"));
      cluster.awaitRunning("web", "n2");
    }
  }

  @Test
  void newRulesSkipUnreachableMemberOnlyOnRequest() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2, Setup.Feature.WITNESS)) {
      cluster.succeed("policy-apply", Map.of());
      cluster.cutPower("n2");
      cluster.awaitLog("n2: fencing succeeded");

      CommandResponse refused = cluster.send("policy-apply", Map.of());
      assertRefused(CommandResponse.UNAVAILABLE, "`n2` is unreachable, but every", refused);
      assertRefused(CommandResponse.UNAVAILABLE, "hint: use `--skip-offline`", refused);

      cluster.succeed("policy-apply", Map.of("skip-missing", ""));
      assertTrue(cluster.events().contains(": applied the built-in rules"), cluster::events);
      assertTrue(cluster.status().contains("Last change:"), cluster::status);
    }
  }

  @Test
  void memberWithoutLeaderShowsLastKnownStatus() {
    try (ScriptedCluster cluster = ScriptedCluster.started(2)) {
      cluster.breakFencing();
      cluster.cutPower("n1");
      cluster.awaitStatus(
          "n1 could not be fenced (`power`: off skipped: the device failed a query");

      String status = cluster.status();
      assertTrue(status.contains("Leader: none"), status);
      assertTrue(status.contains("1 of 2 votes"), status);
      assertTrue(status.contains("Node n1: UNCLEAN (offline)"), status);
      assertTrue(status.contains("$ drover stonith confirm --it-is-off n1\n"), status);
      String json = cluster.send("status", Map.of("as", "json")).text();
      assertFalse(json.contains("\"coordinator\""), json);
      assertTrue(json.contains("\"present\" : 1"), json);
      assertTrue(json.contains("\"quorate\" : false"), json);
      assertEquals(CommandResponse.UNAVAILABLE, cluster.send("config-index", Map.of()).exitCode());
    }
  }

  @Test
  void leaderRejectsARemovedOperatorWhomAFollowerStillAdmits() {
    try (ScriptedCluster cluster = ScriptedCluster.started(3)) {
      String leader = cluster.awaitLeader();
      String follower = cluster.awaitFollower();
      cluster.begin(Step.Kind.BLOCK_REPLICATION, follower);
      Encoded removal = new OverrideConfiguration(OperatorRevocation.of("rita")).encode();
      assertTrue(cluster.sendTo(leader, removal.verb(), removal.arguments().values()).succeeded());

      CompletableFuture<CommandResponse> response = new CompletableFuture<>();
      cluster.simulation.operator.send(
          follower,
          "rita",
          "amend",
          Operator.nodeAttribute("n1", "standby", "true"),
          response::complete);
      cluster.await("a response", response::isDone);

      assertTrue(
          response.join().text().startsWith("the operator `rita` was removed"),
          response.join().text());
    }
  }
}
