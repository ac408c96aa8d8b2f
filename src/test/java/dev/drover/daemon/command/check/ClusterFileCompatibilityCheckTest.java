package dev.drover.daemon.command.check;

import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.daemon.messaging.NodeProtocolVersions;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.config.Configuration;
import dev.drover.protocol.ClusterMessage.LogStatus;
import dev.drover.protocol.MessageCodec;
import dev.drover.state.ClusterStateSnapshot;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClusterFileCompatibilityCheckTest {
  @Test
  void rejectsChecksInAnyFormatUntilAllNodesRunThem() throws Exception {
    Configuration without = ClusterFileReader.read("{nodes: [a, b, w]}", "test").configuration();
    Configuration with =
        ClusterFileReader.read("{nodes: [a, b, w], checks: {up: {command: x}}}", "test")
            .configuration();
    NodeProtocolVersions versions = new NodeProtocolVersions("a", () -> false, warning -> {});
    var check = new ClusterFileCompatibilityCheck(() -> List.of("a", "b"), versions);
    check.checkAddedOptions("c.yaml", with, "c.yaml", with);
    versions.recordVersion("w", new LogStatus("w", 1, "6c2f", true, false, false, 2, true));
    for (String name : List.of("c.yaml", "c.xml")) {
      String rejection =
          assertThrows(
                  IllegalArgumentException.class,
                  () -> check.checkAddedOptions(name, with, name, without))
              .getMessage();
      assertTrue(rejection.contains("but b, w runs an older release"), rejection);
    }
  }

  @Test
  void rejectsAddingWitnessesWhileAMemberCannotReadThem() throws Exception {
    Configuration without = ClusterFileReader.read("{nodes: [a]}", "test").configuration();
    Configuration with =
        ClusterFileReader.read("{nodes: [a], witnesses: []}", "test").configuration();
    NodeProtocolVersions versions = new NodeProtocolVersions("a", () -> false, warning -> {});
    var check = new ClusterFileCompatibilityCheck(() -> List.of("b"), versions);
    versions.recordVersion("b", new LogStatus("b", 1, "6c2f", true, false, false, 4, true));
    String rejection =
        assertThrows(
                IllegalArgumentException.class,
                () -> check.checkAddedOptions("c.yaml", with, "c.yaml", without))
            .getMessage();
    assertTrue(rejection.startsWith("c.yaml: found `witnesses`, but b runs an older"), rejection);
    versions.recordVersion("b", new LogStatus("b", 1, "6c2f", true, false, false, 5, true));
    check.checkAddedOptions("c.yaml", with, "c.yaml", without);
  }

  @Test
  void rejectsAFormerOptionNameWhileAMemberCannotReadIt() {
    String text = "{nodes: [a], options: {stonith-enabled: false}}";
    NodeProtocolVersions versions = new NodeProtocolVersions("a", () -> false, warning -> {});
    var check = new ClusterFileCompatibilityCheck(() -> List.of("b"), versions);
    versions.recordVersion("b", new LogStatus("b", 1, "6c2f", true, false, false, 5, true));
    assertThrows(
        IllegalArgumentException.class,
        () -> check.checkAddedFormerNames("c.yaml", text, ClusterStateSnapshot.empty()));
    versions.recordVersion("b", new LogStatus("b", 1, "6c2f", true, false, false, 6, true));
    check.checkAddedFormerNames("c.yaml", text, ClusterStateSnapshot.empty());
  }

  @Test
  void rejectsAddingTheNodeTimeoutUntilAllMembersKnowIt() throws Exception {
    Configuration without = ClusterFileReader.read("{nodes: [a]}", "test").configuration();
    Configuration with =
        ClusterFileReader.read("{nodes: [a], options: {node-timeout: 5s}}", "test").configuration();
    NodeProtocolVersions versions = new NodeProtocolVersions("a", () -> false, warning -> {});
    ClusterFileCompatibilityCheck check =
        new ClusterFileCompatibilityCheck(() -> List.of("a", "b"), versions);
    versions.recordVersion("b", new LogStatus("b", 1, "6c2f", true, false, false, 3, true));
    String rejection =
        assertThrows(
                IllegalArgumentException.class,
                () -> check.checkAddedOptions("c.yaml", with, "c.yaml", without))
            .getMessage();
    assertTrue(
        rejection.startsWith(
            "c.yaml: found the option `node-timeout`, but b runs an older release"),
        rejection);
    assertThrows(
        IllegalArgumentException.class,
        () -> check.checkAddedOptions("c.yaml", with, "c.xml", with));
    check.checkAddedOptions("c.yaml", without, "c.yaml", without);
    check.checkAddedOptions("c.xml", with, "c.yaml", without);
    check.checkAddedOptions("c.yaml", with, "c.yaml", with);
    versions.recordVersion(
        "b", new LogStatus("b", 1, "6c2f", true, false, false, MessageCodec.VERSION, true));
    check.checkAddedOptions("c.yaml", with, "c.yaml", without);
  }

  @Test
  void rejectsEveryFileWhileAMemberRunsAnUnsupportedRelease() {
    NodeProtocolVersions versions = new NodeProtocolVersions("a", () -> false, warning -> {});
    ClusterFileCompatibilityCheck check =
        new ClusterFileCompatibilityCheck(() -> List.of("a", "b"), versions);
    check.check("c.yaml", "nodes: [a]");
    versions.recordVersion("b", new LogStatus("b", 1, "6c2f", true, false, false, null, null));
    assertEquals(
        "b runs an older release than 0.3.0, which is no longer supported\nhint: upgrade it first",
        assertThrows(IllegalArgumentException.class, () -> check.check("c.yaml", "nodes: [a]"))
            .getMessage());
    versions.recordVersion("b", new LogStatus("b", 1, "6c2f", true, false, false, 1, true));
    assertThrows(IllegalArgumentException.class, () -> check.check("c.yaml", "nodes: [a]"));
    versions.recordVersion("b", new LogStatus("b", 1, "6c2f", true, false, false, 2, true));
    check.check("c.yaml", "nodes: [a]");
  }

  @Test
  void rejectsInfiniteFencingAttemptsUntilAllMembersReadThem() throws Exception {
    Configuration with =
        ClusterFileReader.read("{nodes: [a], options: {fencing-max-attempts: INFINITY}}", "test")
            .configuration();
    NodeProtocolVersions versions = new NodeProtocolVersions("a", () -> false, warning -> {});
    ClusterFileCompatibilityCheck check =
        new ClusterFileCompatibilityCheck(() -> List.of("a", "b"), versions);
    versions.recordVersion("b", new LogStatus("b", 1, "6c2f", true, false, false, 2, true));
    assertThrows(
        IllegalArgumentException.class,
        () -> check.checkAddedOptions("c.yaml", with, "c.yaml", Configuration.EMPTY));
    versions.recordVersion("b", new LogStatus("b", 1, "6c2f", true, false, false, 3, true));
    check.checkAddedOptions("c.yaml", with, "c.yaml", Configuration.EMPTY);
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
    checkParameter(4, "stonith:fence_x", "password: 'secret-file:/a'");
    assertThatThrownBy(() -> checkParameter(3, "ocf:a:b", "password: 'secret-file:/a'"))
        .hasMessageContaining("b runs an older release");
    for (String parameter : List.of("user: 'secret-file:/a'", "password: 'secret-file:a'")) {
      assertThatThrownBy(() -> checkParameter(4, "ocf:a:b", parameter))
          .hasMessageContaining("expected it before an absolute path");
    }
  }

  @Test
  void rejectsNewSettingsOfChecksUntilAllMembersKnowThem() throws Exception {
    checkHealthCheck(4, "http: 'https://a', token: t, post: '{}'");
    for (String settings :
        List.of(
            "http: 'http://my_host/'",
            "tcp: 'my_db:1'",
            "command: a, passes: 2",
            "http: 'https://a', ca-file: /a",
            "http: 'https://a', server-name: b",
            "http: 'http://a', status: 401",
            "http: 'http://a', headers: {}",
            "http: 'http://a', post: {id: 1}",
            "http: 'http://a', headers: {X-Key: 'secret-file:/a'}",
            "http: 'http://a', user: a, password: 'secret-file:/a'",
            "http: 'http://a', token: 'secret-file:/a'")) {
      checkHealthCheck(5, settings);
      assertThatThrownBy(() -> checkHealthCheck(4, settings))
          .as(settings)
          .hasMessageContaining("b runs an older release");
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
    NodeProtocolVersions versions = new NodeProtocolVersions("a", () -> false, warning -> {});
    versions.recordVersion("b", new LogStatus("b", 1, "6c2f", true, false, false, version, true));
    var check = new ClusterFileCompatibilityCheck(() -> List.of("a", "b"), versions);
    check.checkAddedBodies("c.yaml", text, ClusterStateSnapshot.empty());
    check.checkAddedOptions(
        "c.yaml",
        ClusterFileReader.read(text, "test").configuration(),
        "c.yaml",
        Configuration.EMPTY);
    check.checkAddedKeysOfChecks("c.yaml", text, ClusterStateSnapshot.empty());
  }

  private static void checkParameter(int version, String agent, String parameter) throws Exception {
    String text =
        "{nodes: [a, b], resources: [{primitive: r, agent: '%s', parameters: {%s}}]}"
            .formatted(agent, parameter);
    checkNewFile(version, text);
  }

  private static void checkNewFile(int version, String text) throws Exception {
    NodeProtocolVersions versions = new NodeProtocolVersions("a", () -> false, warning -> {});
    versions.recordVersion("b", new LogStatus("b", 1, "6c2f", true, false, false, version, true));
    new ClusterFileCompatibilityCheck(() -> List.of("a", "b"), versions)
        .checkAddedOptions(
            "c.yaml",
            ClusterFileReader.read(text, "test").configuration(),
            "c.yaml",
            Configuration.EMPTY);
  }
}
