package dev.drover.cli.configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.cli.Drover;
import dev.drover.format.InputException;
import dev.drover.format.cib.TestCibFiles;
import dev.drover.format.yaml.ClusterFiles;
import dev.drover.model.ResourceKind;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.status.ClusterState;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Changes cluster files by commands. */
class ConfigurationCommandsTest extends FileCommandTestBase {
  private static final String PAIR =
      """
      # Two machines.
      cluster: pair
      nodes: [n1, n2]

      resources:
        # The address of the site.
        - primitive: ip
          agent: ocf:heartbeat:IPaddr2
          parameters: {ip: 192.0.2.1} # documented in the wiki
          operations: {monitor: 10s}
        - primitive: web
          agent: systemd:nginx

      constraints:
        # The site follows its address.
        - {colocate: web, with: ip, score: INFINITY}
        - {locate: web, on: n1, score: 50}
      """;

  @BeforeEach
  void writeFile() throws IOException {
    writeFile(PAIR);
  }

  /** Runs commands, and compares the file with the old one after a replacement. */
  private void assertChange(String old, String replacement, String... commands) throws IOException {
    for (String command : commands) {
      assertEquals(0, run(command), out::toString);
    }
    assertTrue(PAIR.contains(old), old);
    assertEquals(PAIR.replace(old, replacement), Files.readString(file), out::toString);
  }

  @Test
  void createGivesAUnitMoreTimeThanSystemdDoes() throws IOException {
    assertChange(
        "    agent: systemd:nginx\n",
        """
            agent: systemd:nginx
          - primitive: db
            agent: systemd:postgresql
            operations: {monitor: 1min}
        """,
        "resource create db systemd:postgresql");
  }

  @Test
  void createSortsWordsIntoTheirSections() throws IOException {
    assertChange(
        "    agent: systemd:nginx\n",
        """
            agent: systemd:nginx
          - primitive: db
            agent: ocf:example:pgsql
            options: {target-role: Stopped, priority: 5}
            parameters: {pgdata: /data}
            operations:
              - {operation: monitor, interval: 10s, timeout: 30s}
              - {operation: monitor, interval: 11s, role: Promoted}
              - {operation: start, timeout: 2min}
        """
            .replace("{target-role: Stopped, priority: 5}", "{priority: 5, target-role: Stopped}"),
        "resource create db ocf:example:pgsql pgdata=/data op monitor interval=10s timeout=30s monitor interval=11s role=Master start timeout=2min meta priority=5 --disabled");
  }

  @Test
  void monitorsAreChangedAndRemovedByRole() throws IOException {
    assertChange(
        "    operations: {monitor: 10s}\n",
        """
            operations:
              - {operation: monitor, interval: 4s, role: Promoted}
              - {operation: monitor, interval: 60s, role: Stopped, timeout: 5s}
        """,
        "resource update ip op monitor interval=10s role=Promoted",
        "resource op add ip monitor interval=11s role=Unpromoted",
        "resource op add ip monitor interval=1min role=Stopped",
        "resource update ip op monitor interval=4s role=Master",
        "resource update ip op monitor interval=60s timeout=5s",
        "resource op remove ip monitor role=Unpromoted");
  }

  @Test
  void verifyWarnsWhileTheMonitorOfThePromotedRoleIsDisabled() {
    assertEquals(0, run("resource promotable ip"), out::toString);
    String command = "resource op add ip monitor interval=11s role=Promoted";
    assertFalse(verify().contains("promoted role"), this::verify);
    assertEquals(0, run(command + " enabled=false"), out::toString);
    assertTrue(verify().contains("ip: no monitor covers the promoted role"), this::verify);
    assertEquals(0, run("resource update ip op monitor role=Promoted enabled=true"), out::toString);
    assertFalse(verify().contains("promoted role"), this::verify);
  }

  private String verify() {
    StringWriter text = new StringWriter();
    PrintWriter writer = new PrintWriter(text, true);
    assertEquals(
        0, Drover.run(writer, writer, "cluster", "verify", file.toString()), text::toString);
    return text.toString();
  }

  @Test
  void updateKeepsCommentsOfTheResource() throws IOException {
    assertChange("{ip: 192.0.2.1}", "{ip: 192.0.2.9}", "resource update ip ip=192.0.2.9");
  }

