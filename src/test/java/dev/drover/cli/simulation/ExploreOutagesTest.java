package dev.drover.cli.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.starter.CommandResult;
import dev.drover.simulator.exploration.Explorer;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what {@code drover explore} says about outages, and about its progress. */
class ExploreOutagesTest {
  private static final String SOUND =
      """
      nodes: [a, b]
      witnesses: [w]
      resources:
        - primitive: web
          agent: systemd:web
          options: {x-drover-retry-after: 10s}
          operations: {monitor: 10s, stop: {timeout: 200s}}
        - {primitive: power, agent: "stonith:fence_apc", parameters: {pcmk_host_list: a b}}
      """;

  @TempDir private Path folder;

  private CommandResult explore(String cluster, String options) throws IOException {
    Path file = Files.writeString(folder.resolve("cluster.yaml"), cluster);
    return CommandResult.run(
        "explore --strict" + options, file, "--output-dir", folder.resolve("out"));
  }

  @Test
  void endsWithTheLongestOutageAndItsCause() throws IOException {
    assertThat(explore(SOUND, "").expect(0))
        .containsSubsequence(
            "Stays down, unavoidably: web\n  after:  the network isolates every node\n",
            "Stays down, unavoidably: web\n  after:  a loses power, fencing of a fails\n",
            "Longest outage that ends: web, 203 s\n",
            "  after:  a enters standby, stop of web fails on a (hangs)\n",
            "  cause:  the stop of web on a hangs until its timeout, which takes 200 s\n",
            "  remedy: shorten that timeout",
            "No violation in")
        .endsWith(
            "A service stays down after 2 of the faults (unavoidably); the longest outage that ends takes 203 s.\n");
  }

  @Test
  void onlyAnOutageAboveTheLimitFails() throws IOException {
    assertThat(explore(SOUND, " --max-downtime 203s").expect(0))
        .endsWith("No avoidable outage is longer than 203 s.\n");
    assertThat(explore(SOUND, " --max-downtime 202s").expect(1))
        .contains("TOO LONG: web, 203 s")
        .endsWith("FAILED: the downtime exceeds 202 s after 1 of the faults.\n");
    assertThat(
            explore(SOUND, " --max-downtime 202s --output-as=json").expect(1).replaceAll("\\s", ""))
        .contains(
            "\"result\":\"downtime-exceeded\"",
            "\"maxDowntimeMs\":202000",
            "\"staysDown\":false,\"downtimeMs\":203000,\"unavoidable\":false,\"exceedsLimit\":true");
    assertThat(explore(SOUND, " --max-downtime soon").expect(64))
        .contains("expected --max-downtime to be a duration");
  }

  @Test
  void nodeWithoutAnOutletFailsWithAndWithoutALimit() throws IOException {
    String cluster = SOUND.replace("pcmk_host_list: a b", "pcmk_host_list: b");

    assertThat(explore(cluster, "").expect(1))
        .containsSubsequence(
            "STAYS DOWN: web\n  after:  a loses power\n",
            "no fencing device can fence a",
            "remedy: configure a fencing device for a")
        .containsPattern("stop of web fails on a +web: blocked");
    assertThat(explore(cluster, " --max-downtime 100h").expect(1)).contains("FAILED: ");
  }

  @Test
  void addressOnAMachineWithoutANetworkIsDown() throws IOException {
    String cluster =
        """
        nodes: [a, b]
        witnesses: []
        options: {fencing-enabled: false}
        defaults: {resource: {x-drover-retry-after: 0}, operation: {enabled: false}}
        resources: [{primitive: address, agent: "ocf:heartbeat:IPaddr2", parameters: {ip: 192.0.2.10}}]
        """;

    assertThat(explore(cluster, "").expect(1))
        .containsPattern("a loses power +address: stays down \\[1]")
        .containsPattern("a loses its network +address: stays down \\[1]")
        .containsPattern("b loses its network +no service is affected")
        .containsPattern("the network splits +no service is affected")
        .contains(
            "[1] a pair never fails over without fencing",
            "remedy: enable fencing, with a device for each member",
            "remedy: give address a monitor",
            "remedy: set `x-drover-retry-after`");
  }

  @Test
  void serviceThatMayRunOnOnlyOneNodeCounts() throws IOException {
    String cluster = SOUND + "constraints: [{locate: web, on: b, score: -INFINITY}]";

    assertThat(explore(cluster, " --max-downtime 1h").expect(1))
        .containsSubsequence(
            "STAYS DOWN: web\n  after:  a loses power\n", "remedy: give it another node");
  }

  @Test
  void progressGivesTheTimeThatRemains() {
    StringWriter text = new StringWriter();
    Iterator<Duration> times = Stream.of(20, 40, 100, 340).map(Duration::ofSeconds).iterator();
    var limits = new Explorer.Limits(2, 100_000, Duration.ofMinutes(10), 1);

    try (var progress =
        new ExplorationProgress(new PrintWriter(text), limits, "violation", times::next)) {
      progress.progressed(1, 10, 30, 0);
      progress.progressed(1, 30, 30, 0);
      progress.progressed(2, 1000, 5000, 1);
      progress.progressed(2, 2000, 5000, 2);
    }

    assertThat(text.toString().lines())
        .containsExactly(
            "single faults: 10 of 30 tried, 0 violations, about 40 s left for these",
            "single faults: 30 of 30 tried, 0 violations, about 0 s left for these",
            "2 faults in a row: 1000 of 5000 tried, 1 violation, about 4 min left",
            "2 faults in a row: 2000 of 5000 tried, 2 violations, about 8 min left, beyond --time-limit");
  }
}
