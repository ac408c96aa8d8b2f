package dev.drover.fencing.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.devices.FenceAgentAction;
import dev.drover.format.xml.AgentMetadata;
import dev.drover.format.xml.AgentMetadata.Flag;
import dev.drover.format.xml.AgentMetadataReader;
import dev.drover.format.xml.InvalidMetadataException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests the metadata of fence agents. */
class FenceAgentMetadataTest {
  private static final String METADATA =
      """
      <?xml version="1.0" ?>
      <resource-agent name="fence_test" shortdesc="A switch that is not there">
        <longdesc>It does nothing.</longdesc>
        <parameters>
          <parameter name="action" unique="0" required="1">
            <content type="string" default="reboot"/>
          </parameter>
          <parameter name="ip" unique="0" required="1" obsoletes="ipaddr">
            <content type="string"/>
            <shortdesc lang="en">Where it is</shortdesc>
          </parameter>
          <parameter name="ipaddr" required="1" deprecated="1"><content type="string"/></parameter>
          <parameter name="plug" required="1" obsoletes="port"/>
          <parameter name="port" required="1" deprecated="1"/>
        </parameters>
        <actions>
          <action name="on" automatic="0"/>
          <action name="off"/>
          <action name="reboot" on_target="1"/>
          <action name="validate-all"/>
        </actions>
      </resource-agent>
      """;

  @Test
  void readsParametersAndActions() throws Exception {
    FenceAgentMetadata metadata = read(METADATA);

    assertEquals("A switch that is not there", metadata.declared().summary());
    assertEquals(
        new AgentMetadata.Parameter(
            "action", Set.of(Flag.REQUIRED), "string", "reboot", null, List.of(), ""),
        metadata.declared().parameters().get(0));
    assertEquals(
        new AgentMetadata.Action("reboot", Map.of("name", "reboot", "on_target", "1")),
        metadata.declared().actions().get(2));
    assertTrue(metadata.supports(FenceAgentAction.VALIDATE_ALL));
    assertFalse(metadata.supports(FenceAgentAction.LIST));
    assertFalse(metadata.requiresUnfencing());
  }

  @Test
  void prefersPlugToPort() throws Exception {
    assertEquals(Optional.of("plug"), read(METADATA).targetParameter());
    assertEquals(
        Optional.of("port"),
        read(METADATA.replace("name=\"plug\"", "name=\"x\"")).targetParameter());
    assertEquals(
        Optional.empty(),
        read(METADATA.replaceAll("name=\"(port|plug)\"", "name=\"x\"")).targetParameter());
  }

  @Test
  void findsAliasIfPlugOrPortIsDeprecated() throws Exception {
    assertEquals(Optional.of("port"), read(METADATA).findAlias("plug"));
    assertEquals(Optional.of("plug"), read(METADATA).findAlias("port"));
    assertEquals(Optional.empty(), read(METADATA).findAlias("ip"));
    assertEquals(
        Optional.empty(), read(METADATA.replace("deprecated=\"1\"", "")).findAlias("plug"));
    assertEquals(
        Optional.empty(), read(METADATA.replace("name=\"port\"", "name=\"x\"")).findAlias("plug"));
  }

  @Test
  void automaticOnActionRequiresUnfencing() throws Exception {
    assertTrue(read(METADATA.replace("automatic=\"0\"", "automatic=\"1\"")).requiresUnfencing());
  }

  @Test
  void reportsPositionOfError() {
    assertEquals(
        "metadata of fence_test:1:1: found `<html>`, expected <resource-agent>",
        readProblem("<html/>"));
    assertTrue(
        readProblem("Usage: fence_test").startsWith("metadata of fence_test:1:1: found `"),
        readProblem("Usage: fence_test"));
  }

  @Test
  void ignoresDocumentTypeWithoutDefinitions() throws Exception {
    String named = "<!DOCTYPE resource-agent SYSTEM \"ra-api-1.dtd\">\n<resource-agent";
    assertEquals(read(METADATA), read(METADATA.replace("<resource-agent", named)));
  }

  @Test
  void rejectsDocumentTypeDefinitions() {
    String bomb =
        "<!DOCTYPE x [<!ENTITY a SYSTEM"
            + " \"file:///etc/passwd\">]><resource-agent>&a;</resource-agent>";
    assertTrue(readProblem(bomb).contains("expected no document type"), readProblem(bomb));
  }

  @Test
  void rejectsTooLongText() {
    String name = "x".repeat(70_000);
    assertThat(readProblem("<resource-agent name=\"" + name + "\"/>"))
        .contains("expected a document within the limits");
  }

  private static FenceAgentMetadata read(String text) throws InvalidMetadataException {
    return new FenceAgentMetadata(AgentMetadataReader.read("fence_test", text));
  }

  private static String readProblem(String text) {
    return String.valueOf(
        assertThrows(InvalidMetadataException.class, () -> read(text)).getMessage());
  }
}