  @Test
  void removesOnlyOperationsWithTheGivenInterval() throws IOException {
    assertEquals(0, run("resource op add ip start timeout=1min"), out::toString);
    assertEquals(0, run("resource op remove ip monitor interval=99s start"), out::toString);
    assertEquals(PAIR, Files.readString(file));
  }

  @Test
  void unknownOptionOfConstraintChangesNothing() throws IOException {
    assertEquals(64, run("constraint colocation remove web ip --pretend"), out::toString);
    assertEquals(PAIR, Files.readString(file));
  }

  @Test
  void groupTakesResourcesWithTheirComments() throws IOException {
    assertEquals(0, run("resource group add site ip web"), out::toString);
    String text = Files.readString(file);
    assertTrue(
        text.contains(
            """
            resources:
              # The address of the site.
              - group: site
                members:
                  - primitive: ip
                    agent: ocf:heartbeat:IPaddr2
                    parameters: {ip: 192.0.2.1} # documented in the wiki
                    operations: {monitor: 10s}
                  - primitive: web
                    agent: systemd:nginx
            """),
        text);
  }

  @Test
  void deleteRemovesWhatNamesTheResource() throws IOException {
    assertEquals(0, run("resource delete ip"), out::toString);
    assertEquals(
        """
        # Two machines.
        cluster: pair
        nodes: [n1, n2]

        resources:
          - primitive: web
            agent: systemd:nginx

        constraints:
          # The site follows its address.
          - {locate: web, on: n1, score: 50}
        """,
        Files.readString(file));
    assertTrue(out.toString().contains("removed the constraint `web-with-ip`"), out::toString);
  }

  @Test
  void commentAboveSeveralConstraintsGoesWithTheLastOne() throws IOException {
    String constraints = PAIR.substring(PAIR.indexOf("\nconstraints:"));
    assertChange(constraints, "", "constraint delete web-with-ip web-on-n1");
  }

  @Test
  void cloneAndUncloneRestoreTheFile() throws IOException, InputException {
    assertEquals(0, run("resource clone ip interleave=true"), out::toString);
    ResourceConfig clone = ClusterFiles.read(file).configuration().resources().get(0);
    assertEquals(ResourceKind.CLONE, clone.kind());
    assertEquals(Map.of("interleave", "true"), clone.meta().get(0).values());
    assertEquals("ip", clone.members().get(0).id());

    assertChange("", "", "resource unclone ip-clone");
  }

  @Test
  void disableAndEnableRestoreTheFile() throws IOException {
    assertEquals(0, run("resource disable ip web"), out::toString);
    assertEquals(
        PAIR.replaceAll("(    agent: .*\n)", "$1    options: {target-role: Stopped}\n"),
        Files.readString(file));

    assertChange("", "", "resource enable web ip");
  }

  @Test
  void nodeAttributeTurnsListOfNodesIntoMap() throws IOException {
    assertChange(
        "nodes: [n1, n2]\n",
        "nodes:\n  n1:\n  n2: {attributes: {rack: r2}}\n",
        "node attribute n2 rack=r2");
  }

  @Test
  void nodeAttributeListsANodeThatOnlyItsConnectionNames() throws IOException {
    writeFile("nodes: [n1]\nresources:\n  - {primitive: far, agent: 'ocf:pacemaker:remote'}\n");
    assertEquals(0, run("node attribute far rack=r2"), out::toString);
    assertThat(Files.readString(file))
        .containsSubsequence("n1:", "far:", "kind: remote", "rack: r2");
  }

  @Test
  void propertyAcceptsFormerNames() throws IOException {
    assertChange(
        "nodes: [n1, n2]\n",
        "options: {fencing-enabled: false}\nnodes: [n1, n2]\n",
        "property set stonith-enabled=false");
  }

  @Test
  void constraintsAreListedWithNames() {
    assertEquals(0, run("constraint"), out::toString);
    assertEquals(
        """
        Location Constraints:
          web prefers n1 (score:50) (id:web-on-n1)
        Ordering Constraints:
        Colocation Constraints:
          web with ip (score:INFINITY) (id:web-with-ip)
        Ticket Constraints:
        """,
        out.toString());
  }

