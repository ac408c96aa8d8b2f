package dev.drover.model.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drover.format.InputException;
import dev.drover.format.InputException.InputProblem;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.status.ClusterState;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests where the mark is rejected, and that it has no effect there in stored input. */
class SafeToRunTwiceTest {
  private static final String ADDRESS =
      "{primitive: ip, agent: 'ocf:heartbeat:IPaddr2', options: {MARK}}";

  private static String file(String resource) {
    return "options: {fencing-enabled: false}\nnodes: [a, b]\nresources: [%s]\n"
        .formatted(resource)
        .replace("MARK", SafeToRunTwice.OPTION + ": true");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "{primitive: s, agent: 'ocf:heartbeat:Filesystem', options: {MARK}} | a file system",
        "{primitive: s, agent: 'systemd:srv.mount', options: {MARK}} | a file system",
        "{clone: c, options: {promotable: true}, of: {primitive: s, agent: 'ocf:x:y', options: {MARK}}} | a promotable clone",
        "{clone: c, options: {promotable: true}, of: {group: g, members: [{primitive: s, agent: 'ocf:x:y', options: {MARK}}]}} | a promotable clone",
        "{clone: c, options: {promotable: true}, of: {primitive: s, agent: 'systemd:s', options: {MARK}, roles: {promote: p, demote: d, query: q}}} | role commands",
        "{primitive: s, agent: 'systemd:s', options: {MARK}, checks: {c: {command: x, advances-within: 30s}}} | a block height",
        "{primitive: s, agent: 'systemd:s', options: {MARK}, checks: {c: {command: x, attribute: block-height}}} | a block height",
        "{group: g, options: {MARK}, members: [{primitive: s, agent: 'systemd:s'}]} | only on primitives"
      })
  void markIsRejectedInNewInputAndDisregardedInStoredInput(String resource, String expected)
      throws InputException {
    String text = file(ADDRESS + ", " + resource);
    assertThatThrownBy(() -> ClusterFileReader.read(text, "c.yaml"))
        .hasMessageContaining(expected)
        .hasMessageNotContaining("c.yaml:1:1");

    List<InputProblem> warnings = new ArrayList<>();
    Configuration stored =
        ClusterFileReader.readStored(text, "c.yaml", warnings::add).configuration();
    assertThat(warnings).singleElement().asString().contains(expected);
    assertThat(SafeToRunTwice.unmarkedServices(stored)).containsExactly("s");
    assertThat(SafeToRunTwice.permitsTakeover(stored)).isFalse();
  }

  @Test
  void markInTheDefaultsIsRejected() {
    String text = file(ADDRESS) + "defaults: {resource: {" + SafeToRunTwice.OPTION + ": true}}";
    assertThatThrownBy(() -> ClusterFileReader.read(text, "c.yaml"))
        .hasMessageContaining("only on primitives");
  }

  @Test
  void takeoverNeedsDisabledFencingButNoMarkOnChecksOfNodes() throws InputException {
    String text = file(ADDRESS) + "checks: {uplink: {command: x}}";
    assertThat(SafeToRunTwice.permitsTakeover(read(text).configuration())).isTrue();
    assertThat(SafeToRunTwice.permitsTakeover(read(text.replace("false", "true")).configuration()))
        .isFalse();
  }

  private static ClusterState read(String text) throws InputException {
    return ClusterFileReader.read(text, "c.yaml");
  }
}
