package dev.drover.cli.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.starter.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the steps about broken links, machines without a network, and the time of a fencing. */
class NetworkAndFencingStepsTest {
  private static final String WITNESSED =
      """
      nodes: [a, b]
      witnesses: [w]
      resources:
        - {primitive: web, agent: "systemd:web", options: {priority: 10}, operations: {monitor: 10s}}
        - {primitive: power, agent: "stonith:fence_apc", parameters: {pcmk_host_list: a b}}
      """;
  private static final String PAIR = WITNESSED.replace("[w]", "[]");

  @TempDir private Path folder;

  private CommandResult run(String command, String cluster, String... steps) throws IOException {
    Files.writeString(folder.resolve("cluster.yaml"), cluster);
    String feature =
        """
        Feature: Steps
          Scenario: Steps
            Given the cluster in "cluster.yaml"
            Then "web" runs on "a"
        """
            + String.join("\n", steps).replace('\'', '"');
    return CommandResult.run(command, Files.writeString(folder.resolve("steps.feature"), feature));
  }

  private String timeline(String cluster, String... steps) throws IOException {
    return run("simulate --timeline", cluster, steps).expect(0);
  }

  @Test
  void leaderKeepsTheMajorityOverABrokenLink() throws IOException {
    run(
            "test --strict",
            WITNESSED,
            "When the link between 'a' and 'b' breaks",
            "Then node 'b' was fenced",
            "And 'web' was not stopped",
            "When the network heals",
            "And node 'b' comes up",
            "Then 'web' runs on 'a'")
        .expect(0);
    assertThat(
            timeline(
                WITNESSED,
                "When the leader changes",
                "And the link between 'a' and 'b' breaks",
                "Then node 'a' was fenced before 'web' was started on 'b'"))
        .contains("b is the leader here");
  }

  @Test
  void brokenLinkToTheWitnessMattersOnlyAfterAnotherFault() throws IOException {
    timeline(
        WITNESSED,
        "When the link between 'b' and 'w' breaks",
        "Then node 'b' was not fenced",
        "When node 'a' loses power",
        "Then 'web' runs nowhere",
        "When the network heals",
        "Then 'web' runs on 'b'");
  }

  @Test
  void linkNeedsTwoDifferentNodes() throws IOException {
    assertThat(run("test", WITNESSED, "When the link between 'a' and 'a' breaks").output())
        .contains("expected two different nodes");
  }

  @Test
  void losingContactNamesTheOtherVotersThatItIsolates() throws IOException {
    assertThat(timeline(WITNESSED, "When 'a' and 'b' lose contact", "Then 'web' runs nowhere"))
        .contains("this also isolates w", "the link between \"a\" and \"b\" breaks");
    assertThat(timeline(WITNESSED, "When the network separates 'a' and 'w' from 'b'"))
        .doesNotContain("isolates");
  }

  @Test
  void serviceIsDownWhileItsMachineHasNoNetwork() throws IOException {
    assertThat(
            timeline(
                "options: {fencing-enabled: false}\n" + PAIR,
                "When the network separates 'a' from 'b', and 'a' from the reach addresses",
                "And 2 minutes pass"))
        .contains("web 120 s (still without a network)");
  }

  @Test
  void timeOfAFencingIncludesItsDelay() throws IOException {
    String cluster = WITNESSED.replace("a b}", "a b, pcmk_delay_base: 10min}");
    String fault = "When node 'a' stops answering";

    assertThat(timeline(cluster, fault, "Then node 'a' was fenced after at least 10 minutes"))
        .contains("after a delay of 600 s");
    assertThat(run("test", cluster, fault, "Then node 'a' was fenced within 1 minute").expect(1))
        .contains("fence a began 600s after");
    run("test", WITNESSED, fault, "Then node 'a' was fenced within 1 second").expect(0);
  }

  @Test
  void skippedDelayIsNotShown() throws IOException {
    String cluster =
        "options: {priority-fencing-delay: 15s, priority-fencing-power-check: true}\n" + PAIR;

    assertThat(
            timeline(
                cluster, "When node 'a' loses power", "Then node 'a' was fenced within 1 second"))
        .doesNotContain("after a delay");
    assertThat(
            timeline(
                cluster,
                "When node 'a' stops answering",
                "Then node 'a' was fenced after at least 15 seconds"))
        .contains("after a delay of 15 s");
  }
}