  @Test
  void newScoreKeepsTheOtherSettingsOfALocation() throws IOException {
    String old = "{locate: web, on: n1, score: 50}";
    String named = "{locate: web, id: place, on: n1, score: 50, discovery: never}";
    writeFile(PAIR.replace(old, named));
    assertEquals(0, run("constraint location web avoids n1=7"), out::toString);
    assertEquals(PAIR.replace(old, named.replace("50", "-7")), Files.readString(file));
  }

  @Test
  void ruleSaysWhereAResourceRuns() throws IOException {
    assertChange(
        "score: 50}\n",
        """
        score: 50}
          - locate: web
            id: day
            where:
              all:
                - attribute: "#uname"
                  is-not: n2
                - date: {during: {hours: 9-16}}
            score: 100
            role: Promoted
            discovery: never
        """,
        "constraint location web rule id=day role=master resource-discovery=never score=100 #uname ne n2 and date-spec hours=9-16");
    assertEquals(0, run("constraint rule delete day"), out::toString);
    assertEquals(PAIR, Files.readString(file));
    assertEquals(65, run("constraint rule delete day"));
    assertEquals(64, run("constraint location web rule score=5"));
    assertEquals(64, run("constraint location web rule skore=5 rack eq r1"));
  }

  @Test
  void onlyTheNamedRuleOfSeveralIsDeleted() throws IOException {
    String rules =
        "  - {locate: web, id: x, rules: [{where: {attribute: a, is: 1}, score: 1}, {where: {attribute: b, is: 2}, score: 2}]}\n";
    writeFile(PAIR + rules);
    assertEquals(0, run("constraint rule remove x-rule"), out::toString);
    assertThat(Files.readString(file))
        .contains("rules: [{where: {attribute: b, is: 2}, score: 2}]");
    assertEquals(0, run("constraint rule remove x-rule"), out::toString);
    assertEquals(PAIR, Files.readString(file));
  }

  @Test
  void defaultsWithRuleAreSetsOfTheirOwn() throws IOException {
    assertEquals(0, run("resource defaults resource-stickiness=9"), out::toString);
    String before = Files.readString(file);
    assertEquals(
        0,
        run(
            "resource defaults set create id=night score=1 meta resource-stickiness=0 rule resource ::IPaddr2 or date-spec hours=0-5"),
        out::toString);
    String text = Files.readString(file);
    assertTrue(text.contains("{agent: \"*:*:IPaddr2\"}"), text);
    assertTrue(text.contains("{date: {during: {hours: 0-5}}}"), text);
    assertEquals(0, run("resource defaults"), out::toString);
    assertTrue(out.toString().contains("(id:resource-defaults)"), out::toString);
    assertEquals(0, run("resource defaults set update night meta priority=4"), out::toString);
    assertThat(Files.readString(file)).contains("priority: 4");
    assertEquals(0, run("resource defaults set delete night"), out::toString);
    assertEquals(
        before.replace(
            "{resource: {resource-stickiness: 9}}",
            "{resource: [{values: {resource-stickiness: 9}}]}"),
        Files.readString(file));
  }

  @Test
  void simulationChangesNothing() throws IOException {
    Files.writeString(file, PAIR.replace("cluster: pair", "options: {fencing-enabled: false}"));
    String before = Files.readString(file);
    assertEquals(0, run("resource disable web --simulate"), out::toString);
    assertTrue(out.toString().contains("Stop       web"), out::toString);
    assertEquals(before, Files.readString(file));
  }

  @Test
  void safeChangeRefusesToDisturbOthers() throws IOException {
    String unfenced = PAIR + "\noptions: {fencing-enabled: false}\n";
    writeFile(unfenced);

    assertRefused("because `web` would stop or move", "resource disable ip --safe");
    assertRefused("because `web` would stop or move", "resource ban ip n1 --safe");
    assertRefused("because `ip`, `web` would stop or move", "node attribute n1 standby=on --safe");
    assertEquals(unfenced, Files.readString(file));

    assertEquals(0, run("node attribute n2 standby=on --safe"), out::toString);
    assertEquals(0, run("resource disable web --safe"), out::toString);
    assertThat(Files.readString(file)).contains("target-role: Stopped");
  }

