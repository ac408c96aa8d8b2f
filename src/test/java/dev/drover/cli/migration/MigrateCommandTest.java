package dev.drover.cli.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.Drover;
import dev.drover.daemon.TestCluster;
import dev.drover.levels.TestLevel;
import dev.drover.model.config.SafeToRunTwice;
import dev.drover.setup.pacemaker.PacemakerVariables;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration;
import dev.drover.transport.peer.SiteFileReader;
import dev.drover.transport.peer.SiteFileWriter;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the commands of a migration with files of Pacemaker, and with a running member. */
@ResourceLock(TestCluster.SECOND_LOCK)
@Tag(TestLevel.REAL)
class MigrateCommandTest {
  private static final String CIB =
      """
      <cib validate-with="pacemaker-3.9" have-quorum="1">
       <configuration>
        <crm_config>
         <cluster_property_set id="o">
          <nvpair id="o1" name="stonith-enabled" value="false"/>
          <nvpair id="o2" name="maintenance-mode" value="false"/>
          <nvpair id="o3" name="web_REPL_INFO" value="first"/>
         </cluster_property_set>
        </crm_config>
        <nodes>
         <node id="1" uname="a">
          <instance_attributes id="n">
           <nvpair id="n1" name="master-web" value="1001"/>
           <nvpair id="n2" name="rack" value="r1"/>
          </instance_attributes>
         </node>
         <!-- nodes -->
        </nodes>
        <resources>
         <primitive id="web" class="ocf" provider="test" type="service"/>
         <!-- resources -->
        </resources>
        <constraints><rsc_ticket id="t" rsc="web" ticket="site"/></constraints>
        <acls><acl_role id="readers"/></acls>
       </configuration>
       <status>
        <node_state id="1" uname="a" in_ccm="true" crmd="online" join="member" expected="member">
         <transient_attributes id="1">
          <instance_attributes id="s">
           <nvpair id="s1" name="pingd" value="it's 1"/>
           <nvpair id="s2" name="shutdown" value="0"/>
          </instance_attributes>
         </transient_attributes>
        </node_state>
        <tickets><ticket_state id="site" granted="false"/></tickets>
       </status>
      </cib>
      """;
  private static final String PAIR =
      CIB.replace("<!-- nodes -->", "<node id=\"167772162\" uname=\"b\"/>");
  private static final String NODE_A = "node {;name: a;ring0_addr: 10.0.0.1;};";

  @TempDir private Path folder;

  /**
   * Returns the exit code and the output. A word that begins with a slash is a file in the test's
   * directory.
   */
  private String run(String command) {
    StringWriter out = new StringWriter();
    PrintWriter writer = new PrintWriter(out, true);
    String[] words =
        Stream.of(command.split(" ", -1))
            .map(word -> word.startsWith("/") ? folder + word : word)
            .toArray(String[]::new);
    return Drover.run(writer, writer, words) + "\n" + out;
  }

  private String prepare(String cib, String nodes, String quorum, String options)
      throws IOException {
    Files.writeString(folder.resolve("cib.xml"), cib);
    Files.writeString(
        folder.resolve("corosync.conf"),
        "# a comment;totem {;cluster_name: shop;};nodelist {;%s;};quorum {;%s;}"
            .formatted(nodes, quorum)
            .replace(';', '\n'));
    return run("migrate prepare /cib.xml /corosync.conf " + options);
  }

