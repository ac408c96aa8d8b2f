package dev.drover.cli.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.CommandCluster;
import dev.drover.protocol.OperatorRequest.ShowStatus;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/**
 * Simulated daemons on two nodes and a witness, with five services on {@code node1}. Their time
 * passes only while a test waits for it, so an incident stands still while the test looks at it.
 */
abstract class FiveServiceCluster {
  static final List<String> SERVICES = List.of("shop", "database", "mail", "queue", "wiki");

  private static final String FILE =
      """
      cluster: office
      defaults: {resource: {resource-stickiness: 100}}
      nodes: [node1, node2]
      resources:
        - group: shop
          members:
            - {primitive: address, agent: "ocf:test:service", operations: {monitor: 10s}}
            - {primitive: web, agent: "ocf:test:service", operations: {monitor: 10s}}
        - {primitive: database, agent: "ocf:test:service", operations: {monitor: 10s}}
        - {primitive: mail, agent: "ocf:test:service", operations: {monitor: 10s}}
        - {primitive: queue, agent: "ocf:test:service", operations: {monitor: 10s}}
        - {primitive: wiki, agent: "ocf:test:service", operations: {monitor: 10s}}
        - {primitive: outlets, agent: "stonith:fence_ring", parameters: {pcmk_host_list: node1 node2}}
      constraints:
        - {locate: shop, on: node1, score: 10}
        - {locate: database, on: node1, score: 10}
        - {locate: mail, on: node1, score: 10}
        - {locate: queue, on: node1, score: 10}
        - {locate: wiki, on: node1, score: 10}
      """;

  @TempDir Path folder;
  CommandCluster cluster;

  @BeforeEach
  void startCluster() throws Exception {
    cluster = new CommandCluster("office", folder, "node1", "node2", CommandCluster.WITNESS);
    cluster.simulation().monitorsReadiness = true;
    cluster.start();
    run("config apply " + Files.writeString(folder.resolve("cluster.yaml"), FILE) + " --wait=1min");
    run("cluster wait --ready 1min");
  }

  @AfterEach
  void stopCluster() {
    cluster.close();
    assertThat(cluster.unexpectedErrors()).isEmpty();
  }

  void run(String command) {
    assertThat(cluster.run("ann", List.of(command.split(" ")))).as(command).startsWith("0\n");
  }

  void pause(Duration time) throws IOException {
    cluster.access().timer().pause(time);
  }

  String readStatus() throws IOException {
    return cluster.client("ann").send(ShowStatus.full(true)).text();
  }

  ServiceRow rowOf(String service) throws IOException {
    return ServiceRow.allOf(StatusDocument.read(readStatus())).stream()
        .filter(row -> row.id().equals(service))
        .findFirst()
        .orElseThrow();
  }

  /** Turns {@code node1} off, and waits until the attempt to fence it has failed. */
  void loseNodeWithoutFencing() throws IOException {
    Files.createFile(Files.createDirectories(folder.resolve("power")).resolve("broken"));
    cluster.powerOff("node1");
    pause(Duration.ofSeconds(10));
    cluster.waitUntil("the fencing fails", () -> readStatus().contains("\"fencing-failed\""));
  }

  void repairFencing() throws IOException {
    Files.delete(folder.resolve("power/broken"));
    for (String service : SERVICES) {
      cluster.waitUntil(service + " runs", () -> rowOf(service).state() == ServiceState.RUNNING);
    }
  }
}
