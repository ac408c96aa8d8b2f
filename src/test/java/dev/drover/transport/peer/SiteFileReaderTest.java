package dev.drover.transport.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.drover.format.InputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SiteFileReaderTest {
  private static final Path ETC = Path.of("/etc/drover");

  private static final String FULL =
      """
      cluster: shop
      node: carol
      role: witness
      data: /srv/drover
      members:
        alice:
          addresses: [10.0.0.1:7900, '[fd00::1]:7900']
          replication: 10.0.0.1:7901
        bob: b.example
        carol: {addresses: 10.0.0.3, witness: true}
      tls: {authority: ca/shop.pem, certificate: /srv/carol.pem, key: carol.key}
      heartbeat: {interval: 100ms, missed: 5}
      election: {min: 1s, max: 2500ms}
      patience: {restart: 0s, standstill: 2min, boot: 30s}
      resource-agents: {ocf: /opt/ocf, init-scripts: /opt/init.d, fence: [/opt/sbin, /usr/sbin], at-once: 7, watch: 20ms}
      reach: [10.0.0.254, gate.example:53]
      watchdog: /dev/watchdog0
      agents: [box1, box2]
      metrics: {address: 10.0.0.3}
      """;

  private static final SiteConfiguration SITE =
      new SiteConfiguration(
          "shop",
          "carol",
          PeerRole.WITNESS,
          Path.of("/srv/drover"),
          List.of(
              new SiteConfiguration.Member(
                  "alice",
                  List.of(new Address("10.0.0.1", 7900), new Address("fd00::1", 7900)),
                  new Address("10.0.0.1", 7901),
                  false),
              new SiteConfiguration.Member(
                  "bob",
                  List.of(new Address("b.example", 7800)),
                  new Address("b.example", 7801),
                  false),
              new SiteConfiguration.Member(
                  "carol",
                  List.of(new Address("10.0.0.3", 7800)),
                  new Address("10.0.0.3", 7801),
                  true)),
          new SiteConfiguration.TlsFiles(
              ETC.resolve("ca/shop.pem"), Path.of("/srv/carol.pem"), ETC.resolve("carol.key")),
          new SiteConfiguration.Heartbeat(Duration.ofMillis(100), 5),
          new SiteConfiguration.ElectionTimeout(Duration.ofSeconds(1), Duration.ofMillis(2500)),
          new SiteConfiguration.Timeouts(
              Duration.ZERO, Duration.ofMinutes(2), Duration.ofSeconds(30), Duration.ZERO),
          new SiteConfiguration.ResourceAgents(
              Path.of("/opt/ocf"),
              Path.of("/opt/init.d"),
              List.of(Path.of("/opt/sbin"), Path.of("/usr/sbin")),
              7,
              Duration.ofMillis(20)),
          List.of(new Address("10.0.0.254", 7), new Address("gate.example", 53)),
          Path.of("/dev/watchdog0"),
          List.of("box1", "box2"),
          new Address("10.0.0.3", 9664),
          SiteConfiguration.RecordingLimits.DEFAULT,
          null);

  @Test
  void readsAllKeys() throws InputException {
    assertEquals(SITE, SiteFileReader.read(FULL, "site.yaml", ETC));
  }

  @Test
  void renamedKeysMeanTheSameAsTheFormerOnes() throws InputException {
    String renamed =
        FULL.replace("patience", "grace-periods")
            .replace("standstill", "hang")
            .replace("at-once", "max-concurrent");
    assertEquals(SITE, SiteFileReader.read(renamed, "site.yaml", ETC));
    assertProblems(
        FULL + "grace-periods: {}",
        "site.yaml:%d:1: found `patience`, expected only its current name `grace-periods`\nhint: merge the two into `grace-periods`"
            .formatted(FULL.substring(0, FULL.indexOf("patience")).lines().count() + 1));
  }

  @Test
  void omitsRenamedKeysThatHaveTheirDefaults() throws InputException {
    String text =
        SiteFileWriter.write(
            SiteFileReader.read(
                "cluster: c\nnode: a\nrole: member\nmembers: {a: a}", "site.yaml", ETC));
    assertEquals(
        List.of(), SiteFileReader.FORMER_KEYS.values().stream().filter(text::contains).toList());
  }

  @Test
  void readsWhatSiteFileWriterWrites() throws InputException {
    assertEquals(
        SITE, SiteFileReader.read(SiteFileWriter.write(SITE), "site.yaml", Path.of("/other")));
  }

  @Test
  void quotesNamesThatYamlWouldConvert() throws InputException {
    for (String name : List.of("null", "1.5", "true", "0x1f", "no")) {
      SiteConfiguration.Member member =
          new SiteConfiguration.Member(
              name, List.of(new Address("a", 7800)), new Address("a", 7801), false);
      SiteConfiguration siteWithOddName =
          new SiteConfiguration(
              name,
              name,
              PeerRole.MEMBER,
              SITE.dataFolder(),
              List.of(member),
              SITE.tls(),
              SITE.heartbeat(),
              SITE.electionTimeout(),
              SITE.timeouts(),
              SITE.resourceAgents(),
              List.of(),
              null,
              List.of(),
              null,
              SiteConfiguration.RecordingLimits.DEFAULT,
              null);
      assertEquals(
          siteWithOddName,
          SiteFileReader.read(SiteFileWriter.write(siteWithOddName), "site.yaml", ETC));
    }
  }

  @Test
  void appliesDefaults(@TempDir Path folder) throws IOException, InputException {
    Path file = folder.resolve("site.yaml");
    Files.writeString(file, "{cluster: shop, node: alice, role: member, members: {alice: a}}");
    SiteConfiguration site = SiteFileReader.read(file);
    assertEquals(
        new SiteConfiguration(
            "shop",
            "alice",
            PeerRole.MEMBER,
            Path.of("/var/lib/drover"),
            List.of(
                new SiteConfiguration.Member(
                    "alice", List.of(new Address("a", 7800)), new Address("a", 7801), false)),
            new SiteConfiguration.TlsFiles(
                folder.resolve("authority.pem"),
                folder.resolve("node.pem"),
                folder.resolve("node.key")),
            new SiteConfiguration.Heartbeat(Duration.ofMillis(250), 4),
            new SiteConfiguration.ElectionTimeout(Duration.ofMillis(500), Duration.ofSeconds(1)),
            new SiteConfiguration.Timeouts(
                Duration.ofSeconds(5),
                Duration.ofSeconds(45),
                Duration.ofSeconds(20),
                Duration.ZERO),
            new SiteConfiguration.ResourceAgents(
                Path.of("/usr/lib/ocf"),
                Path.of("/etc/init.d"),
                List.of(Path.of("/usr/sbin")),
                8,
                Duration.ofMillis(50)),
            List.of(),
            null,
            List.of(),
            new Address("127.0.0.1", 9664),
            SiteConfiguration.RecordingLimits.DEFAULT,
            null),
        site);
    assertEquals(new PeerIdentity("shop", PeerRole.MEMBER, "alice"), site.identity());
    assertEquals(site.identity(), site.identityOf(site.member("alice").orElseThrow()));
  }

  @Test
  void reportsUnknownKeyWithPositionAndSuggestion() {
    assertProblems(
        "cluster: shop\nnode: alice\nrole: member\nmembers: {alice: a}\nheartbaet: {missed: 3}",
        """
        site.yaml:5:1: found `heartbaet`, expected one of cluster, node, role, data, members, tls, heartbeat, election, grace-periods, resource-agents, reach, watchdog, agents, metrics, recordings in a site
        hint: did you mean `heartbeat`?\
        """);
  }

  @Test
  void reportsAllProblemsAtOnce() {
    assertProblems(
        """
        cluster: my shop
        node: alice
        role: voter
        members:
          alice: [a:0]
          bob: 1.2.3.400
        heartbeat: {interval: 1ms}
        election: {min: 2s, max: 1s}
        """,
        """
        site.yaml:1:10: found `my shop`, expected 1 to 63 letters, digits, dots, underscores or dashes
        site.yaml:3:7: found `voter`, expected one of member, agent, witness, operator
        site.yaml:5:11: found `a:0`, expected HOST or HOST:PORT, such as 10.0.0.1:7800 or [fd00::1]:7800
        site.yaml:6:8: found `1.2.3.400`, expected HOST or HOST:PORT, such as 10.0.0.1:7800 or [fd00::1]:7800
        site.yaml:7:23: found `1ms`, expected a time from 10ms to 10s
        site.yaml:8:11: found min 2s, max 1s, expected a max that is longer than min\
        """);
  }

  @Test
  void reportsMissingKeys() {
    assertProblems(
        "node: alice",
        """
        site.yaml:1:1: found a site without `cluster`, expected that key
        site.yaml:1:1: found a site without `role`, expected that key
        site.yaml:1:1: found a site without `members`, expected that key\
        """);
  }

  @Test
  void limitsProcessCheckInterval() throws InputException {
    String site =
        "{cluster: s, node: a, role: member, members: {a: b}, resource-agents: {watch: %s}}";
    assertEquals(
        Duration.ZERO,
        SiteFileReader.read(site.formatted("0s"), "site.yaml", ETC)
            .resourceAgents()
            .processCheckInterval());
    assertProblems(
        site.formatted("5ms"),
        "site.yaml:1:79: found `5ms`, expected 0s, or a time from 10ms to 10s");
  }

  @Test
  void readsWhereMetricsAreAnswered() throws InputException {
    String site = "{cluster: s, node: a, role: member, members: {a: b}, metrics: %s}";
    SiteConfiguration silent = SiteFileReader.read(site.formatted("off"), "site.yaml", ETC);
    assertNull(silent.metricsAddress());
    assertEquals(silent, SiteFileReader.read(SiteFileWriter.write(silent), "site.yaml", ETC));
    assertEquals(
        new Address("::1", 9000),
        SiteFileReader.read(site.formatted("{address: '[::1]:9000'}"), "site.yaml", ETC)
            .metricsAddress());
    assertProblems(
        site.formatted("9664"),
        "site.yaml:1:63: found `9664`, expected `off`, or a map with an `address`");
  }

  @Test
  void rejectsRoleThatMembersContradict() {
    assertProblems(
        "{cluster: shop, node: alcie, role: member, members: {alice: a}}",
        """
        site.yaml:1:23: found `alcie`, expected the name of a member that is listed under members
        hint: did you mean `alice`?\
        """);
    assertProblems(
        "{cluster: shop, node: alice, role: agent, members: {alice: a}}",
        """
        site.yaml:1:36: found `agent`, expected member, like the entry of `alice` under members
        hint: did you mean `member`?\
        """);
  }

  @Test
  void rejectsAddressInUse() {
    assertProblems(
        "{cluster: shop, node: alice, role: member, members: {alice: a, bob: 'a:7801'}}",
        """
        site.yaml:1:69: found `a:7801`, expected different addresses for replication and messages
        site.yaml:1:69: found `a:7801`, expected an address that differs from those of `alice`\
        """);
  }

  @Test
  void rejectsWitnessesOnly() {
    assertProblems(
        "{cluster: s, node: a, role: witness, members: {a: {addresses: a, witness: true}}}",
        "site.yaml:1:47: found only witnesses, expected at least one member that can run resources");
  }

  @Test
  void limitsMembersAndAddresses() {
    String many =
        IntStream.rangeClosed(1, 33)
            .mapToObj(i -> "n" + i + ": h" + i)
            .collect(Collectors.joining(", "));
    assertProblems(
        "{cluster: s, node: n1, role: member, members: {" + many + "}}",
        "site.yaml:1:47: found 33 members, expected at most 32");
    assertProblems(
        "{cluster: s, node: a, role: member, members: {a: [b, c, d, e, f, g, h, i, j]}}",
        "site.yaml:1:50: found 9 addresses, expected at most 8");
  }

  @Test
  void rejectsWorkerNodeThatIsMember() {
    assertProblems(
        "{cluster: s, node: a, role: member, members: {a: h}, agents: [a, b, b]}",
        """
        site.yaml:1:63: found `a`, expected the name of a node that is not a member
        site.yaml:1:69: found `b`, expected each agent once\
        """);
  }

  private static void assertProblems(String text, String expected) {
    InputException failure =
        assertThrows(InputException.class, () -> SiteFileReader.read(text, "site.yaml", ETC));
    assertEquals(expected, failure.getMessage());
  }

  @Test
  void writerUsesCurrentKeys() throws Exception {
    assertThat(SiteFileWriter.write(SiteFileReader.read(FULL, "site.yaml", Path.of("/etc/drover"))))
        .contains(SiteFileReader.FORMER_KEYS.values())
        .doesNotContain(SiteFileReader.FORMER_KEYS.keySet());
  }
}
