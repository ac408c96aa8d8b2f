package dev.drover.cli.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.change.ClusterStore;
import dev.drover.cli.Drover;
import dev.drover.daemon.simulation.CommandCluster;
import dev.drover.protocol.OperatorRequest.ApplyConfiguration;
import dev.drover.protocol.OperatorRequest.ConfigurationFile;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Two nodes and a witness with simulated daemons, on which tests run the command line. */
abstract class SignerAndWebCluster {
  static final String SIGNER =
      "  - {primitive: signer, agent: \"ocf:test:service\", operations: {monitor: 10s}}\n";
  static final String WEB = SIGNER.replace("signer", "web");
  static final String DEVICE =
      "  - {primitive: switch, agent: \"stonith:fence_ring\", parameters: {pcmk_host_list: a b}}\n";
  static final String HEAD =
      """
      cluster: ring
      defaults: {resource: {resource-stickiness: 1, x-suppress-signer-without-handover: a test}}
      nodes: [a, b]
      resources:
      """;
  static final String FILE = HEAD + DEVICE + SIGNER + WEB;
  static final String GROUPED =
      HEAD
          + DEVICE
          + WEB
          + "  - {group: all, members: [{primitive: signer, agent: \"ocf:test:service\"}]}\n";
  static final String SHOP =
      """
        - group: shop
          members:
            - {primitive: db, agent: "ocf:test:service"}
            - {primitive: app, agent: "ocf:test:service"}
      """;

  @TempDir Path folder;
  CommandCluster cluster;

  @BeforeEach
  void start() throws Exception {
    cluster = new CommandCluster("ring", folder, "a", "b", CommandCluster.WITNESS);
    cluster.start();
    expect(0, apply(FILE) + " --wait=1min");
  }

  @AfterEach
  void stop() {
    cluster.close();
    assertThat(cluster.unexpectedErrors()).isEmpty();
    assertThat(folder.resolve("twice")).doesNotExist();
  }

  /** Returns {@link #FILE} with further keys for the signer. */
  static String withSigner(String keys) {
    return FILE.replace("primitive: signer,", "primitive: signer, " + keys + ",");
  }

  String apply(String text) throws IOException {
    return "config apply " + Files.writeString(folder.resolve("cluster.yaml"), text);
  }

  /** Stores a text as the commands of 0.7.0 do. */
  void storeAsOlderCommand(String text) throws IOException {
    try (ClusterStore store = cluster.client("ann").openStore(false)) {
      store.send(
          new ApplyConfiguration(new ConfigurationFile("cluster.yaml", text, false, false), -1));
    }
  }

  String expect(int exitCode, String command, String... parts) {
    return expectOf("ann", exitCode, command, parts);
  }

  String expectOf(String operator, int exitCode, String command, String... parts) {
    String output = cluster.run(operator, List.of(command.split(" "))).replaceAll("\\s+", " ");
    assertThat(output).as(command).startsWith(exitCode + " ");
    List.of(parts).forEach(part -> assertThat(output).as(command).contains(part));
    return output;
  }

  /** Runs a command with an event at a {@linkplain InterleavedAccess moment}. */
  String runInterleaved(String command, String moment, InterleavedAccess.Event event) {
    StringWriter out = new StringWriter();
    PrintWriter writer = new PrintWriter(out);
    String[] words = (command + " --site " + folder.resolve("ann.yaml")).split(" ");
    int exitCode =
        Drover.run(new InterleavedAccess(cluster.access(), moment, event), writer, writer, words);
    return (exitCode + " " + out).replaceAll("\\s+", " ");
  }

  /** Returns the nodes on which a resource runs after the cluster has had time to act. */
  List<String> nodesOf(String resource) {
    var unused = cluster.simulation().time.runUntil(() -> false, Duration.ofSeconds(5));
    return List.of("a", "b").stream()
        .filter(node -> Files.exists(folder.resolve("services/" + resource + "." + node)))
        .toList();
  }
}
