package dev.drover.executor;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.executor.ReloadSupportCache.ReloadSupport;
import dev.drover.format.xml.InvalidMetadataException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which parameters an agent can reload according to its metadata. */
class XmlReloadSupportReaderTest {
  private static final String OCF_1_1_METADATA =
      """
      <?xml version="1.0"?>
      <!DOCTYPE resource-agent SYSTEM "ra-api-1.dtd">
      <resource-agent name="lamp" version="0.9">
        <version> 1.1
        </version>
        <longdesc lang="en">A lamp that is not there.</longdesc>
        <parameters>
          <parameter name="port" unique="1"><content type="integer"/></parameter>
          <parameter name="color" reloadable="1" unique="1"><content type="string"/></parameter>
          <parameter name="state" reloadable="0" unique="0"/>
          <parameter name="light" reloadable="true" unique="0"/>
          <parameter><content type="string"/></parameter>
        </parameters>
        <actions>
          <action name="start" timeout="20s"/>
          <action name="reload" timeout="20s"/>
          <action name="reload-agent" timeout="20s"/>
        </actions>
      </resource-agent>
      """;

  private static final Optional<ReloadSupport> BY_RELOAD_AGENT =
      createReloadSupport("reload-agent", "port", "state");
  private static final Optional<ReloadSupport> BY_RELOAD =
      createReloadSupport("reload", "port", "color");

  private static Optional<ReloadSupport> createReloadSupport(String task, String... unreloadable) {
    return Optional.of(new ReloadSupport(task, new NonReloadableParameters(List.of(unreloadable))));
  }

  private static Optional<ReloadSupport> read(String text) throws InvalidMetadataException {
    return new XmlReloadSupportReader().read("ocf:test:lamp", text);
  }

  private static String readProblem(String text) {
    return String.valueOf(
        assertThrows(InvalidMetadataException.class, () -> read(text)).getMessage());
  }

  @Test
  void readsReloadableAttributeSinceOcf11() throws Exception {
    assertEquals(BY_RELOAD_AGENT, read(OCF_1_1_METADATA));
  }

  @ParameterizedTest
  @ValueSource(strings = {"1.1", "1.2", "1.10", "2", "2.0.1"})
  void acceptsLaterOcfVersions(String version) throws Exception {
    assertEquals(BY_RELOAD_AGENT, read(OCF_1_1_METADATA.replace(" 1.1\n", version)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"1.0", "1", "0.9", "", "new", "99999999999.1"})
  void readsUniqueAttributeBeforeOcf11(String version) throws Exception {
    assertEquals(BY_RELOAD, read(OCF_1_1_METADATA.replace(" 1.1\n", version)));
    assertEquals(BY_RELOAD, read(OCF_1_1_METADATA.replaceAll("(?s)<version>.*</version>", "")));
  }

  @Test
  void requiresReloadActionOfOcfVersion() throws Exception {
    String without =
        OCF_1_1_METADATA.replace("<action name=\"reload-agent\" timeout=\"20s\"/>", "");
    assertEquals(
        Optional.empty(),
        read(without),
        "since OCF 1.1, reload concerns the service's own configuration");
    assertEquals(BY_RELOAD, read(without.replace(" 1.1\n", "1.0")));
    String old = OCF_1_1_METADATA.replace("<action name=\"reload\" timeout=\"20s\"/>", "");
    assertEquals(Optional.empty(), read(old.replace(" 1.1\n", "1.0")));
  }

  @Test
  void acceptsAgentWithOnlyReloadableParameters() throws Exception {
    assertEquals(
        createReloadSupport("reload-agent"),
        read(
            OCF_1_1_METADATA
                .replace("reloadable=\"0\"", "reloadable=\"1\"")
                .replace("\"port\"", "\"port\" reloadable=\"1\"")));
  }

  @Test
  void ignoresDuplicateParameter() throws Exception {
    assertEquals(
        createReloadSupport("reload-agent", "port", "state", "more"),
        read(
            OCF_1_1_METADATA.replace(
                "</parameters>",
                "<parameter name=\"port\"/><parameter name=\"more\"/></parameters>")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "Usage: lamp {start|stop}",
        "<html/>",
        "<resource-agent>",
        "<!DOCTYPE resource-agent [<!ENTITY a SYSTEM \"file:///etc/passwd\">]><resource-agent>&a;</resource-agent>"
      })
  void rejectsTextThatIsNoMetadata(String text) {
    String problem = readProblem(text);
    assertTrue(problem.startsWith("metadata of ocf:test:lamp:"), problem);
    assertTrue(problem.contains(": found ") && problem.contains(", expected "), problem);
    assertEquals(1, problem.lines().count(), problem);
  }

  @Test
  void reportsPositionOfError() {
    assertEquals(
        "metadata of ocf:test:lamp:1:1: found `<html>`, expected <resource-agent>",
        readProblem("<html/>"));
  }

  @Test
  void rejectsInvalidParameterNames() {
    assertEquals(
        "metadata of ocf:test:lamp: found `a port`, expected the name of a parameter",
        readProblem(OCF_1_1_METADATA.replace("\"port\"", "\"a port\"")));
    assertEquals(
        "metadata of ocf:test:lamp: found names of 9005 characters, expected 8192 at most",
        readProblem(OCF_1_1_METADATA.replace("\"port\"", "\"" + "p".repeat(9_000) + "\"")));
  }

  @Test
  void rejectsTruncatedMetadata() {
    assertTrue(
        readProblem(OCF_1_1_METADATA.substring(0, OCF_1_1_METADATA.length() - 30))
            .startsWith("metadata of ocf:test:lamp:"));
  }
}
