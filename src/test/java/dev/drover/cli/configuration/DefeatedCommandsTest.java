package dev.drover.cli.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.CommandCluster;
import dev.drover.levels.TestLevel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands that a hold can defeat against simulated daemons. */
@Tag(TestLevel.SWEEPS)
class DefeatedCommandsTest {
  private static final String CLUSTER =
      """
      cluster: ring
      options: {fencing-enabled: false, x-suppress-fencing-disabled: no node hangs here}
      defaults: {resource: {resource-stickiness: 100}}
      nodes: [a, b]
      resources:
        - group: site
          members:
            - {primitive: disk, agent: "ocf:test:service"}
            - {primitive: held, agent: "ocf:test:service"}
        - {primitive: other, agent: "ocf:test:service"}
      constraints:
        - {locate: site, on: a, score: 10}
        - {locate: other, on: b, score: 10}
      """;

  private static final String RULE = "the rule \"The test concludes Stays\"";

  private CommandCluster cluster;

  @BeforeEach
  void start(@TempDir Path folder) throws Exception {
    cluster = new CommandCluster("ring", folder, "a", "b", CommandCluster.WITNESS);
    cluster.start();
    Path file = Files.writeString(folder.resolve("cluster.yaml"), CLUSTER);
    expect(0, "config apply " + file + " --wait=1min");
  }

  @AfterEach
  void stop() throws Exception {
    cluster.close();
    assertThat(cluster.unexpectedErrors()).isEmpty();
  }

  private String run(String command) {
    return cluster.run("ann", List.of(command.split(" "))).replaceAll("\\s+", " ");
  }

  private void expect(int exitCode, String command, String... parts) {
    String output = run(command);
    assertThat(output).as(command).startsWith(exitCode + " ");
    List.of(parts).forEach(part -> assertThat(output).as(command).contains(part));
  }

  @Test
  void policyHoldDefeatsMovesButNoStop() {
    expect(0, "policy apply src/test/resources/policies/every-hold");
    expect(0, "property set x-hold=Stays");

    String standby = "disk, held stay active on a despite the standby: " + RULE;
    expect(0, "node standby a --dry-run", standby);
    expect(0, "node standby a", standby);
    expect(1, "node standby a --wait=1min", standby);
    assertThat(run("status"))
        .contains(standby + " leaves it as it is (a test).")
        .doesNotContain("nothing runs there");
    expect(0, "resource meta held priority=1 --wait=1min");
    expect(0, "node unstandby a --wait=1min");

    expect(1, "resource move site b --wait=1min", RULE);
    assertThat(run("status")).contains("despite the move to b");
    expect(0, "resource clear site --wait=1min");
    expect(1, "resource ban held a --wait=1min", RULE);
    assertThat(run("status")).contains("held stays active on a despite the ban");
    expect(0, "resource clear held --wait=1min");

    expect(0, "constraint colocation add other with site -INFINITY --wait=1min");
    expect(
        1,
        "resource move other a --wait=1min",
        "other stays active on b despite the move to a",
        RULE);
    expect(0, "resource clear other --wait=1min");

    expect(0, "resource disable held --wait=1min", "held is stopped");
    expect(0, "resource enable held --wait=1min", "held runs on a");
    expect(0, "resource restart site --wait=1min", "held runs on a");
    assertThat(run("status")).doesNotContain("despite");
  }

  @Test
  void unmanagedResourceDefeatsStops() {
    expect(0, "constraint ticket add home other");
    expect(0, "ticket grant home --wait=1min");
    expect(0, "resource unmanage held other --wait=1min");

    String disabled = "held stays active on a despite being disabled";
    expect(1, "resource restart held --wait=1min", disabled, "was not restarted");
    expect(0, "resource disable held", disabled, "is-managed=false");
    expect(1, "resource disable held --wait=1min", disabled);
    assertThat(run("status")).contains(disabled);
    expect(0, "resource enable held --wait=1min");

    expect(
        1, "resource disable disk --wait=1min", "disk stays active on a", "held must stop first");
    expect(0, "resource enable disk --wait=1min");
    expect(1, "property set stop-all-resources=true --wait=1min", "despite stop-all-resources");
    expect(0, "property set stop-all-resources=false --wait=1min");
    expect(0, "ticket revoke home", "other stays active on b despite the lack of a ticket");
    expect(1, "ticket revoke home --wait=1min", "despite the lack of a ticket");
  }

  @Test
  void moveThatLeavesAnotherResourceNoPlaceSaysSo() {
    expect(0, "constraint colocation add other with site -INFINITY --wait=1min");
    expect(0, "resource ban other a --wait=1min");

    expect(0, "resource move site b", "b would leave other no place");
    expect(1, "resource move site b --wait=1min", "held runs on a");
  }
}
