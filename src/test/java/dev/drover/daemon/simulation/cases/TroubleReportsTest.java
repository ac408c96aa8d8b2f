package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.ClusterFile;
import dev.drover.daemon.simulation.CommandCluster;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.SimulatedMachine;
import dev.drover.daemon.simulation.Step;
import dev.drover.transport.peer.OperatorRole;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a running cluster begins its explanations with the trouble. */
class TroubleReportsTest {
  private static final Pattern FENCING_TIME =
      Pattern.compile("will be fenced at (\\S+) (\\S+) unless it returns");

  private static final String UNIT =
      """
      options: {fencing-enabled: false}
      nodes: [n1, n2]
      witnesses: []
      resources:
        - {primitive: web, agent: "systemd:web", operations: {monitor: 5s}}
        - {primitive: front, agent: "ocf:test:service", parameters: {password: open-sesame}}
        - {primitive: other, agent: "ocf:test:service"}
      constraints:
        - {order: [start web, start front]}
      """;

  private static ScriptedCluster start(int members) {
    Setup setup = Setup.of(members, 0);
    return new ScriptedCluster(setup).start(new ClusterFile(setup).edit("prefer=n1").text());
  }

  private static String firstLineOfWhy(ScriptedCluster cluster, String member, String subject) {
    return cluster
        .sendTo(member, "why", Map.of("subject", subject, "as", "brief"))
        .text()
        .lines()
        .findFirst()
        .orElseThrow();
  }

  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void frozenDaemonIsToldOnceWithTheTimeOfItsFencing(int members) {
    try (ScriptedCluster cluster = start(members)) {
      Instant frozen = cluster.simulation.startTime.plus(cluster.now());
      cluster.beginFor(Step.Kind.PAUSE_DAEMON, "n1", Duration.ofMinutes(5));
      cluster.runFor(Duration.ofSeconds(15));

      String status = cluster.sendTo("n2", "status", Map.of()).text().replaceAll("\\s+", " ");
      String why = firstLineOfWhy(cluster, "n2", "web");

      assertThat(status)
          .contains("its daemon does not respond")
          .containsPattern(FENCING_TIME)
          .doesNotContain("is reachable");
      assertThat(why).startsWith("The state of web on n1 is unknown: n1 has been unreachable");
      assertThat(firstLineOfWhy(cluster, "n2", "n1")).containsPattern(FENCING_TIME);
      assertThat(cluster.sendTo("n2", "why", Map.of("subject", "web")).text())
          .contains("What to do:\n    $ ssh 10.0.0.1 journalctl");

      var announced = FENCING_TIME.matcher(why).results().findFirst().orElseThrow();
      Instant time = Instant.parse(announced.group(1) + "T" + announced.group(2));
      assertThat(time).isBetween(frozen.plusSeconds(44), frozen.plusSeconds(48));
    }
  }

  @Test
  void memberWithoutQuorumSaysWhatItWaitsFor() {
    try (ScriptedCluster cluster = start(3)) {
      cluster.cutPower("n1");
      cluster.cutPower("n2");
      cluster.awaitProblem("There is no quorum");

      assertThat(firstLineOfWhy(cluster, "n3", "web"))
          .isEqualTo(
              "web may still run on n1: n1 and n2 are unreachable; there is no quorum (1 of 3 votes): no service is started, moved or recovered until more members are back.");
    }
  }

  @Test
  void memberWithoutQuorumProposesNoChangeOfTheConfiguration() {
    try (ScriptedCluster cluster = start(3)) {
      cluster.cutPower("n2");
      cluster.cutPower("n3");
      cluster.awaitProblem("There is no quorum");
      cluster.runFor(Duration.ofMinutes(1));

      assertThat(cluster.sendTo("n1", "why", Map.of("subject", "web", "as", "brief")).text())
          .startsWith("web does not run: n2 and n3 are unreachable")
          .doesNotContain("It would run");
    }
  }

  @Test
  void eventsHaveTheWordsOfWhy() {
    try (ScriptedCluster cluster = start(3)) {
      cluster.cutPower("n1");
      cluster.awaitRunningElsewhere("web", "n1");
      cluster.awaitIdle();

      assertThat(cluster.events()).contains("it does not answer)").doesNotContain("peer is");
      assertThat(cluster.succeed("why", Map.of("subject", "n1", "as", "json")))
          .contains("because it did not answer")
          .doesNotContain("peer is");
    }
  }

  @Test
  void journalOfFailedUnitGoesOnlyToOperators(@TempDir Path folder) throws Exception {
    try (CommandCluster cluster = CommandCluster.withSimulatedAgents(Setup.of(2, 0), folder)) {
      cluster.addOperator("bob", OperatorRole.READ);
      cluster.start();
      for (SimulatedMachine machine : cluster.simulation().machines()) {
        machine.services.failingTasks.add("start:web");
        machine.units.journals.put(
            "web.service",
            "no file on %s \u001b[2J\nlogin with open-sesame\n".formatted(machine.name));
      }
      Path file = Files.writeString(folder.resolve("unit.yaml"), UNIT);
      assertThat(cluster.run("ann", List.of("config", "apply", "--force", file.toString())))
          .startsWith("0\n");
      cluster.waitUntil(
          "web has failed on both nodes",
          () ->
              cluster.log().contains("web on n1: start failed")
                  && cluster.log().contains("web on n2: start failed"));

      for (String subject : List.of("web", "front")) {
        assertThat(cluster.run("ann", List.of("why", subject)))
            .contains(
                "The journal of web.service on n1",
                "  login with ***\n  no file on n1 \\x1b[2J",
                "no file on n2")
            .doesNotContain("open-sesame");
      }
      assertThat(cluster.run("ann", List.of("why", "other"))).doesNotContain("journal");
      assertThat(cluster.run("bob", List.of("why", "web")))
          .startsWith("0\n")
          .contains("web does not run")
          .doesNotContain("no file", "role");
      assertThat(cluster.run("ann", List.of("events")) + cluster.log()).doesNotContain("no file");
    }
  }
}
