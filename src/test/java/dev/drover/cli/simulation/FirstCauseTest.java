package dev.drover.cli.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.Drover;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the timeline and {@code drover why} name the cause that began a chain. */
class FirstCauseTest {
  private static final String INPUTS = "src/test/resources/explanations/causes/";
  private static final String FAILOVER = "scenarios/validator/failover.yaml";

  @TempDir private Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '~',
      textBlock =
          """
          why db @moved-role.yaml | db is promoted on node2: an operator moved the promoted role to node2. | check the replication
          why web @on-fail.feature | `on-fail: fence` prevents its restart: fencing is disabled | stonith
          why web @no-quorum.feature | * first bring back node1 or another voter | stonith confirm
          why address @proxy-dies.feature | it moved there at 0:00:15, after haproxy failed on node1 | colocated
          simulate --timeline @proxy-dies.feature | 0:00:15 start address node2 it moves from node1, because haproxy failed on node1 | a running instance
          why address @proxy-dies.feature --at 1 | it started there, because the scores were equal and node1 comes first by name | highest
          simulate --timeline @split.feature | Still running on node1, but as node2 sees it: | Not Running
          why web @follows-a-move.yaml | after an operator moved db from node1 | colocated
          why node1 @drained.feature --rules @drain | node1 is in standby because of the rule "A node on which a service failed is drained" | attribute set
          why validator scenarios/ethereum-validator/client-outlasts-its-beacon-node.yaml | beacon is banned: it failed 2 times on pcmk1 | execution cannot
          why signer scenarios/role-commands/another-signer-is-detected.yaml | after a failure on ash | (ok)
          why new scenarios/migration/competes-with-a-start.yaml | new needs the capacity of old, which may stop only after new has started | cannot run
          why small scenarios/placement/large-resource-first.yaml | a lacks capacity | already
          simulate --timeline scenarios/guests/connected-guest-moves-live.yaml | migrate from machine b it moves from a | may run only once
          simulate --timeline scenarios/clones/fewer-than-clone-min.yaml | stop web a dbs must start first with at least | stop web a no more
          simulate --timeline scenarios/tickets/fence-the-promoted.yaml | ticket was revoked | deadman
          simulate --timeline scenarios/fencing/priority-delay.yaml | fence a as b sees it, a does not answer | peer is
          simulate --timeline scenarios/migration/target-is-lost-before-arrival.yaml | stop vm a it moves to c, because a is in standby | the fencing of b
          why after scenarios/groups/blocked-member-of-an-instance.yaml | because of the start of second:1 on b | first
          why web @unhealthy.feature | $ drover node attribute n1 '#health-disk=' | attribute unset
          simulate --timeline @mail.feature:17 | its probe on mx2 failed | monitor
          simulate --timeline @mail.feature:20 | it moves to mx2, because postfix cannot run on mx1 | cannot follow
          simulate --timeline @mail.feature:26 | it moves to mx2, because of an operator's move | by a command
          simulate --timeline @mail.feature:26 | mx1 leaves standby | gets
          why disk @mail.feature:33 | disk runs on mx1: it has been there since | runs on mx1: mx2
          simulate --timeline scenarios/promotion/demotion-fails-and-blocks.yaml | (its demotion has failed) | its stop
          explore @three-members.yaml | n1 has to be fenced first, because it does not answer | peer is
          explore --output-as=json @three-members.yaml | because it does not answer | peer is
          """)
  void namesTheCause(String command, String cause, String misleading) {
    assertThat(run(command.replace("@", INPUTS))).contains(cause).doesNotContain(misleading);
  }

  @Test
  void timelinePageAndWhyHaveOneClockAndOneDowntime() {
    String downtime =
        run("simulate --timeline " + FAILOVER)
            .lines()
            .filter(line -> line.startsWith("Downtime: "))
            .findFirst()
            .orElseThrow();
    String fenced = "node1 was fenced at 0:00:13, because it did not answer";

    assertThat(run("why validator --full " + FAILOVER))
        .contains(fenced, downtime)
        .doesNotContain("2026-");
    assertThat(run("simulate --output-as=html " + FAILOVER))
        .contains(
            fenced,
            downtime.substring("Downtime: ".length()),
            "it moves from node1, because node1 was fenced (it did not answer)");
  }

  @Test
  void jsonHasTheSameWordsWithDates() {
    assertThat(run("why validator --output-as=json " + FAILOVER))
        .contains("node1 was fenced at 2026-01-01 00:00:13Z, because it did not answer");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          fence node1 | peer is no longer part of the cluster
          fence node1 | node1 does not answer
          start validator on node2 | a completed handover
          start validator on node2 | it moves from node1
          stop follower on node2 | they cannot share a node
          """)
  void formerAndPresentReasonsPassAStrictTest(String action, String reason) throws IOException {
    Path feature =
        Files.writeString(
            folder.resolve("reason.feature"),
            """
            Feature: Reasons
              Scenario: The active machine fails
                Given the cluster in "%s"
                When node "node1" loses power
                Then the reason for "%s" contains "%s"
            """
                .formatted(
                    Path.of("scenarios/validator/cluster.yaml").toAbsolutePath(), action, reason));

    assertThat(run("test --strict " + feature)).startsWith("1 scenario passed");
  }

  @Test
  void nameThatIsTooLongIsRejectedWithTheLimit() throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("long.yaml"),
            "nodes: [a]\nresources: [{primitive: %s, agent: 'systemd:a'}]"
                .formatted("w".repeat(201)));

    assertThat(run("cluster verify " + file))
        .contains("a name of 201 characters, expected at most 200");
  }

  @Test
  void tooManyRulesAreCountedBeforeAnyIsCompiled() throws IOException {
    Files.writeString(folder.resolve("policy.yaml"), "");
    Path stage = Files.createDirectory(folder.resolve("4-place"));
    for (String file : new String[] {"a", "b"}) {
      StringBuilder rules = new StringBuilder();
      for (int i = 0; i < 5001; i++) {
        rules.append("rule \"").append(file).append(i).append("\"\nwhen\n  Unknown()\nthen\nend\n");
      }
      Files.writeString(stage.resolve(file + ".drl"), rules);
    }

    assertThat(run("rules check " + folder))
        .contains("(10002 of the policy, and")
        .doesNotContain("Unknown");
  }

  @ParameterizedTest
  @CsvSource({"nginx, true", "postgresql, false", "unknown, false"})
  void onlyAddressesAndProxiesAreLedToFailoverWithoutFencing(String unit, boolean isLed)
      throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("pair.yaml"),
            """
            nodes: [node1, node2]
            witnesses: []
            options: {fencing-enabled: false, no-quorum-policy: ignore}
            resources:
              - {primitive: address, agent: "ocf:heartbeat:IPaddr2", parameters: {ip: 192.0.2.10}}
              - {clone: servers, of: {primitive: server, agent: "systemd:%s"}}
            """
                .formatted(unit));

    String report = run("cluster verify " + file);

    assertThat(report).contains("never fails over").doesNotContain("take them over");
    assertThat(report.contains("Fail over without fencing")).isEqualTo(isLed);
  }

  private static String run(String command) {
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text, true);
    Drover.run(out, out, command.split(" "));
    return text.toString().replaceAll(" +", " ");
  }
}