  @Test
  void safeChangeOfATicketRefusesToStopItsResources() throws IOException {
    writeFile(
        PAIR
            + "  - {ticket: site, resource: web}\n\noptions: {fencing-enabled: false}\ntickets: {site: granted}\n");

    assertRefused("because `web` would stop or move", "ticket revoke site --safe");
  }

  @Test
  void safeChangeRefusesIfOnlyARealClusterShowsWhatRuns() throws IOException {
    writeFile(
        """
        nodes: [n1, n2]
        options: {fencing-enabled: false}
        resources:
          - {primitive: db, agent: "systemd:db"}
          - {primitive: web, agent: "systemd:web"}
          - {primitive: mail, agent: "ocf:example:mail"}
        constraints:
          - {colocate: web, with: db, score: INFINITY}
        """);
    assertEquals(
        0, run("constraint location web rule score=-INFINITY not_defined ping"), out::toString);

    assertRefused("cannot tell whether `web` would stop or move", "resource disable db --safe");
    assertEquals(0, run("resource disable mail --safe"), out::toString);

    assertEquals(0, run("resource clone mail promotable=true"), out::toString);
    assertEquals(0, run("resource enable mail"), out::toString);
    assertRefused("`mail:0`", "node attribute n1 rack=r1 --safe");
  }

  private void assertRefused(String reason, String command) {
    out.getBuffer().setLength(0);
    assertEquals(1, run(command), out::toString);
    assertTrue(out.toString().contains(reason), out::toString);
  }

  @Test
  void invalidChangesLeaveTheFileAsItIs() throws IOException {
    assertEquals(65, run("resource create web systemd:nginx"));
    assertEquals(65, run("resource update wab port=80"));
    assertEquals(65, run("property set no-quorom-policy=stop"));
    assertEquals(65, run("constraint location web prefers n3"));
    assertEquals(64, run("constraint order web after ip"));
    assertEquals(64, run("resource update web port"));
    assertEquals(64, run("resource enable web --wait"));
    assertEquals(PAIR, Files.readString(file));
    assertTrue(out.toString().contains("hint: did you mean `web`?"), out::toString);
    assertTrue(
        out.toString().contains("cluster.yaml: found `n3`, expected the name of a node"),
        out::toString);
  }

