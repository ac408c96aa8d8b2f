package dev.drover.daemon.command;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.format.InputException;
import dev.drover.format.yaml.ClusterFileReader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Shows which configurations a running cluster rejects because it cannot reach their nodes. */
class UnsupportedRemoteNodeCheckTest {
  private static void checkResource(String resource) throws InputException {
    String text = "cluster: c\nnodes: [a, b]\nresources:\n  - " + resource + "\n";
    ConfigurationCommandHandler.rejectRemoteNodes(
        ClusterFileReader.read(text, "c.yaml").configuration());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{primitive: vm, agent: 'ocf:heartbeat:VirtualDomain', options: {remote-node: g}}"
            + "|`g` of `vm` is a guest node",
        "{primitive: far, agent: 'ocf:pacemaker:remote'}|`far` is a connection to a remote node",
        "{bundle: box, container: {engine: podman, image: i}, network: {ip-range-start: 192.0.2.9},"
            + " of: {primitive: web, agent: 'ocf:heartbeat:Dummy'}}"
            + "|the resource in the bundle `box` runs on a guest node"
      },
      quoteCharacter = '"')
  void remoteAndGuestNodesAreRejected(String more, String why) {
    String said =
        String.valueOf(
            assertThrows(IllegalArgumentException.class, () -> checkResource(more)).getMessage());
    assertTrue(said.contains(why), said);
    assertTrue(
        said.contains("hint: run `drover agent` on that machine to make it a worker node"), said);
  }

  @Test
  void nodesThatRunDroverAreAccepted() {
    assertDoesNotThrow(() -> checkResource("{primitive: web, agent: 'ocf:heartbeat:Dummy'}"));
  }
}
