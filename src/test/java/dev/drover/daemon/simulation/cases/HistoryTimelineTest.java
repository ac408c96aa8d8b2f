package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.CommandCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.SimulatedMachine;
import dev.drover.format.TextArchive;
import dev.drover.recording.ActivityFile;
import dev.drover.transport.peer.OperatorRole;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code drover history --timeline} with simulated daemons. */
class HistoryTimelineTest {
  private static final String WAIT_RULE =
      """
      import dev.drover.model.fact.*;

      rule "Web waits after fencing"
      when
        LastFencing($time : time)
      then
        insertLogical(new StartNotBefore("web", $time + 40, "the last fencing"));
      end
      """;

  @TempDir private Path folder;
  private CommandCluster cluster;

  /** Starts a cluster in which web runs on n1. */
  private void start(int members) throws Exception {
    start(Setup.of(members, 0, Setup.Feature.RECORDINGS, Setup.Feature.FENCING_OFF));
  }

  private void start(Setup setup) throws Exception {
    cluster = CommandCluster.withSimulatedAgents(setup, folder);
    cluster.start();
    String file = setup.configuration().replaceFirst("(locate: web, on:) \\w+", "$1 n1");
    run("config apply --force " + Files.writeString(folder.resolve("cluster.yaml"), file));
    awaitWebOn("n1");
    pause(90);
  }

  @AfterEach
  void closeCluster() {
    cluster.close();
  }

  private String run(String command) {
    return runAs("ann", 0, command);
  }

  /** Returns the output without its alignment. */
  private String runAs(String operator, int exitCode, String command) {
    String output = cluster.run(operator, List.of(command.split(" ")));
    assertThat(output).startsWith(exitCode + "\n");
    return output.replaceAll(" +", " ");
  }

  private SimulatedMachine machine(String node) {
    return cluster.simulation().machine(node);
  }

  private void pause(int seconds) throws IOException {
    cluster.access().timer().pause(Duration.ofSeconds(seconds));
  }

  private void awaitWebOn(String node) throws IOException {
    cluster.waitUntil("web runs on " + node, () -> machine(node).services.runs("web"));
  }

  /** Cuts the power of n1, and returns for how long web is down. */
  private Duration failOver() throws IOException {
    Instant failure = cluster.now();
    machine("n1").powerOff();
    awaitWebOn("n2");
    Duration down = Duration.between(failure, cluster.now());
    pause(5);
    return down;
  }

  @Test
  void failoverOfAPairHasItsOrderReasonsAndDowntime() throws Exception {
    start(2);
    Duration down = failOver();

    String timeline = run("history --timeline");

    assertThat(timeline)
        .containsSubsequence("start web n1", "web: unknown n1", "fence n1 n2-", "start web n2 n2-")
        .contains("n1 does not answer", "because n1 was fenced")
        .doesNotContain("no longer part of the cluster", "monitor");
    Matcher downtime = Pattern.compile("Downtime: web (\\d+) to (\\d+) s\n").matcher(timeline);
    assertThat(downtime.find()).as(timeline).isTrue();
    assertThat(Long.parseLong(downtime.group(1))).isLessThanOrEqualTo(down.toSeconds());
    assertThat(Long.parseLong(downtime.group(2))).isBetween(down.toSeconds(), down.toSeconds() + 2);
    cluster.addOperator("rita", OperatorRole.READ);
    assertThat(runAs("rita", 0, "history --timeline")).contains("because n1 was fenced");
  }

  @Test
  void periodAndNamesSelectWhatIsShown() throws Exception {
    start(2);
    Instant before = cluster.now();
    pause(10);
    run("node standby n1");
    awaitWebOn("n2");
    pause(5);

    assertThat(run("history --timeline n2")).contains("start web n2").doesNotContain("stop web");
    assertThat(run("history --timeline --since " + before))
        .containsSubsequence("stop web n1", "start web n2")
        .doesNotContain("start web n1");
    assertThat(run("history --timeline --until " + before))
        .contains("start web n1", "Downtime: web 0 s\n")
        .doesNotContain("stop web");
    assertThat(run("history --until " + before)).doesNotContain("move web");
    assertThat(runAs("ann", 64, "history --timeline wep"))
        .contains("found `wep`", "`web`")
        .doesNotContain("Downtime");
    for (String period : List.of("--since 2999-01-01", "--until 1999-01-01")) {
      assertThat(run("history --timeline " + period))
          .contains("Nothing is known about this period", "Downtime: unknown")
          .doesNotContain("0.7.0");
    }
    assertThat(runAs("ann", 64, "history --timeline --output-as=json")).contains("hint:");
    assertThat(runAs("ann", 64, "history --since 1h --until 2h")).contains("`--since`");
  }