  @Test
  void fileKeepsItsPermissions() throws IOException {
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));
    assertEquals(0, run("resource disable web"), out::toString);
    assertEquals("rw-r-----", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
  }

  @Test
  void guideForPcsWritesAClusterFile() throws IOException {
    Files.writeString(file, "cluster: cluster\nnodes: [pcmk1-hb, pcmk2-hb]\n");
    for (String[] step : PacemakerGuide.STEPS) {
      // The advised operations depend on which agents this machine has.
      String command =
          step[0]
              .replace(" --wait=1min", "")
              .replace("resource create", "resource create --no-default-ops");
      if (!command.equals("status")) {
        assertEquals(0, run(command), () -> command + "\n" + out);
      }
    }
    assertEquals(
        """
        cluster: cluster
        options: {fencing-enabled: false}
        defaults: {operation: {timeout: 25s}}
        nodes: [pcmk1-hb, pcmk2-hb]
        resources:
          - group: Peer
            members:
              - primitive: VIP1
                agent: ocf:heartbeat:IPaddr2
                parameters: {ip: 192.168.0.210, cidr_netmask: 24, nic: eth0}
                operations: {monitor: 10s}
              - primitive: peerservice
                agent: service:peer
                operations: {monitor: 1min}
          - group: Ctz
            options: {target-role: Stopped}
            members:
              - primitive: VIP2
                agent: ocf:heartbeat:IPaddr2
                parameters: {ip: 192.168.0.220, cidr_netmask: 24, nic: eth0}
                operations: {monitor: 10s}
              - primitive: ctzservice
                agent: service:ctz
                operations: {monitor: 1min}
        constraints:
          - {order: [VIP1, peerservice]}
        """,
        Files.readString(file));
  }

  @Test
  void cibKeepsItsStatus() throws IOException, InputException {
    Path cib = folder.resolve("cluster.xml");
    Files.copy(Path.of("scenarios/guests/machine-stops.xml"), cib);
    ClusterState before = TestCibFiles.read(cib);
    file = cib;
    String resource = before.configuration().resources().get(0).id();
    assertEquals(0, run("resource disable " + resource), out::toString);
    ClusterState after = TestCibFiles.read(cib);
    assertEquals(before.status(), after.status());
    assertThat(Files.readString(cib)).contains("name=\"target-role\" value=\"Stopped\"");
    assertEquals(0, run("resource enable " + resource), out::toString);
    assertEquals(
        before.configuration().resources().size(),
        TestCibFiles.read(cib).configuration().resources().size());
  }

  @Test
  void fileMayStandBeforeTheCommandAsInPcs() throws IOException {
    PrintWriter writer = new PrintWriter(out);
    assertEquals(
        0,
        Drover.run(writer, writer, "-f", file.toString(), "resource", "disable", "web"),
        out::toString);
    assertThat(Files.readString(file)).contains("target-role: Stopped");
  }

  @Test
  void fileIsRejectedWhereTheCommandNeedsACluster() {
    PrintWriter writer = new PrintWriter(out);
    assertEquals(64, Drover.run(writer, writer, "-f", file.toString(), "quorum", "status"));
    assertEquals(
        64, Drover.run(writer, writer, "resource", "-f", file.toString(), "cleanup", "web"));
  }

  @Test
  void commandOfPcsIsExplained() {
    PrintWriter writer = new PrintWriter(out);
    assertEquals(64, Drover.run(writer, writer, "cluster", "setup", "--name", "c", "n1"));
    assertEquals(
        "error: `cluster setup` is a command of `pcs`, not of Drover\nhint: use `drover cluster init`\n",
        out.toString());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "property set default-resource-stickiness=100 | resource defaults update resource-stickiness=VALUE",
        "property set default-action-timeout=60s | resource op defaults update timeout=VALUE",
        "resource update web-clone configfile=/etc/web | `drover resource update web` for a parameter",
        "resource update web-clone notfy=true | did you mean `notify`?",
        "resource update ip op monitor interval=30s op monitor interval=1min | drover resource op add ip"
      })
  void refusalNamesTheAlternative(String command, String alternative) throws IOException {
    assertEquals(0, run("resource clone web"), out::toString);
    String before = Files.readString(file);
    assertEquals(65, run(command), out::toString);
    assertThat(out.toString()).contains(alternative);
    assertEquals(before, Files.readString(file));
  }

  @ParameterizedTest
  @CsvSource({"yaml, far, far", "yaml, machines, guest", "xml, far, far", "xml, vm, guest"})
  void deleteRemovesWhatNamesARemoteOrGuestNode(String format, String resource, String node)
      throws IOException {
    writeFile(
        """
        nodes: [n1]
        resources:
          - {primitive: far, agent: "ocf:pacemaker:remote"}
          - group: machines
            members: [{primitive: vm, agent: "ocf:test:vm", options: {remote-node: guest}}]
          - {primitive: power, agent: "stonith:fence_test"}
        constraints:
          - {locate: power, id: ban-far, on: far, score: -INFINITY}
          - {locate: power, id: ban-guest, on: guest, score: -INFINITY}
        fencing:
          - {node: %s, level: 1, devices: [power]}
        """
            .formatted(node));
    if (format.equals("xml")) {
      StringWriter cib = new StringWriter();
      Drover.run(
          new PrintWriter(cib, true), new PrintWriter(out), "config", "convert", file.toString());
      file = Files.writeString(folder.resolve("cib.xml"), cib.toString());
    }
    assertEquals(0, run("resource delete " + resource), out::toString);
    assertThat(out.toString())
        .contains("removed the constraint `ban-" + node, "removed the fencing levels of `" + node);
    assertThat(Files.readString(file)).doesNotContain("ban-" + node, "devices").contains("ban-");
  }

  @Test
  void deleteKeepsTheConstraintsOfANodeThatStaysAsWorker() throws IOException {
    writeFile(
        PAIR.replace("[n1, n2]", "[n1, n2, far]")
            .replace("on: n1", "on: far")
            .replace(
                "resources:\n",
                "resources:\n  - {primitive: far, agent: \"ocf:pacemaker:remote\"}\n"));
    assertEquals(0, run("resource delete far"), out::toString);
    assertThat(Files.readString(file)).contains("on: far");
  }
}
