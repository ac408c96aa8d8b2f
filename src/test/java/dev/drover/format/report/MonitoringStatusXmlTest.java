package dev.drover.format.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.drover.cli.common.SchedulerLoader;
import dev.drover.format.cib.CibReader;
import dev.drover.format.cib.TestCibFiles;
import dev.drover.format.report.ClusterStatusData.FencingReportEntry;
import dev.drover.levels.TestLevel;
import dev.drover.model.config.Secrets;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import dev.drover.scheduler.Scheduler;
import java.io.ByteArrayInputStream;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import javax.xml.xpath.XPathFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xml.sax.InputSource;

/** Reads the status as exporters do. */
class MonitoringStatusXmlTest {
  private static final Instant NOW = Instant.parse("2026-01-05T08:00:00Z");

  private static final String CIB =
      """
      <cib have-quorum="1" dc-uuid="1"><configuration>
        <nodes><node id="1" uname="n1"/><node id="2" uname="n2"/></nodes>
        <resources><group id="shop">
          <meta_attributes id="m"><nvpair id="t" name="migration-threshold" value="3"/></meta_attributes>
          <primitive id="db" class="ocf" provider="site" type="db">
            <instance_attributes id="i"><nvpair id="p" name="password" value="a&amp;b-geheim"/></instance_attributes>
          </primitive>
        </group></resources>
        <constraints>
          <rsc_location id="away" rsc="shop" node="n2" score="-INFINITY"/>
          <rsc_ticket id="needs" rsc="shop" ticket="site"/>
        </constraints>
      </configuration><status>
        <node_state id="1" uname="n1" in_ccm="true" crmd="online" join="member" expected="member">
          <transient_attributes id="1"><instance_attributes id="s">
            <nvpair id="f" name="fail-count-db#start_0" value="INFINITY"/>
            <nvpair id="k" name="api_token" value="abc"/>
            <nvpair id="r" name="rack" value="4"/>
          </instance_attributes></transient_attributes>
          <lrm id="1"><lrm_resources><lrm_resource id="db" class="ocf" provider="site" type="db">
            <lrm_rsc_op id="db_last_failure_0" operation_key="db_start_0" operation="start" interval="0"
              call-id="5" rc-code="1" op-status="0" transition-key="1:1:0:u" last-rc-change="1767600000"
              exit-reason="cannot log in with a&amp;b-geheim"/>
          </lrm_resource></lrm_resources></lrm>
        </node_state>
      </status></cib>
      """;

  private static Scheduler scheduler;
  private static ClusterState state;
  private static String xml;

  @BeforeAll
  static void writeStatus() throws Exception {
    scheduler = SchedulerLoader.create(Path.of("rules"));
    state =
        CibReader.read(
            new ByteArrayInputStream(CIB.getBytes(StandardCharsets.UTF_8)), "c.xml", warning -> {});
    xml = statusOf(state, "n1");
  }

  private static String statusOf(ClusterState cluster, @Nullable String leader) {
    FencingReportEntry fencing =
        new FencingReportEntry(
            "n2", "reboot", FencingReportEntry.State.FAILED, "n1", null, NOW, "no route");
    ClusterStatusData data =
        new ClusterStatusData(
            "c",
            scheduler.decide(cluster, NOW).assessment(),
            leader,
            new ClusterStatusData.Votes(1, 2, List.of(), List.of()),
            NOW,
            NOW.minusSeconds(60),
            "ann",
            List.of(),
            List.of(),
            List.of(),
            List.of(fencing),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            null);
    Secrets secrets =
        Secrets.of(
            cluster.configuration(),
            cluster.status().nodes().stream().map(NodeState::attributes).toList(),
            Secrets.WITHOUT_METADATA);
    return MonitoringStatusXml.of(data, cluster, secrets);
  }

  private static String find(String path, String document) throws Exception {
    return XPathFactory.newDefaultInstance()
        .newXPath()
        .evaluate("/pacemaker-result/" + path, new InputSource(new StringReader(document)));
  }

  @ParameterizedTest
  @CsvSource(
      quoteCharacter = '"',
      textBlock =
          """
          summary/current_dc/@with_quorum, true
          summary/last_change/@time, Mon Jan  5 07:59:00 2026
          summary/nodes_configured/@number, 2
          summary/cluster_options/@stonith-enabled, true
          nodes/node[@name='n1']/@expected_up, true
          nodes/node[@name='n2']/@expected_up, false
          resources/group/resource[@id='db']/@failed, true
          resources/group/resource/node/@id, 1
          node_attributes/node/attribute[@name='rack']/@value, 4
          node_attributes/node/attribute[@name='api_token']/@value, ***
          node_history/node/resource_history/@fail-count, 1000000
          node_history/node/resource_history/@migration-threshold, 3
          failures/failure/@op_key, db_start_0
          failures/failure/@exitreason, cannot log in with ***
          fence_history/fence_event/@status, failed
          tickets/ticket[@id='site']/@status, revoked
          bans/ban[@node='n2']/@weight, -1000000
          status/@code, 0
          """)
  void hasWhatMonitoringReads(String path, String value) throws Exception {
    assertThat(find(path, xml)).isEqualTo(value);
  }

  @Test
  void showsThatThereIsNoLeader() throws Exception {
    String leaderless = statusOf(state, null);
    assertThat(find("summary/current_dc/@present", leaderless)).isEqualTo("false");
    assertThat(leaderless).doesNotContain("is_dc=\"true\"");
  }

  @Test
  void errorIsADocument() throws Exception {
    assertThat(find("status[@code=102]/errors/error", MonitoringStatusXml.ofError("a < b")))
        .isEqualTo("a < b");
  }

  /** Writes the status of CIBs to {@code -Ddrover.outputs}, for a comparison with crm_mon. */
  @Test
  @Tag(TestLevel.SLOW)
  void writesTheStatusOfOtherCibs() throws Exception {
    String inputs = System.getProperty("drover.inputs");
    String outputs = System.getProperty("drover.outputs");
    assumeTrue(inputs != null && outputs != null, "no directories are given");
    try (Stream<Path> files = Files.list(Path.of(inputs))) {
      for (Path file : files.toList()) {
        ClusterState cluster = TestCibFiles.read(file);
        String leader =
            cluster.status().nodes().stream()
                .filter(node -> node.id().equals(cluster.status().leader()))
                .map(NodeState::name)
                .findFirst()
                .orElse(null);
        String status = statusOf(cluster, leader);
        assertThat(find("status/@code", status)).isEqualTo("0");
        Files.writeString(Path.of(outputs).resolve(file.getFileName()), status);
      }
    }
  }
}
