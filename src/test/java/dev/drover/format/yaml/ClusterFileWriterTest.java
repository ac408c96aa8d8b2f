package dev.drover.format.yaml;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.cli.common.SchedulerLoader;
import dev.drover.format.cib.CibReader;
import dev.drover.format.cib.CibWriter;
import dev.drover.format.cib.TestCibFiles;
import dev.drover.format.report.transition.ChangeReport;
import dev.drover.format.report.transition.GraphvizReport;
import dev.drover.loading.SimulationInput;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.Secrets;
import dev.drover.model.plan.Decision;
import dev.drover.model.status.ClusterState;
import dev.drover.scheduler.Scheduler;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterFileWriterTest {
  private static Scheduler scheduler;

  @BeforeAll
  static void loadRules() {
    scheduler = SchedulerLoader.create(Path.of("rules"));
  }

  private static List<Path> findFiles(String extension) throws IOException {
    try (Stream<Path> files = Files.walk(Path.of("scenarios"))) {
      return files.filter(file -> file.toString().endsWith(extension)).sorted().toList();
    }
  }

  /** Returns the cluster file and all scenarios except those that begin with a CIB. */
  static List<Path> clusterFiles() throws IOException {
    List<Path> files = new ArrayList<>();
    for (Path file : findFiles(".yaml")) {
      if (!Files.readString(file).matches("(?s).*\ncluster: \\S+\\.xml\n.*")) {
        files.add(file);
      }
    }
    return files;
  }

  static List<Path> cibs() throws IOException {
    return findFiles(".xml");
  }

  private static Configuration writeAndRead(Configuration configuration) throws Exception {
    return ClusterFileReader.read(ClusterFileWriter.write(configuration), "written")
        .configuration();
  }

  @ParameterizedTest
  @MethodSource("clusterFiles")
  void writtenClusterFileReadsBackEqual(Path file) throws Exception {
    Configuration configuration = SimulationInput.read(file).cluster().configuration();
    assertEquals(configuration, writeAndRead(configuration));
  }

  @Test
  void keepsOptionsOfUsersAndTimeZones() throws Exception {
    String text =
        """
        nodes: [a]
        options: {x-site: north}
        defaults: {resource: {x-tier: 2}}
        resources:
          - primitive: web
            agent: lsb:web
            operations: {monitor: {interval: 10s, options: {x-limit: 3}}}
            options:
              - when: {date: {during: {hours: 2-3, zone: Europe/Berlin}}}
                values: {x-fence-after: 3}
        """;
    ClusterState state = ClusterFileReader.read(text, "test");
    assertEquals(state.configuration(), writeAndRead(state.configuration()));
    StringWriter cib = new StringWriter();
    CibWriter.write(state, cib);
    List<Object> warnings = new ArrayList<>();
    ClusterState copy =
        CibReader.read(
            new ByteArrayInputStream(cib.toString().getBytes(StandardCharsets.UTF_8)),
            "cib",
            warnings::add);
    assertEquals(List.of(), warnings);
    assertEquals(decide(state), decide(copy));
    assertEquals(
        state.configuration().resources().get(0).meta().get(0).values(),
        copy.configuration().resources().get(0).meta().get(0).values());
  }

  /** A CIB has ids and empty sets that cluster files lack, so that records may differ. */
  @ParameterizedTest
  @MethodSource("cibs")
  void writtenCibLeadsToTheSameDecision(Path file) throws Exception {
    ClusterState state = TestCibFiles.read(file);
    Configuration written = writeAndRead(state.configuration());
    assertEquals(decide(state), decide(new ClusterState(written, state.status())));
    assertEquals(written, writeAndRead(written));
  }

  private static String decide(ClusterState state) {
    Decision decision = scheduler.decide(state, Instant.parse("2026-01-01T00:00:00Z"));
    return ChangeReport.of(decision) + GraphvizReport.of(decision);
  }

  @Test
  void writesTheStyleOfPeople() throws Exception {
    String text =
        """
        cluster: web

        options: {no-quorum-policy: freeze}

        defaults:
          resource: {resource-stickiness: 100}

        nodes:
          node1: {attributes: {rack: r1}, utilization: {cpu: 4}}
          node2:

        templates:
          - template: address
            agent: ocf:heartbeat:IPaddr2
            operations: {monitor: 10s}

        resources:
          - group: site
            options: {priority: 10}
            members:
              - primitive: ip
                template: address
                parameters: {ip: 192.0.2.1, nic: "010", iflabel: ""}
              - primitive: nginx
                agent: systemd:nginx
                operations: {monitor: 1min, start: {timeout: 90s}}

        constraints:
          - {locate: site, on: node1, score: 50}
          - locate: nginx
            where: {attribute: rack, is: r1}
            score: -INFINITY

        tags: {all: [ip, nginx]}

        alerts:
          - alert: mail
            path: /usr/local/bin/alert_smtp.sh
            options: {timeout: 15s}
            parameters: {email_sender: drover@example.com}
            select: [nodes, attributes]
            attributes: [standby]
            recipients:
              - ann@example.com
              - recipient: bob@example.com
                options: {enabled: false}
        """;
    assertEquals(
        text, ClusterFileWriter.write(ClusterFileReader.read(text, "text").configuration()));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "", " a", "a: b", "a #b", "a,b", "[a]", "~", "null", "*a", "a\nb", "\"", "-", "- a", "é",
        "\u0007"
      })
  void keepsUnusualValues(String value) throws Exception {
    Configuration configuration = withParameter(value);
    assertEquals(configuration, writeAndRead(configuration));
  }

  @Test
  void keepsAValueWithManyWords() throws Exception {
    Configuration configuration = withParameter("a ".repeat(20_000) + "a");
    assertEquals(configuration, writeAndRead(configuration));
  }

  private static Configuration withParameter(String value) throws Exception {
    String text =
        "{nodes: [a], resources: [{primitive: p, agent: 'ocf:x:y', parameters: {password: x}}]}";
    return Secrets.replace(
        ClusterFileReader.read(text, "text").configuration(),
        Secrets.WITHOUT_METADATA,
        old -> value);
  }

  @Test
  void namesWhatIsOmitted() throws Exception {
    String cib =
        """
        <cib validate-with="pacemaker-3.9"><configuration>
          <crm_config><cluster_property_set id="o">
            <nvpair id="o1" name="last-lrm-refresh" value="1"/>
            <nvpair id="o2" name="maintenance-mode" value="TRUE"/>
          </cluster_property_set></crm_config>
          <nodes><node id="1" uname="a"/></nodes>
          <resources><primitive id="web" class="systemd" type="nginx"/></resources>
          <constraints><rsc_location id="l" rsc="web" node="gone" score="1"/></constraints>
        </configuration></cib>
        """;
    assertEquals(
        """
        # Not in this file:
        #   the option last-lrm-refresh of the cluster: Drover does not know it
        #   the constraint l: there is no node gone

        options: {maintenance-mode: true}

        nodes:
          a: {id: 1}

        resources:
          - primitive: web
            agent: systemd:nginx
            options: {resource-stickiness: 0, migration-threshold: INFINITY, x-drover-retry-after: 0}
            operations: {monitor: {interval: 10s, enabled: false}}
        """,
        ClusterFileWriter.write(
            CibReader.read(
                    new ByteArrayInputStream(cib.getBytes(StandardCharsets.UTF_8)),
                    "x.xml",
                    warning -> {})
                .configuration()));
  }

  @Test
  void writesMasterOfOlderCib() throws Exception {
    String cib =
        """
        <cib validate-with="pacemaker-3.0"><configuration><crm_config/><nodes/><resources>
          <master id="ms-db"><primitive id="db" class="ocf" provider="test" type="db"/></master>
        </resources><constraints/></configuration><status/></cib>\
        """;
    assertThat(
            ClusterFileWriter.write(
                CibReader.read(
                        new ByteArrayInputStream(cib.getBytes(StandardCharsets.UTF_8)),
                        "old.xml",
                        warning -> {})
                    .configuration()))
        .contains("clone: ms-db", "promotable: true");
  }
}