  private String read(String name) throws IOException {
    return Files.readString(folder.resolve(name));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "node {;name: b;ring0_addr: b-0;ring2_addr: fd00::2;} | two_node: 1 | 0 | b: member at b-0,[fd00::2]",
        "node {;ring0_addr: 10.0.0.2;} | two_node: 1;wait_for_all: 0 | 0 | `wait_for_all: 0`: a member of a pair",
        "node {;nodeid: 167772162;ring0_addr: 10.9.9.9;} | last_man_standing: 1 | 0 | b: member at 10.9.9.9",
        "node {;ring0_addr: b.example.org;quorum_votes: 0;} | '' | 0 | b: worker node at b.example.org",
        "node {;ring0_addr: b;quorum_votes: 2;} | '' | 0 | `quorum_votes: 2` of b: each member has one vote",
        "node {;ring0_addr: b;} | device {;net {;host: q;};} | 0 | witness: witness at q",
        "'' | device {;net {;host: q;};} | 0 | an odd number of members needs no witness",
        "'' | };nozzle {;name: n | 0 | `nozzle`: this network device",
        "'' | };totem {;interface {;knet_link_priority: 2;} | 0 | links have no priority",
        "node { # second;name: b;ring0_addr: b_hb;} # end | '' | 0 | b: member at b_hb",
        "node {;name: b;ring0_addr: b/1;} | '' | 65 | corosync.conf: found the address `b/1` of b",
        "'' | };totem {;interface {;bindnetaddr: 192.0.2.0;};interface {;bindnetaddr: 192.0.2.128;} | 0 | `--address NAME=HOST,HOST`",
        "'' | '' | 0 | b is in the CIB, but not in corosync.conf",
        "node {;ring0_addr: 10.0.0.3;} | '' | 65 | expected a node of the CIB: a, b",
        "node {;name: b;} | '' | 65 | corosync.conf:10:1: found a `node` without an address",
        "node {;name: b;ring0_addr: b | '' | 65 | no end of the section `nodelist`",
        "node b | '' | 65 | corosync.conf:10:1: found `node b`"
      })
  void readsTheNodesOfCorosync(String node, String quorum, int exitCode, String expected)
      throws IOException {
    assertThat(prepare(PAIR, NODE_A + node, quorum, "--dry-run --without-fencing"))
        .startsWith(exitCode + "\n")
        .contains(expected);
  }

  @Test
  void withoutANodeListNamesTheRingsAndCountsTheMembersOfTheCib() throws IOException {
    String rings =
        "};totem {;interface {;bindnetaddr: 192.0.2.0;};interface {;bindnetaddr: 192.0.2.128;}";
    assertThat(
            prepare(
                PAIR, "", "two_node: 1;wait_for_all: 0;expected_votes: 5;" + rings, "--dry-run"))
        .contains(
            "`bindnetaddr: 192.0.2.0`, `bindnetaddr: 192.0.2.128`",
            "`wait_for_all: 0`: a member of a pair",
            "`expected_votes: 5`");
    assertThat(prepare(CIB, "", "expected_votes: 1;device {;net {;host: q;};}", "--dry-run"))
        .contains("an odd number of members needs no witness")
        .doesNotContain("expected_votes");
  }

  @Test
  void namesTheVariablesOfPacemakersServiceWithoutTheirValues() throws IOException {
    Path file = folder.resolve("pacemaker");
    assertThat(PacemakerVariables.describe(file)).isEmpty();
    Files.writeString(file, "PCMK_debug=no\n# OLD=1\nVALGRIND_OPTS=\"--a=b\"\n");
    assertThat(PacemakerVariables.describe(file)).isEmpty();
    Files.writeString(
        file,
        "# f\u00fcr Azure\nhttps_proxy=http://ha:hunter2@192.0.2.1\nexport AWS_PROFILE=ha\n",
        StandardCharsets.ISO_8859_1);
    assertThat(PacemakerVariables.describe(file))
        .singleElement()
        .asString()
        .contains(folder + "/drover", "DROVER_AGENT_VARIABLES=\"https_proxy AWS_PROFILE\"")
        .doesNotContain("hunter2");
  }

  @Test
  void tokenBecomesTheNodeTimeout() throws Exception {
    Path file = folder.resolve("made/a/site.yaml");
    String corosync =
        "totem {\ntoken: 30000\n}\nnodelist {\n" + NODE_A.replace(';', '\n') + "\n}\n";
    Files.writeString(folder.resolve("cib.xml"), CIB);
    Files.writeString(folder.resolve("corosync.conf"), corosync);

    assertThat(run("migrate prepare /cib.xml /corosync.conf --output-dir /made")).startsWith("0\n");

    SiteConfiguration site = SiteFileReader.read(file);
    assertThat(site.timeouts().machine()).hasSeconds(30);
    assertThat(site.heartbeat().timeout()).hasSeconds(2);
    assertThat(site.electionTimeout().max()).hasSeconds(2);
  }

  @Test
  void pairWithoutFencingMustChangeUnlessItGetsAWitness() throws IOException {
    String nodes = NODE_A + "node {;name: b;ring0_addr: 10.0.0.2;}";
    assertThat(prepare(PAIR, nodes, "two_node: 1", "--dry-run --without-fencing"))
        .startsWith("0\n")
        .contains("a pair without fencing never fails over")
        .doesNotContain("Nothing blocks", "two nodes at once");
    assertThat(prepare(PAIR, nodes, "two_node: 1", "--dry-run --witness q=10.0.0.3"))
        .contains("Nothing blocks", "two nodes at once")
        .doesNotContain("never fails over");
  }

  @Test
  void pairWithoutFencingStopsThePreparationAndNeverGetsTheMark() throws IOException {
    String nodes = NODE_A + "node {;name: b;ring0_addr: 10.0.0.2;}";
    assertThat(prepare(PAIR, nodes, "two_node: 1", "--output-dir /made"))
        .startsWith("1\n")
        .contains("fencing device", "--witness", SafeToRunTwice.OPTION, "not for signers");
    assertThat(folder.resolve("made")).doesNotExist();

    assertThat(prepare(PAIR, nodes, "two_node: 1", "--output-dir /made --without-fencing"))
        .startsWith("0\n");
    assertThat(folder.resolve("made/cluster.yaml")).content().doesNotContain(SafeToRunTwice.OPTION);
  }

  @Test
  void pairWhoseServicesAreAllMarkedNeedsOnlyReach() throws IOException {
    String nodes = NODE_A + "node {;name: b;ring0_addr: 10.0.0.2;}";
    String marked =
        PAIR.replace(
            "type=\"service\"/>",
            "type=\"service\"><meta_attributes id=\"m\"><nvpair id=\"m1\" name=\"%s\" value=\"true\"/></meta_attributes></primitive>"
                .formatted(SafeToRunTwice.OPTION));
    assertThat(prepare(marked, nodes, "two_node: 1", "--dry-run")).startsWith("1\n");
    assertThat(prepare(marked, nodes, "two_node: 1", "--dry-run --reach 192.0.2.1"))
        .startsWith("0\n")
        .doesNotContain("never fails over");
  }

  @Test
  void lastLineNamesWhatMustChange() throws IOException {
    String device = "<primitive id='cloud' class='stonith' type='external/ec2'/>";
    assertThat(prepare(CIB.replace("<!-- resources -->", device), NODE_A, "", "--dry-run"))
        .doesNotContain("Nothing blocks")
        .endsWith("does not work under Drover: cloud [agent-needs-pacemaker]\n");
  }

  @Test
  void checkOfAPolicyBlocksTheImport() throws IOException {
    Path checks = Files.createDirectories(folder.resolve("policy/8-verify"));
    Files.writeString(folder.resolve("policy/policy.yaml"), "disable: []\n");
    Files.writeString(
        checks.resolve("owner.drl"),
        """
        import dev.drover.model.fact.*;
        rule "A service without an owner is reported"
        when
          Resource($r : id, !has("x-owner"))
        then
          insertLogical(Finding.ofResource("no-owner", $r, "it has no owner", "")
              .withSeverity(Finding.Severity.BLOCKS_MIGRATION));
        end
        """);
    String cib = CIB.replace("mode\" value=\"false", "mode\" value=\"true");
    assertThat(prepare(cib, "node {;name: a;ring0_addr: 127.0.0.1;}", "", "--output-dir /made"))
        .startsWith("0\n");
    assertThat(run("migrate import /cib.xml /made --rules /policy --site /made/a/site.yaml"))
        .startsWith("1\n")
        .contains("block the takeover", "[no-owner]");
  }

  @Test
  void reportsEachResourceThatNeedsPacemaker() throws IOException {
    String resources =
        """
        <primitive id="ipmi" class="stonith" type="external/ipmi">
         <instance_attributes id="i"><nvpair id="i1" name="passwd" value="lrm://"/></instance_attributes>
        </primitive>
        <primitive id="disk" class="stonith" type="fence_scsi"/>
        <primitive id="keyed" class="stonith" type="fence_scsi">
         <instance_attributes id="k"><nvpair id="k1" name="key" value="1"/></instance_attributes>
        </primitive>
        <primitive id="mail" class="ocf" provider="test" type="ClusterMon">
         <instance_attributes id="c"><nvpair id="c1" name="extra_options" value="-r -E /bin/mail"/></instance_attributes>
        </primitive>
        <primitive id="page" class="ocf" provider="test" type="ClusterMon"/>
        <primitive id="mirror" class="ocf" provider="test" type="drbd"/>
        <primitive id="arbiter" class="ocf" provider="test" type="booth-site"/>
        <primitive id="health" class="ocf" provider="test" type="storage-mon"/>
        <primitive id="hana" class="ocf" provider="test" type="SAPHana"/>
        """;
    assertThat(prepare(CIB.replace("<!-- resources -->", resources), NODE_A, "", "--dry-run"))
        .contains(
            "`cibsecret get ipmi passwd`",
            "ipmi: stonith:external/ipmi is a plugin",
            "disk: fence_scsi derives",
            "mail: it passes",
            "mirror: DRBD",
            "`drover drbd fence-peer`",
            "arbiter: booth",
            "health: ocf:test:storage-mon calls",
            "hana: the hooks")
        .doesNotContain("keyed: fence_scsi derives", "page: it passes");
  }

  @Test
  void namesTheResourcesOfClassesThatOnlyPacemakerRuns() throws IOException {
    String job = "<primitive id=\"job\" class=\"upstart\" type=\"cron\"/>";
    assertThat(prepare(CIB.replace("<!-- resources -->", job), NODE_A, "", "--dry-run"))
        .startsWith("65\n")
        .contains("`job` (upstart:cron)", "export the CIB again");
  }

  @Test
  void reportFollowsTheOptions() throws IOException {
    String fenced =
        PAIR.replace("enabled\" value=\"false", "enabled\" value=\"true")
            .replace(
                "<!-- resources -->",
                """
                <primitive id="power" class="stonith" type="fence_test">
                 <instance_attributes id="p"><nvpair id="p1" name="pcmk_host_list" value="a b"/></instance_attributes>
                </primitive>
                """);
    String nodes = NODE_A + "node {;ring0_addr: b;}";
    String device = "device {;net {;host: q;};}";
    assertThat(prepare(fenced, nodes, device, "--dry-run --witness w=other"))
        .contains("install Drover on other");
    assertThat(prepare(fenced, nodes, device, "--dry-run --witness none"))
        .contains("no witness replaces it")
        .doesNotContain("install Drover");
    assertThat(prepare(PAIR, "", "", "--dry-run --address a=10.1.1.1"))
        .contains("the name of b is its address")
        .doesNotContain("the name of a is");
  }

  @Test
  void createsNothingWithDlmOrSbd() throws IOException {
    String dlm =
        CIB.replace(
            "<!-- resources -->",
            "<primitive id=\"dlm\" class=\"ocf\" provider=\"test\" type=\"controld\"/>");
    assertThat(prepare(dlm, NODE_A, "", "--output-dir /made"))
        .startsWith("1\n")
        .contains("[needs-dlm]");
    assertThat(
            prepare(
                CIB.replace("\"maintenance-mode\" value=\"false", "\"have-watchdog\" value=\"true"),
                NODE_A,
                "",
                "--output-dir /made"))
        .startsWith("1\n")
        .contains("[needs-sbd]");
    assertThat(folder.resolve("made")).doesNotExist();
  }

  @Test
  void declaresRemoteAndGuestNodesAsWorkers() throws IOException {
    String resources =
        """
        <primitive id="far" class="ocf" provider="pacemaker" type="remote"/>
        <primitive id="vm" class="ocf" provider="test" type="service">
         <meta_attributes id="m"><nvpair id="m1" name="remote-node" value="guest"/></meta_attributes>
        </primitive>
        """;
    assertThat(
            prepare(
                CIB.replace("<!-- resources -->", resources),
                "",
                "",
                "--output-dir /made --address a=10.1.1.1 --witness q=10.1.1.9"))
        .startsWith("0\n")
        .contains("Drover has no access control lists", "booth");
    assertThat(read("made/a/site.yaml")).contains("10.1.1.1:7800", "10.1.1.9:7800", "far", "guest");
    assertThat(read("made/guest/site.yaml")).contains("role: agent");
  }

  @Test
  void signerWithoutAHandoverIsNamedAndNotImported() throws Exception {
    String cib =
        CIB.replace("mode\" value=\"false", "mode\" value=\"true").replace("\"web\"", "\"peer\"");
    assertThat(prepare(cib, NODE_A, "", "--output-dir /made"))
        .startsWith("0\n")
        .endsWith("peer [signer-without-handover]\n");
    try (TestCluster cluster = new TestCluster(folder, "a").withSlowFailureDetection()) {
      Files.writeString(
          folder.resolve("ann.yaml"), SiteFileWriter.write(cluster.site("ann", PeerRole.OPERATOR)));
      cluster.start("a").awaitLeader();
      cluster.waitUntil("a has joined", () -> cluster.events().contains("a: joined"));
      String command = "migrate import /cib.xml /made --site /ann.yaml";

      assertThat(run(command)).startsWith("1\n").contains("a danger", "[signer-without-handover]");
      assertThat(cluster.status()).doesNotContain("peer", "migration");

      Files.writeString(
          folder.resolve("cib.xml"),
          cib.replace("web_REPL_INFO", "x-suppress-signer-without-handover"));
      assertThat(run(command)).startsWith("0\n");
    }
  }

  @Test
  void carriesTheFinalStateOverAndBackAndRestoresIt() throws Exception {
    assertThat(prepare(CIB, NODE_A, "", "--output-dir /made"))
        .startsWith("0\n")
        .contains("the attribute master-web of a")
        .doesNotContain("found `web_REPL_INFO`");
    assertThat(read("made/cluster.yaml"))
        .contains("pacemaker-migration: started", "rack: r1")
        .doesNotContain("master-web");
    Files.writeString(
        folder.resolve("made/cluster.yaml"),
        read("made/cluster.yaml").replace("rack: r1", "rack: r2"));
    try (TestCluster cluster = new TestCluster(folder, "a").withSlowFailureDetection()) {
      Files.writeString(
          folder.resolve("ann.yaml"), SiteFileWriter.write(cluster.site("ann", PeerRole.OPERATOR)));
      cluster.start("a").awaitLeader();
      cluster.waitUntil("a has joined", () -> cluster.events().contains("a: joined"));
      String site = " --site /ann.yaml";
      assertThat(run("migrate import /cib.xml /made" + site))
          .startsWith("1\n")
          .contains("not in maintenance");
      Files.writeString(
          folder.resolve("cib.xml"),
          CIB.replace("mode\" value=\"false", "mode\" value=\"true")
              .replace("first", "second")
              .replace("1001", "1002")
              .replace("granted=\"false", "granted=\"true")
              .replace(
                  "type=\"service\"/>",
                  "type=\"service\"><operations><op id=\"m\" name=\"monitor\" interval=\"7s\"/></operations></primitive>"));

      Files.setLastModifiedTime(folder.resolve("cib.xml"), FileTime.fromMillis(0));
      assertThat(run("migrate import /cib.xml /made" + site))
          .startsWith("1\n")
          .contains("a has rebooted since");
      assertThat(run("migrate import /cib.xml /made --force" + site))
          .startsWith("0\n")
          .contains("transient attributes: 0");
      Files.writeString(folder.resolve("cib.xml"), read("cib.xml"));
      assertThat(run("migrate import /cib.xml /made" + site)).startsWith("0\n");
      assertThat(run("attribute show a" + site))
          .contains("master-web=1002", "rack=r2", "pingd=it's 1 (transient)")
          .doesNotContain("shutdown");
      assertThat(run("migrate finish" + site)).startsWith("1\n").contains("would disturb `web`");
      assertThat(run("migrate finish --force" + site)).startsWith("0\n");
      assertThat(run("migrate import /cib.xml /made" + site))
          .startsWith("1\n")
          .contains("manages resources already");

      assertThat(run("cluster backup /saved.tar.gz" + site)).startsWith("0\n");
      assertThat(run("migrate back --output-dir /back" + site))
          .startsWith("0\n")
          .doesNotContain("secret-file:");
      assertThat(cluster.status()).contains("in maintenance for a migration");
      assertThat(read("back/cib.xml"))
          .contains(
              "name=\"web_REPL_INFO\" value=\"second\"",
              "name=\"maintenance-mode\" value=\"true\"",
              "value=\"1002\"",
              "interval=\"7s\"")
          .doesNotContain("pacemaker-migration");
      assertThat(read("back/status.sh"))
          .contains("--name=pingd '--update=it'\\''s 1'", "crm_ticket --ticket=site --grant");
    }
    try (TestCluster cluster =
        new TestCluster(Files.createDirectory(folder.resolve("new")), "a")
            .withSlowFailureDetection()) {
      Files.writeString(
          folder.resolve("ann.yaml"), SiteFileWriter.write(cluster.site("ann", PeerRole.OPERATOR)));
      cluster.start("a").awaitLeader();
      assertThat(run("cluster restore /saved.tar.gz --site /ann.yaml")).startsWith("0\n");
      assertThat(cluster.status()).doesNotContain("maintenance");

      assertThat(
              run("resource update web password=secret-file:/missing/web --force --site /ann.yaml"))
          .startsWith("0\n");
      assertThat(run("migrate back --force --output-dir /with-secret --site /ann.yaml"))
          .startsWith("0\n")
          .contains("warning: `password` of web is a `secret-file:` value");
    }
  }
}
