package dev.drover.cli.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Changes a CIB by commands, and compares its whole text. */
class CibEditTest extends FileCommandTestBase {
  private static final String CIB =
      """
      <?xml version="1.0"?>
      <!-- Exported before the <move>. -->
      <cib validate-with="pacemaker-3.0" admin_epoch="2" epoch="41" num_updates='7'>
        <configuration>
          <crm_config>
            <cluster_property_set id="replication">
              <nvpair id="position" name="db_REPL_INFO" value="n1|bin.7|4 > 3"/>
            </cluster_property_set>
            <cluster_property_set id="cib-bootstrap-options">
              <nvpair name='stonith-enabled'  value = 'false' id='fencing' />
            </cluster_property_set>
          </crm_config>
          <nodes>
            <node id="1" uname="n1"/>
          </nodes>
          <resources>
            <template id="base" class="ocf" provider="site" type="app">
              <instance_attributes id="base-values">
                <nvpair id="base-port" name="port" value="80"/>
              </instance_attributes>
            </template>
            <!-- The shop. -->
            <primitive id="web" template="base" description="a &amp; b">
              <meta_attributes id="common">
                <nvpair id="owner" name="owner" value="ann"/>
              </meta_attributes>
            </primitive>
            <primitive id="db" class="ocf" provider="site" type="db">
              <meta_attributes id-ref="common"/>
              <operations>
                <op id="a" name="monitor" interval="5s" role="Master"/>
                <op id="b" name="monitor" interval="5s" role="Slave"/>
                <op id="c" name="start" interval="0" timeout="1min"/>
              </operations>
            </primitive>
            <primitive id="mail" class="nagios" type="smtp"/>
          </resources>
          <constraints>
            <rsc_location id="repair" rsc="mail" node="n2" score="-INFINITY"/>
            <rsc_order id="all" score="INFINITY">
              <resource_set id="chain">
                <resource_ref id="db"/>
                <resource_ref id="mail"/>
                <resource_ref id="web"/>
              </resource_set>
            </rsc_order>
          </constraints>
          <acls>
            <acl_role id="postmaster">
              <acl_permission id="may" kind="write" reference="mail"/>
            </acl_role>
          </acls>
        </configuration>
        <status><node_state id="1" uname="n1" unknown="kept"/></status>
      </cib>
      """;

  @BeforeEach
  void writeCib() throws IOException {
    file = Files.writeString(folder.resolve("cib.xml"), CIB);
  }

  /** Asserts that a command replaces only these texts, given as old and new in turn. */
  private void assertChanges(String command, String... replacements) throws IOException {
    String expected = CIB.replace(" epoch=\"41\"", " epoch=\"42\"");
    for (int i = 0; i < replacements.length; i += 2) {
      assertThat(expected).containsOnlyOnce(replacements[i]);
      expected = expected.replace(replacements[i], replacements[i + 1]);
    }
    assertThat(run(command)).as("%s", out).isZero();
    assertThat(Files.readString(file)).isEqualTo(expected);
  }

  private void assertRejected(String command, String cause) throws IOException {
    String before = Files.readString(file);
    assertThat(run(command)).as("%s", out).isEqualTo(65);
    assertThat(out.toString()).contains(cause).doesNotContain("as a cluster file");
    assertThat(Files.readString(file)).isEqualTo(before);
  }

  @Test
  void newPropertyChangesNothingElseAndOnlyOnce() throws IOException {
    for (int i = 0; i < 2; i++) {
      assertChanges(
          "property set batch-limit=9",
          "id='fencing' />",
          "id='fencing' />\n        <nvpair id=\"cib-bootstrap-options-batch-limit\" name=\"batch-limit\" value=\"9\"/>");
    }
    assertThat(out.toString()).contains("nothing to change");
  }

  @Test
  void changedPropertyKeepsItsIdAndFormerName() throws IOException {
    assertChanges("property set fencing-enabled=true", "value = 'false'", "value = \"true\"");
  }

  @Test
  void valueOfATemplateIsOverriddenInTheResource() throws IOException {
    assertChanges(
        "resource update web port=<81>",
        "</meta_attributes>\n      </primitive>",
        """
        </meta_attributes>
                <instance_attributes id="web-instance_attributes">
                  <nvpair id="web-instance_attributes-port" name="port" value="&lt;81&gt;"/>
                </instance_attributes>
              </primitive>\
        """);
  }

