package dev.drover.cli.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.drover.cli.Drover;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code drover why} with files. */
class WhyCommandTest {
  private static final String PAIR =
      """
      options: {fencing-enabled: false}
      nodes: [n1, n2]
      resources:
        - primitive: web
          agent: ocf:heartbeat:Dummy
          options:
            target-role: Stopped
        - {primitive: db, agent: "ocf:heartbeat:Dummy"}
      constraints:
        - {locate: db, on: n1, score: -INFINITY}
        - {locate: db, on: n2, score: 50}
      """;

  private static final String WEB =
      """
      options: {fencing-enabled: false}
      nodes: [n1, n2]
      resources: [{primitive: web, agent: "ocf:acme:web", operations: {monitor: 10s}}]
      """;

  @TempDir Path folder;

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  private int why(String... arguments) {
    String[] all = new String[arguments.length + 1];
    all[0] = "why";
    System.arraycopy(arguments, 0, all, 1, arguments.length);
    return Drover.run(new PrintWriter(out), new PrintWriter(err), all);
  }

  private String writePair() throws IOException {
    return Files.writeString(folder.resolve("pair.yaml"), PAIR).toString();
  }

  @Test
  void answersBeginWithSentenceAndCitePositions() throws IOException {
    String file = writePair();
    assertEquals(0, why("web", file, "--full"), err::toString);
    assertEquals(
        """
        web does not run: it is disabled (target-role=Stopped).

        It would run:
          * without `target-role` of web (%1$s:7)
            $ drover resource enable web

        Nodes:
          NODE  SCORE  PART  REASON
          n1        0
          n2        0

        Because:
          * With target-role stopped, a resource stays stopped
            * A resource's target-role is what operators want it to be
              * target-role=Stopped (%1$s:7)
        """
            .formatted(file),
        out.toString());
  }

  @Test
  void scoresAndRulesAreLeftOutByDefault() throws IOException {
    assertEquals(0, why("db", writePair()), err::toString);
    assertEquals("db runs on n2: the constraint `db-on-n1` bans it from n1.\n", out.toString());
  }

  @Test
  void commandEndsStandbyOfNode() throws IOException {
    String text = PAIR.replace("[n1, n2]", "{n1: , n2: {attributes: {standby: true}}}");
    Path file = Files.writeString(folder.resolve("pair.yaml"), text);
    assertEquals(0, why("n2", file.toString()), err::toString);
    assertEquals(
        """
        n2 is in standby.

        It would run resources:
          * without `standby` of n2 (%1$s:2)
            $ drover node unstandby n2
        """
            .formatted(file),
        out.toString());
  }

  @Test
  void jsonContainsTheSame() throws IOException {
    String file = writePair();
    assertEquals(0, why("db", file, "--output-as=json"), err::toString);
    JsonNode json = new ObjectMapper().readTree(out.toString());
    assertEquals(
        "db runs on n2: the constraint `db-on-n1` bans it from n1.", json.at("/sentence").asText());
    assertEquals("51", json.at("/nodes/1/score").asText());
    assertTrue(out.toString().contains(file + ":10"), out::toString);
  }

  @Test
  void stepsOfScenariosAreExplained() {
    String scenario = "scenarios/validator-pair/active-node-loses-power.yaml";
    assertEquals(0, why("Ctz", scenario, "--at", "2"), err::toString);
    assertTrue(
        out.toString()
            .startsWith(
                "VIP2, a member of Ctz, does not run: pcmk1 was fenced at 0:00:31, because it did not answer, and it cannot share a node with Peer, which runs on pcmk2 (colocation `Ctz-with-Peer`)."),
        out::toString);
    assertTrue(out.toString().contains("(scenarios/validator-pair/cluster.yaml:"), out::toString);
    assertEquals(64, why("Ctz", scenario, "--at", "99"));
    assertTrue(err.toString().contains("found `99` after `--at`, expected a step"), err::toString);
  }

  @Test
  void positionsNameTheReport() throws IOException {
    byte[] content = PAIR.getBytes(StandardCharsets.UTF_8);
    Path report = folder.resolve("report.tar");
    try (TarArchiveOutputStream tar = new TarArchiveOutputStream(Files.newOutputStream(report))) {
      TarArchiveEntry entry = new TarArchiveEntry("today/configuration.yaml");
      entry.setSize(content.length);
      tar.putArchiveEntry(entry);
      tar.write(content);
      tar.closeArchiveEntry();
    }
    assertEquals(0, why("web", report.toString()), err::toString);
    assertTrue(
        out.toString().contains("(%s/today/configuration.yaml:7)".formatted(report)),
        out::toString);
  }

  @Test
  void oneFileIsExpected() throws IOException {
    writePair();
    Files.writeString(folder.resolve("other.yaml"), PAIR);
    assertEquals(64, why("web", folder.toString()));
    assertTrue(
        err.toString()
            .contains(
                "found 2 files in `%1$s`, expected one, such as `%1$s/other.yaml`, `%1$s/pair.yaml`"
                    .formatted(folder)),
        err::toString);
  }

  @Test
  void invalidQuestionsAreRejected() throws IOException {
    String file = writePair();
    assertEquals(64, why("wep", file));
    assertTrue(err.toString().contains("hint: did you mean `web`?"), err::toString);
    assertEquals(64, why("web", file, "--at", "1"));
    assertTrue(err.toString().contains("expected a scenario"), err::toString);
    assertEquals(64, why("web", "--at", "1"));
    assertEquals(66, why("web", folder.resolve("none.yaml").toString()));
  }

  private String whyAfter(String subject, String cluster, String events) throws IOException {
    String text =
        "scenario: faults\ncluster:\n%ssteps:\n  - when: [{time-passes: 1s}]\n  - when: [%s]\n"
            .formatted(cluster.indent(2), events);
    Path file = Files.writeString(folder.resolve("faults.yaml"), text);
    assertEquals(0, why(subject, file.toString()), err::toString);
    return out.toString();
  }

  @Test
  void lostPartnerIsNeitherPromotedNorInMaintenance() throws IOException {
    String cluster =
        """
        nodes: [n1, n2]
        witnesses: []
        resources:
          - clone: dbs
            options: {promotable: true}
            of: {primitive: db, agent: "systemd:db", roles: {promote: up, demote: down, query: role}}
          - {primitive: power, agent: "stonith:fence_acme", parameters: {pcmk_host_list: "n1,n2"}}
        """;
    assertThat(whyAfter("dbs", cluster, "{fence-device-fails: power}, {loses-power: n1}"))
        .startsWith("dbs may still be promoted: n1 has to be fenced first")
        .contains("$ drover stonith test power", "$ drover stonith confirm --it-is-off n1")
        .doesNotContain("maintenance");
  }

  @Test
  void lostMemberWithoutFencingIsNotCalledLeftRunning() throws IOException {
    assertThat(whyAfter("web", WEB + "witnesses: []", "{loses-power: n1}"))
        .contains("$ drover stonith confirm --it-is-off n1")
        .doesNotContain("left running");
  }

  @Test
  void cleanupIsOfferedOnceAndAfterTheRepair() throws IOException {
    String events =
        "{fails: {resource: web, operation: start, times: always}}, {dies: web}, {time-passes: 1m}";
    assertThat(whyAfter("web", WEB, events))
        .containsOnlyOnce("$ drover resource cleanup web")
        .containsSubsequence("fix the cause", "$ drover resource cleanup web");
  }
}
