package dev.drover.cli.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.Drover;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Converts between CIBs and cluster files. */
class ConfigConvertCommandTest {
  @TempDir private Path folder;
  private final StringWriter errors = new StringWriter();

  private String convert(String text) throws IOException {
    Path file = Files.writeString(folder.resolve("input"), text);
    StringWriter out = new StringWriter();
    assertThat(
            Drover.run(
                new PrintWriter(out),
                new PrintWriter(errors),
                "config",
                "convert",
                file.toString()))
        .as("%s", errors)
        .isZero();
    return out.toString();
  }

  @Test
  void templatesSurviveBothDirections() throws IOException {
    String cib =
        convert(
            """
            nodes: [n1]
            templates:
              - {template: base, agent: "ocf:site:app", parameters: {port: 80}, operations: {monitor: 5s}}
              - {template: spare, agent: "ocf:site:old"}
            resources:
              - {primitive: a, template: base, parameters: {home: /srv}}
              - {primitive: b, template: base}
            """);
    assertThat(cib)
        .contains(
            "crm_feature_set=", "<primitive id=\"b\" template=\"base\">", "<template id=\"spare\"")
        .containsOnlyOnce("name=\"port\"");
    assertThat(convert(cib).replaceAll("\\s+", " "))
        .containsOnlyOnce("port:")
        .containsOnlyOnce("monitor:")
        .contains("template: spare")
        .containsSubsequence("templates:", "port:", "resources:", "home:");
  }

  @Test
  void commentsNameWhatIsLeftOut() throws IOException {
    String clusterFile =
        convert(
            """
            <cib><configuration>
              <nodes><node id="1" uname="n1"/></nodes>
              <resources>
                <primitive id="a" class="lsb" type="a" description="the shop" colour="red">
                  <meta_attributes id="m"><nvpair id="p" name="priority" value="1"/></meta_attributes>
                  <meta_attributes id="n"><nvpair id="q" name="priority" value="2"/></meta_attributes>
                </primitive>
                <primitive id="b" class="lsb" type="b"><meta_attributes id-ref="m"/></primitive>
              </resources>
              <constraints><rsc_location id="repair" rsc="a" node="n2" score="-1"/></constraints>
              <fencing-topology><fencing-level id="last" target="n1" index="12" devices="a"/></fencing-topology>
              <tags><tag id="all"><obj_ref id="a"/><obj_ref id="repair"/></tag></tags>
              <acls><acl_target id="ann"/></acls>
            </configuration><status><node_state id="1" uname="n1"/></status></cib>
            """);
    assertThat(clusterFile.substring(0, clusterFile.indexOf("\n\n")))
        .contains(
            "the status",
            "the description of a",
            "`colour` of a",
            "further values of priority in a",
            "from b to m by `id-ref`",
            "the constraint repair",
            "<fencing-level id=\"last\">",
            "repair in the tag all",
            "<acl_target id=\"ann\">");
  }

  @Test
  void cibHasTheWordsOfTheSchemaOrCausesAWarning() throws IOException {
    String cib =
        convert(
            """
            nodes: [n1]
            resources:
              - primitive: a
                agent: compose:shop
                operations: {monitor: {interval: 5s, enabled: yes, on-fail: migrate}}
            """);
    assertThat(cib)
        .contains("enabled=\"true\"", "name=\"on-fail\" value=\"migrate\"")
        .doesNotContain("on-fail=");
    assertThat(errors.toString())
        .contains("Pacemaker will reject `class=compose` in <primitive id=\"a\">");
  }
}