  @Test
  void newOptionStaysOutOfASharedSet() throws IOException {
    assertChanges(
        "resource meta db priority=3",
        "<operations>",
        """
        <meta_attributes id="db-meta_attributes">
                  <nvpair id="db-meta_attributes-priority" name="priority" value="3"/>
                </meta_attributes>
                <operations>\
        """);
  }

  @Test
  void changeOfASharedSetIsRejected() throws IOException {
    Files.writeString(
        file, CIB.replace("name=\"owner\" value=\"ann\"", "name=\"priority\" value=\"1\""));
    assertRejected("resource meta web priority=2", "`web` and `db` share by `id-ref`");
    assertRejected("resource meta db priority=", "`web` and `db` share by `id-ref`");
    assertRejected("resource delete web", "the removal of `common`, which `db` uses");
  }

  @Test
  void changedOperationKeepsItsIdAndItsNeighbours() throws IOException {
    assertChanges("resource update db op start timeout=2min", "1min", "2min");
  }

  @Test
  void newOperationHasTheRoleNamesOfTheSchema() throws IOException {
    assertChanges(
        "resource op add db monitor interval=7s role=Promoted",
        "1min\"/>",
        "1min\"/>\n          <op id=\"db-monitor-interval-7s\" name=\"monitor\" interval=\"7s\" role=\"Master\"/>");
  }

  @Test
  void schemaIsRaisedOnlyWithinItsMajorVersion() throws IOException {
    String command = "resource update db op start timeout=1min on-fail=demote";
    assertChanges(command, "1min\"", "1min\" on-fail=\"demote\"", "pacemaker-3.0", "pacemaker-3.4");
    Files.writeString(file, CIB.replace("pacemaker-3.0", "pacemaker-2.10"));
    assertRejected(command, "needs the schema pacemaker-3.4");
  }

  @Test
  void deletedResourceTakesItsReferencesAlong() throws IOException {
    assertChanges(
        "resource delete mail",
        "\n      <primitive id=\"mail\" class=\"nagios\" type=\"smtp\"/>",
        "",
        "\n      <rsc_location id=\"repair\" rsc=\"mail\" node=\"n2\" score=\"-INFINITY\"/>",
        "",
        "\n          <resource_ref id=\"mail\"/>",
        "",
        ">\n        <acl_permission id=\"may\" kind=\"write\" reference=\"mail\"/>\n      </acl_role>",
        "/>");
    assertThat(out.toString()).contains("removed the permission may");
  }

  @Test
  void groupedResourceMovesWithItsTextAndBack() throws IOException {
    String web =
        CIB.substring(CIB.indexOf("      <!-- The shop"), CIB.indexOf("      <primitive id=\"db"));
    assertChanges(
        "resource group add shop web",
        web,
        "      <group id=\"shop\">\n" + web.indent(2) + "      </group>\n");
    assertChanges("resource ungroup shop", "epoch=\"42\"", "epoch=\"43\"");
  }

  @Test
  void idOfAnotherElementIsRejected() throws IOException {
    assertRejected("resource group add chain web", "an id that no <resource_set> has yet");
  }

  @Test
  void newMistakeIsRejected() throws IOException {
    assertRejected("resource op add db monitor interval=9s on-fail=shrug", "shrug");
  }

  @Test
  void lineEndsOfWindowsAreKept() throws IOException {
    Files.writeString(file, CIB.replace("\n", "\r\n"));
    assertThat(run("resource defaults update resource-stickiness=1")).as("%s", out).isZero();
    assertThat(Files.readString(file))
        .contains("\r\n      <meta_attributes id=\"rsc_defaults-meta_attributes\">\r\n")
        .doesNotContainPattern("[^\r]\n");
  }

  @Test
  void wordsOfDroverStayWithinTheSchema() throws IOException {
    assertRejected("resource create shop compose:shop --force", "class=compose");
    assertThat(run("resource update db op start on-fail=migrate")).as("%s", out).isZero();
    assertThat(Files.readString(file))
        .contains("name=\"on-fail\" value=\"migrate\"")
        .doesNotContain("on-fail=");
  }
}
