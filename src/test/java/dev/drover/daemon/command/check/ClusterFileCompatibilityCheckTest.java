package dev.drover.daemon.command.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.controller.protocol.ClusterMessage.LogStatus;
import dev.drover.daemon.TestScripts;
import dev.drover.daemon.messaging.NodeProtocolVersions;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.format.yaml.IneffectiveParts;
import dev.drover.model.config.Configuration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterFileCompatibilityCheckTest {
  private static Optional<String> newPart(String text) throws Exception {
    return ClusterFileCompatibilityCheck.findNewPart(
        ClusterFileReader.read(text, "test").configuration());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "nodes: {a: {score: 5}} | a has a score",
        "nodes: {a: {attributes: {rack: ''}}} | rack of a is empty",
        "{nodes: [a], resources: [{group: g, parameters: {x: 1}, members: [{primitive: p, agent: 'lsb:x'}]}]} | g has parameters",
        "{nodes: [a], resources: [{primitive: p, agent: 'lsb:x', options: {container: q}}]} | p has the option container",
        "{nodes: [a], resources: [{primitive: p, agent: 'lsb:x', options: {remote-node: q, remote-monitor-interval: 5s}}]} | p has the option remote-monitor-interval",
        "{nodes: [a], resources: [{primitive: p, agent: 'lsb:x', operations: {monitor: {interval: 9s, on-fail: migrate}}}]} | p has `on-fail: migrate`",
        "{nodes: [a], resources: [{bundle: b, container: {image: x}, options: {notify: true}}]} | b has the option notify",
        "{nodes: [a], alerts: [{alert: mail, path: /bin/mail}]} | there is the alert mail",
      })
  void findsWhatTheFirstReleaseCannotRead(String text, String part) throws Exception {
    assertEquals(Optional.of(part), newPart(text.replace("''", "\"\"")));
  }

  @Test
  void findsNothingInAnOrdinaryFile() throws Exception {
    assertEquals(Optional.empty(), newPart(TestScripts.TWO_NODE_CONFIGURATION));
    assertEquals(List.of(), IneffectiveParts.find(TestScripts.TWO_NODE_CONFIGURATION, "test"));
  }

  @ParameterizedTest
  @CsvSource({
    "'{nodes: [a], options: {x-own: 1}}', 'c.yaml:1:24: found `x-own`, expected a value that release 0.1.0 can read'",
    "'{nodes: [a], options: [{when: {date: {during: {hours: 1, zone: UTC}}}, values: {}}]}', 'c.yaml:1:58: found `zone`, expected a value that release 0.1.0 can read'"
  })
  void rejectsWordsThatTheFirstReleaseCannotRead(String text, String problem) throws Exception {
    ClusterFileCompatibilityCheck check =
        new ClusterFileCompatibilityCheck(() -> List.of("a", "b"), new NodeProtocolVersions("a"));
    Configuration configuration = ClusterFileReader.read(text, "test").configuration();
    String rejection =
        assertThrows(
                IllegalArgumentException.class, () -> check.check("c.yaml", text, configuration))
            .getMessage();
    assertEquals(problem, rejection.lines().findFirst().orElseThrow());
  }

  @Test
  void rejectsAddingThePowerCheckUntilAllMembersKnowIt() throws Exception {
    Configuration without = ClusterFileReader.read("{nodes: [a]}", "test").configuration();
    Configuration with =
        ClusterFileReader.read(
                "{nodes: [a], options: {priority-fencing-power-check: false}}", "test")
            .configuration();
    NodeProtocolVersions versions = new NodeProtocolVersions("a");
    ClusterFileCompatibilityCheck check =
        new ClusterFileCompatibilityCheck(() -> List.of("a", "b"), versions);
    versions.recordVersion("b", new LogStatus("b", 1, "6c2f", true, false, false, 1, true));
    String rejection =
        assertThrows(
                IllegalArgumentException.class,
                () -> check.checkAddedOptions("c.yaml", with, "c.yaml", without))
            .getMessage();
    assertTrue(
        rejection.startsWith(
            "c.yaml: found the option `priority-fencing-power-check`, but b runs an older release"),
        rejection);
    assertThrows(
        IllegalArgumentException.class,
        () -> check.checkAddedOptions("c.yaml", with, "c.xml", with));
    check.checkAddedOptions("c.yaml", without, "c.yaml", without);
    check.checkAddedOptions("c.xml", with, "c.yaml", without);
    check.checkAddedOptions("c.yaml", with, "c.yaml", with);
    versions.recordVersion("b", new LogStatus("b", 1, "6c2f", true, false, false, true));
    check.checkAddedOptions("c.yaml", with, "c.yaml", without);
  }

  @Test
  void rejectsPartsWithoutEffectUntilAllMembersReadThem() throws Exception {
    String text =
        """
        nodes: {a: {score: 0}, b: }
        resources:
          - group: g
            parameters: {}
            members: [{primitive: p, agent: "lsb:x", parameters: {}}]
          - clone: c
            parameters: {}
            of: {primitive: q, agent: "lsb:x"}
        alerts: []
        """;
    NodeProtocolVersions versions = new NodeProtocolVersions("a");
    ClusterFileCompatibilityCheck check =
        new ClusterFileCompatibilityCheck(() -> List.of("a", "b"), versions);
    Configuration configuration = ClusterFileReader.read(text, "test").configuration();
    String rejection =
        assertThrows(
                IllegalArgumentException.class, () -> check.check("c.yaml", text, configuration))
            .getMessage();
    assertTrue(
        rejection.startsWith(
            "c.yaml: found the score 0 of a, the empty `parameters` of g, the empty `parameters` of c, the empty `alerts`, but b runs an older release"),
        rejection);
    versions.recordVersion("b", new LogStatus("b", 1, "6c2f", true, false, false, true));
    check.check("c.yaml", text, configuration);
  }
}
