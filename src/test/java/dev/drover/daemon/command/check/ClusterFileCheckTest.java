package dev.drover.daemon.command.check;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.drover.daemon.messaging.NodeProtocolVersions;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.config.Configuration;
import dev.drover.protocol.ClusterMessage.LogStatus;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClusterFileCheckTest {
  @Test
  void rejectsEveryFileWhileAWorkerNodeRunsAnUnsupportedRelease() throws Exception {
    Configuration file = ClusterFileReader.read("{nodes: [a, b, w]}", "test").configuration();
    NodeProtocolVersions versions = new NodeProtocolVersions("a", warning -> {});
    var check = new ClusterFileCheck(() -> List.of("a", "b"), versions);
    check.checkNodes(file);

    versions.recordVersion("w", new LogStatus("w", 1, "6c2f", true, false, false, 6, true));

    assertThatThrownBy(() -> check.checkNodes(file))
        .hasMessageContaining("w runs a release before 0.7.0");
  }

  @Test
  void rejectsEveryFileWhileAMemberRunsAnUnsupportedRelease() {
    NodeProtocolVersions versions = new NodeProtocolVersions("a", warning -> {});
    ClusterFileCheck check = new ClusterFileCheck(() -> List.of("a", "b"), versions);
    check.check("c.yaml", "nodes: [a]");
    versions.recordVersion("b", new LogStatus("b", 1, "6c2f", true, false, false, null, null));
    assertEquals(
        "b runs a release before 0.7.0, which is no longer supported\nhint: upgrade it first",
        assertThrows(IllegalArgumentException.class, () -> check.check("c.yaml", "nodes: [a]"))
            .getMessage());
    versions.recordVersion("b", new LogStatus("b", 1, "6c2f", true, false, false, 6, true));
    assertThrows(IllegalArgumentException.class, () -> check.check("c.yaml", "nodes: [a]"));
    versions.recordVersion("b", new LogStatus("b", 1, "6c2f", true, false, false, 7, true));
    check.check("c.yaml", "nodes: [a]");
  }

  @Test
  void rejectsANewCheckThatOnlyReportsUntilEveryNodeIsUpgraded() throws Exception {
    String text =
        "{nodes: [a, b, w], resources: [{primitive: r, agent: 'lsb:r', checks: {c: {command: 'true', on-fail: report}}}]}";
    Configuration file = ClusterFileReader.read(text, "test").configuration();
    NodeProtocolVersions versions = new NodeProtocolVersions("a", warning -> {});
    var check = new ClusterFileCheck(() -> List.of("a", "b"), versions);

    versions.recordVersion("w", new LogStatus("w", 1, "6c2f", true, false, false, 7, true));
    assertThatThrownBy(() -> check.checkAddedOptions("c.yaml", file, Configuration.EMPTY))
        .hasMessageContaining("`on-fail: report`, expected none while w runs 0.7.0");
    check.checkAddedOptions("c.yaml", file, file);

    versions.recordVersion("w", new LogStatus("w", 1, "6c2f", true, false, false, 8, true));
    check.checkAddedOptions("c.yaml", file, Configuration.EMPTY);
  }

  @Test
  void acceptsSecretFileOfAnAlert() throws Exception {
    String text =
        "{nodes: [a, b], alerts: [{alert: m, path: /m, parameters: {password: 'secret-file:/a'}}]}";
    checkNewFile(text);
  }

  @Test
  void acceptsSecretFilesOnlyWhereTheyAreRead() throws Exception {
    checkParameter("stonith:fence_x", "password: 'secret-file:/a'");
    for (String parameter : List.of("user: 'secret-file:/a'", "password: 'secret-file:a'")) {
      assertThatThrownBy(() -> checkParameter("ocf:a:b", parameter))
          .hasMessageContaining("expected it before an absolute path");
    }
  }

  private static void checkParameter(String agent, String parameter) throws Exception {
    String text =
        "{nodes: [a, b], resources: [{primitive: r, agent: '%s', parameters: {%s}}]}"
            .formatted(agent, parameter);
    checkNewFile(text);
  }

  private static void checkNewFile(String text) throws Exception {
    NodeProtocolVersions versions = new NodeProtocolVersions("a", warning -> {});
    new ClusterFileCheck(() -> List.of("a", "b"), versions)
        .checkAddedOptions(
            "c.yaml", ClusterFileReader.read(text, "test").configuration(), Configuration.EMPTY);
  }
}
