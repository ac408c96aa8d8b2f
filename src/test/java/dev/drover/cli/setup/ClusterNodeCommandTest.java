package dev.drover.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drover.cli.common.CommandSender;
import dev.drover.client.ClusterAccess;
import dev.drover.client.CommandClient;
import dev.drover.client.RecordingClient;
import dev.drover.daemon.TestCluster;
import dev.drover.levels.TestLevel;
import dev.drover.protocol.OperatorRequest.ChangeNodes;
import dev.drover.transport.peer.NodeList;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration;
import dev.drover.transport.peer.SiteFileWriter;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what {@code drover cluster node} tells the operator. */
@ResourceLock(TestCluster.SECOND_LOCK)
@Tag(TestLevel.REAL)
class ClusterNodeCommandTest extends ClusterCommandTestBase {
  private static final String CONFIGURATION =
      """
      cluster: ring
      nodes: [a, box]
      options: {fencing-enabled: false}
      resources:
        - {primitive: web, agent: "ocf:test:service"}
      """;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "node add dave",
        "node replace bob dave",
        "node remove bob",
        "node cancel",
        "node list",
        "operator add ann --role operate"
      })
  void explainsAWrongDirectory(String command) {
    assertThat(run(("cluster " + command + " " + temp.resolve("shp")).split(" "))).isEqualTo(65);
    assertThat(run(("cluster " + command + " " + temp).split(" "))).isEqualTo(65);

    assertThat(err.toString())
        .containsSubsequence(
            "shp: found no directory, expected the directory that `drover cluster init` created",
            "hint: name it with `--directory`",
            temp + ": found no `operator/site.yaml`");
  }

  @Test
  void explainsThatTheDirectoryOfANodeCannotIssueCertificates() {
    String alice = createCluster().resolve("alice").toString();

    assertThat(run("cluster", "node", "add", "dave=127.0.0.1:7810", alice)).isEqualTo(66);
    assertThat(err.toString())
        .containsSubsequence("authority.key: file not found", "hint: name the directory");
  }

  @Test
  void explainsAMissingSiteFile() {
    String site = temp.resolve("site.yaml").toString();

    assertThat(run("cluster", "node", "list", "--site", site)).isEqualTo(65);
    assertThat(err.toString())
        .containsSubsequence(site + ": found no such file", "hint: name one with `--site`");
  }

  @Test
  void advisesOnlyWhatRemainsToDo() throws Exception {
    try (TestCluster cluster = new TestCluster(temp, "a")) {
      SiteConfiguration operator = cluster.site("ann", PeerRole.OPERATOR);
      String site =
          Files.writeString(temp.resolve("ann.yaml"), SiteFileWriter.write(operator)).toString();
      cluster
          .start("a")
          .applyConfiguration(CONFIGURATION + "constraints: [{locate: web, on: box, score: 5}]\n");
      try (NodeChangeClient client =
          new NodeChangeClient(
              new CommandSender(
                  new CommandClient(operator), new PrintWriter(out), new PrintWriter(err)),
              null,
              Duration.ZERO)) {
        client.send(new ChangeNodes(null, new NodeList.NewNode("box", null, 1000), true, true));

        assertThatThrownBy(() -> client.awaitArrival("box", true))
            .hasMessageContaining("has not ended within 0 s");
        assertThat(err.toString())
            .contains("`box` was started")
            .doesNotContainIgnoringCase("copy its");
        assertThatThrownBy(() -> client.awaitArrival("box", false))
            .hasMessageContaining("has not ended within 0 s");
        assertThat(err.toString()).containsIgnoringCase("copy its directory");

        assertThat(NodeListing.toJson(client.nodes())).contains("\"change\" : \"joining\"");
        assertThat(NodeListing.toText(client.nodes(), ""))
            .startsWith("a: member at ")
            .endsWith("\nbox: worker node");
        try (var recordings = new RecordingClient(ClusterAccess.NETWORK, operator, false)) {
          assertThat(recordings.list(Instant.MIN).nodesChangedAt()).isPositive();
        }

        client.printRemoval("box", "box");
        assertThat(out.toString())
            .containsSubsequence("the former `box`", "does not become the new `box`");
      }

      assertThat(run("cluster", "node", "cancel", "--site", site)).as(this::allOutput).isZero();
      assertThat(out.toString()).contains("Removed `box`", "in use, run `systemctl disable");
      assertThat(err.toString())
          .containsSubsequence(
              "constraints or fencing levels refer to it", "`drover cluster node remove box`")
          .doesNotContain("expected the name of a node");

      cluster.applyConfiguration(CONFIGURATION);
      assertThat(run("cluster", "node", "remove", "box", "--site", site)).isZero();
      assertThat(run("config", "show", "--site", site)).isZero();
      assertThat(out.toString()).contains("nodes: [a]");
    }
  }
}
