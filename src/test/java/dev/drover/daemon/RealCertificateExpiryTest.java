package dev.drover.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.Drover;
import dev.drover.client.CommandClient;
import dev.drover.client.LocalRoute;
import dev.drover.levels.TestLevel;
import dev.drover.protocol.socket.CommandSocket;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration;
import dev.drover.transport.peer.SiteFileWriter;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Runs members, a witness and a worker node whose certificates and authority have expired. */
@ResourceLock(TestCluster.LOCK)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag(TestLevel.REAL)
class RealCertificateExpiryTest {
  private static final Duration EXPIRED = Duration.ofDays(-800);

  private Path folder;
  private TestCluster cluster;

  @BeforeAll
  void start(@TempDir Path temporaryFolder) throws Exception {
    folder = temporaryFolder;
    cluster = new TestCluster(folder, "a", "b", "w", "agent1").withSlowFailureDetection();
    cluster.useExpiredAuthority();
    cluster.reissue("a", PeerRole.MEMBER, EXPIRED);
    cluster.reissue("b", PeerRole.MEMBER, EXPIRED);
    cluster.reissue("w", PeerRole.WITNESS, EXPIRED);
    cluster.reissue("agent1", PeerRole.WORKER, EXPIRED);
    cluster.reissue("ann", PeerRole.OPERATOR, Duration.ZERO);
    cluster.start("a", "b", "w", "agent1");
    cluster.applyConfiguration(
        TestScripts.TWO_NODE_CONFIGURATION
            .replace("[a, b]", "[a, b, agent1]")
            .replace("on: a,", "on: agent1,"));
    cluster.waitUntil("web runs on the worker node", () -> cluster.isRunning("web", "agent1"));
  }

  @AfterAll
  void stop() throws Exception {
    cluster.close();
  }

  /** Returns the exit code and the output of a command of an operator with a new certificate. */
  private String runAs(String operator, Duration issued, String command) throws Exception {
    cluster.reissue(operator, PeerRole.OPERATOR, issued);
    Path site =
        Files.writeString(
            folder.resolve(operator + ".yaml"),
            SiteFileWriter.write(cluster.site(operator, PeerRole.OPERATOR)));
    StringWriter out = new StringWriter();
    PrintWriter writer = new PrintWriter(out);
    return Drover.run(writer, writer, command, "--site=" + site) + " " + out;
  }

  @Test
  void restartedDaemonsReturnAndNothingIsFenced() throws Exception {
    for (String member : new String[] {"a", "b"}) {
      cluster.restart(member);
      cluster.awaitLeader();
      cluster.waitUntil("all members vote", cluster::allMembersVote);
    }
    assertThat(cluster.status()).doesNotContain("certificate");
    assertThat(cluster.fencedNodes()).isEmpty();
    assertThat(cluster.agentCalls()).doesNotContain("stop web agent1");
  }

  @Test
  void operatorOfANodeIsAcceptedOverTheNetworkAndAtTheSocket() throws Exception {
    assertThat(runAs("operator-w", EXPIRED, "status")).startsWith("0 ").doesNotContain("expire");
    assertThat(runAs("operator-a", Duration.ofDays(-720), "status")).doesNotContain("expire");

    cluster.reissue("operator-a", PeerRole.OPERATOR, EXPIRED);
    cluster.waitUntil(
        "the socket responds", () -> route("operator-a").send("status", Map.of()) != null);
  }

  @Test
  void otherOperatorsExpire() throws Exception {
    assertThat(runAs("otto", EXPIRED, "status"))
        .startsWith("74 ")
        .contains("`otto` expired at", "the clock of this machine", "renew --node operator-otto");
    assertThat(route("otto").send("status", Map.of())).isNull();

    assertThat(runAs("operator-unlisted", EXPIRED, "status"))
        .startsWith("74 ")
        .contains("expired at");
  }

  private LocalRoute route(String operator) {
    SiteConfiguration site = cluster.site(operator, PeerRole.OPERATOR);
    CommandSocket socket = CommandSocket.in(cluster.site("a", PeerRole.MEMBER).dataFolder());
    return new CommandClient(site, socket).localRoute();
  }

  @Test
  void commandsWarnOnceInTheLastThirtyDays() throws Exception {
    String warning = "warning: the certificate of the operator `olga` expires at";
    assertThat(runAs("olga", Duration.ofDays(-699), "status")).doesNotContain(warning);
    assertThat(runAs("olga", Duration.ofDays(-701), "status"))
        .startsWith("0 ")
        .containsOnlyOnce(warning);
    assertThat(runAs("olga", Duration.ofDays(-701), "events"))
        .startsWith("0 ")
        .containsOnlyOnce(warning);
  }

  @Test
  void certificateFromTheFutureNamesTheClock() throws Exception {
    assertThat(runAs("operator-b", Duration.ofHours(2), "status"))
        .startsWith("74 ")
        .contains("is not valid before", "the clock of this machine")
        .doesNotContain("daemons are running");
    cluster.waitUntil(
        "a daemon names its clock", () -> cluster.isLogged("the clock of this machine"));
  }
}
