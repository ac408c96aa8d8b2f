package dev.drover.daemon.command.check;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.drover.daemon.messaging.NodeProtocolVersions;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.config.Configuration;
import dev.drover.protocol.ClusterMessage.LogStatus;
import dev.drover.state.ClusterStateSnapshot;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClusterFileCompatibilityCheckTest {
  @Test
  void rejectsEveryFileWhileAWorkerNodeRunsAnUnsupportedRelease() throws Exception {
    Configuration file = ClusterFileReader.read("{nodes: [a, b, w]}", "test").configuration();
    NodeProtocolVersions versions = new NodeProtocolVersions("a", warning -> {});
    var check = new ClusterFileCompatibilityCheck(() -> List.of("a", "b"), versions);
    check.checkAddedOptions("c.yaml", file, file);

    versions.recordVersion("w", new LogStatus("w", 1, "6c2f", true, false, false, 4, true));

    assertThatThrownBy(() -> check.checkAddedOptions("c.yaml", file, file))
        .hasMessageContaining("w runs an older release");
  }

  @Test
  void rejectsAFormerOptionNameWhileAMemberCannotReadIt() {
    String text = "{nodes: [a], options: {stonith-enabled: false}}";
    NodeProtocolVersions versions = new NodeProtocolVersions("a", warning -> {});
    var check = new ClusterFileCompatibilityCheck(() -> List.of("b"), versions);
    versions.recordVersion("b", new LogStatus("b", 1, "6c2f", true, false, false, 5, true));
    assertThrows(
        IllegalArgumentException.class,
        () -> check.checkAddedFormerNames("c.yaml", text, ClusterStateSnapshot.empty()));
    versions.recordVersion("b", new LogStatus("b", 1, "6c2f", true, false, false, 6, true));
    check.checkAddedFormerNames("c.yaml", text, ClusterStateSnapshot.empty());
  }

  @Test
  void rejectsEveryFileWhileAMemberRunsAnUnsupportedRelease() {
    NodeProtocolVersions versions = new NodeProtocolVersions("a", warning -> {});
    ClusterFileCompatibilityCheck check =
        new ClusterFileCompatibilityCheck(() -> List.of("a", "b"), versions);
    check.check("c.yaml", "nodes: [a]");
    versions.recordVersion("b", new LogStatus("b", 1, "6c2f", true, false, false, null, null));
    assertEquals(
        "b runs an older release than 0.5.0, which is no longer supported\nhint: upgrade it first",
        assertThrows(IllegalArgumentException.class, () -> check.check("c.yaml", "nodes: [a]"))
            .getMessage());
    versions.recordVersion("b", new LogStatus("b", 1, "6c2f", true, false, false, 4, true));
    assertThrows(IllegalArgumentException.class, () -> check.check("c.yaml", "nodes: [a]"));
    versions.recordVersion("b", new LogStatus("b", 1, "6c2f", true, false, false, 5, true));
    check.check("c.yaml", "nodes: [a]");
  }

  @Test
  void acceptsSecretFileOfAnAlertOnceAllNodesReadIt() throws Exception {
    String text =
        "{nodes: [a, b], alerts: [{alert: m, path: /m, parameters: {password: 'secret-file:/a'}}]}";
    checkNewFile(6, text);
    assertThatThrownBy(() -> checkNewFile(5, text)).hasMessageContaining("b runs an older release");
  }

  @Test
  void acceptsSecretFilesOnlyWhereTheyAreRead() throws Exception {
    checkParameter(5, "stonith:fence_x", "password: 'secret-file:/a'");
    for (String parameter : List.of("user: 'secret-file:/a'", "password: 'secret-file:a'")) {
      assertThatThrownBy(() -> checkParameter(5, "ocf:a:b", parameter))
          .hasMessageContaining("expected it before an absolute path");
    }
  }

  @Test
  void rejectsBlockTimesUntilAllMembersReadThem() throws Exception {
    String settings = "http: 'http://192.0.2.1', block-time: icon";
    checkHealthCheck(6, settings);
    assertThatThrownBy(() -> checkHealthCheck(5, settings))
        .hasMessageContaining("found `block-time` in the check `up`, but b runs an older release");
  }

  private static void checkHealthCheck(int version, String settings) throws Exception {
    String text = "{nodes: [a, b], checks: {up: {%s}}}".formatted(settings);
    NodeProtocolVersions versions = new NodeProtocolVersions("a", warning -> {});
    versions.recordVersion("b", new LogStatus("b", 1, "6c2f", true, false, false, version, true));
    var check = new ClusterFileCompatibilityCheck(() -> List.of("a", "b"), versions);
    check.checkAddedOptions(
        "c.yaml", ClusterFileReader.read(text, "test").configuration(), Configuration.EMPTY);
    check.checkAddedKeysOfChecks("c.yaml", text, ClusterStateSnapshot.empty());
  }

  private static void checkParameter(int version, String agent, String parameter) throws Exception {
    String text =
        "{nodes: [a, b], resources: [{primitive: r, agent: '%s', parameters: {%s}}]}"
            .formatted(agent, parameter);
    checkNewFile(version, text);
  }

  private static void checkNewFile(int version, String text) throws Exception {
    NodeProtocolVersions versions = new NodeProtocolVersions("a", warning -> {});
    versions.recordVersion("b", new LogStatus("b", 1, "6c2f", true, false, false, version, true));
    new ClusterFileCompatibilityCheck(() -> List.of("a", "b"), versions)
        .checkAddedOptions(
            "c.yaml", ClusterFileReader.read(text, "test").configuration(), Configuration.EMPTY);
  }
}