  @Test
  void cleanupIsNoOutageButALostQuorumIs() throws Exception {
    start(3);
    Instant before = cluster.now();
    run("resource cleanup web");
    pause(20);
    assertThat(run("history --timeline --since " + before))
        .contains("Downtime: web 0 s\n")
        .doesNotContain("start web", "unknown");

    machine("n2").powerOff();
    machine("n3").powerOff();
    cluster.waitUntil("web has stopped", () -> !machine("n1").services.runs("web"));
    pause(30);
    assertThat(run("history --timeline"))
        .contains("has no leader", "stop web n1 n1-", "web: unknown n2", "(still unknown)")
        .doesNotContain("web: unknown n1");

    machine("n2").reset();
    machine("n3").reset();
    awaitWebOn("n1");
    pause(5);
    assertThat(run("history --timeline --since " + before))
        .containsSubsequence("stop web n1 n1-", "joined the cluster", "start web n1")
        .containsPattern("Downtime: web [3-9]\\d s\n");
    assertThat(run("events")).contains("web on n1: stop succeeded; it ended at ");
  }

  @Test
  void timeWithoutQuorumIsListedWhereItBegan() throws Exception {
    start(Setup.of(2, 0, Setup.Feature.RECORDINGS, Setup.Feature.WITNESS));
    machine(Setup.WITNESS).powerOff();
    machine("n2").powerOff();
    pause(60);
    machine(Setup.WITNESS).reset();
    awaitWebOn("n1");
    pause(5);

    assertThat(run("history --timeline web"))
        .containsSubsequence("no quorum and no leader for", "stop web n1", "start web n1");
  }

  @Test
  void memberThatReturnsAloneDoesNotKnowWhenItsServiceEnded() throws Exception {
    start(3);
    List.of("n1", "n2", "n3").forEach(node -> machine(node).powerOff());
    pause(30);
    machine("n1").reset();
    pause(60);

    assertThat(run("history --timeline"))
        .contains("once there is a leader", "Downtime: unknown")
        .doesNotContain("deleted");
  }

  @Test
  void whyAtATimeSaysHowOldItsDecisionIsAndShowsItOnce() throws Exception {
    start(2);
    run("node standby n1");
    awaitWebOn("n2");
    pause(60);

    assertThat(run("why web --at " + cluster.now().truncatedTo(ChronoUnit.SECONDS)))
        .containsPattern("This decision was made [56]\\d s before that time")
        .containsOnlyOnce("* move web");
  }

  @Test
  void reportSaysThatItLacksTheBeginningOfAPeriod() throws Exception {
    start(2);
    Instant before = cluster.now();
    failOver();
    pause(60);
    Path report = folder.resolve("report.tar.gz");
    run("cluster report --since %s %s".formatted(cluster.now().minusSeconds(30), report));

    assertThat(run("history --timeline --from %s --since %s".formatted(report, before)))
        .contains("There are no events from before");
  }

  private void failOverWithRule(String rule) throws Exception {
    start(2);
    Path policy = Files.createDirectories(folder.resolve("policy/5-act")).getParent();
    Files.writeString(policy.resolve("policy.yaml"), "");
    Files.writeString(policy.resolve("5-act/wait.drl"), rule);
    run("policy apply --force --time-limit=0 " + policy);
    failOver();
  }

  @Test
  void waitWithoutAReasonIsListedOnce() throws Exception {
    failOverWithRule(WAIT_RULE.replace("\"the last fencing\"", "null"));

    assertThat(run("history --timeline"))
        .containsOnlyOnce("web: waits until")
        .contains("start web n2");
  }

  @Test
  void waitOfARuleIsListedWithTheRuleAndItsReason() throws Exception {
    failOverWithRule(WAIT_RULE);

    assertThat(run("history --timeline"))
        .containsSubsequence(
            "fence n1",
            "web: waits until",
            "because of the rule \"Web waits after fencing\" (the last fencing)",
            "start web n2");
  }

  @Test
  void reportHasTheSameTimelineAndOneOfTheLastReleaseOpens() throws Exception {
    start(2);
    failOver();
    Path report = folder.resolve("report.tar.gz");
    run("cluster report " + report);

    assertThat(run("history --timeline --from " + report).lines())
        .filteredOn(line -> line.matches("\\d\\d:.*|Downtime.*"))
        .isNotEmpty()
        .isSubsetOf(run("history --timeline").lines().toList());
    assertThat(run("history --output-as=html --from " + report))
        .contains("<!doctype html>", "n1 has to be fenced, because it does not answer")
        .doesNotContain(Setup.PASSWORD);

    Map<String, String> texts = new TreeMap<>(TextArchive.read(report));
    assertThat(texts.keySet().removeIf(name -> name.endsWith(ActivityFile.NAME))).isTrue();
    Path older = folder.resolve("older.tar.gz");
    TextArchive.write(older, "report", texts, cluster.now());
    assertThat(run("history --timeline --from " + older))
        .contains("What ran where is unknown", "web on n2: start succeeded", "Downtime: unknown");
  }
}
