package dev.drover.cli.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.CommandCluster;
import dev.drover.daemon.simulation.SimulatedMachine;
import dev.drover.daemon.simulation.SimulatedRequests;
import dev.drover.levels.TestLevel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that no change adds a signer without its protections, and that a stored one still works.
 */
@Tag(TestLevel.SWEEPS)
class IncompleteSignerTest {
  private static final String STARTER = "src/test/simulation/validators/quick-start.yaml";

  /** What the starter of release 0.7.0 has left out by default. */
  private static final String NEW_OPTIONS = "validator-address|follower-key-file|data-directory";

  @TempDir Path folder;
  private CommandCluster cluster;

  @BeforeEach
  void startCluster() throws Exception {
    cluster = CommandCluster.withSimulatedAgents(STARTER, folder);
    cluster.start();
  }

  @AfterEach
  void closeCluster() {
    cluster.close();
  }

  private String expect(int exitCode, String command) {
    String output = cluster.run("ann", List.of(command.split(" ")));
    assertThat(output).startsWith(exitCode + "\n");
    return output.replaceAll("\\s+", " ");
  }

  private Path starterWithout(String options) throws IOException {
    String text =
        Files.readString(Path.of(STARTER)).replaceAll("x-drover-(" + options + "): .*", "");
    return Files.writeString(folder.resolve("cluster.yaml"), text);
  }

  private SimulatedMachine machineOfSigner() {
    return cluster.simulation().machines().stream()
        .filter(machine -> machine.signer.canSign())
        .findFirst()
        .orElseThrow();
  }

  @ParameterizedTest
  @CsvSource({
    "validator-address|follower-key-file, signer-without-key-check",
    "follower-key-file, signer-without-key-check",
    "data-directory, signer-without-data-directory",
    "[a-z-]+, signer-without-handover"
  })
  void changeThatLosesAProtectionIsRejected(String options, String check) throws IOException {
    expect(0, "config apply --force --wait=3min " + STARTER);

    assertThat(expect(1, "config apply " + starterWithout(options)))
        .contains("nothing was changed", "danger", "[" + check + "]");
  }

  @Test
  void storedSignerAcceptsOtherChangesFailsOverAndIsCompletedWithoutARestart() throws Exception {
    Path stored = starterWithout(NEW_OPTIONS);
    expect(0, "config apply --force --wait=3min " + stored);
    String keyOptions =
        "resource meta validator x-drover-validator-address=KEY_ADDRESS x-drover-follower-key-file=FILE";
    String directoryOption = "resource meta validator x-drover-data-directory=DIRECTORY";
    assertThat(expect(0, "status")).contains("drover " + keyOptions, "drover " + directoryOption);

    expect(0, "resource meta validator priority=11");
    expect(0, "config apply " + stored);
    SimulatedMachine former = machineOfSigner();
    former.reset();
    cluster.waitUntil(
        "the backup signs",
        () ->
            cluster.simulation().machines().stream()
                .anyMatch(machine -> machine != former && machine.signer.canSign()));
    expect(0, "cluster wait 10min");

    int calls = cluster.simulation().agentCalls.size();
    expect(
        0,
        keyOptions
            .replace("KEY_ADDRESS", "hx" + SimulatedRequests.VALIDATOR_DIGITS)
            .replace("FILE", "/etc/follower.json"));
    expect(0, directoryOption.replace("DIRECTORY", "/data") + " --wait=1min");
    assertThat(expect(0, "status")).doesNotContain("drover resource meta");
    assertThat(cluster.simulation().agentCalls.stream().skip(calls))
        .noneMatch(call -> call.matches("(stop|start) validator.*"));
  }

  @Test
  void backupOfAnIncompleteSignerIsRestored() throws Exception {
    expect(0, "config apply --force --wait=3min " + starterWithout(NEW_OPTIONS));
    Path backup = folder.resolve("backup.tar.gz");
    expect(0, "cluster backup " + backup);
    expect(0, "config apply " + STARTER);

    expect(0, "cluster restore " + backup);

    assertThat(expect(0, "status")).contains("names neither the validator's address");
  }

  @Test
  void suppressionAcceptsTheProblemToo() throws IOException {
    expect(0, "config apply --force --wait=3min " + starterWithout("[a-z-]+"));
    assertThat(expect(0, "status")).contains("has no handover");

    expect(0, "resource meta validator x-suppress-signer-without-handover=signs-nothing");

    assertThat(expect(0, "status")).doesNotContain("has no handover");
  }
}
