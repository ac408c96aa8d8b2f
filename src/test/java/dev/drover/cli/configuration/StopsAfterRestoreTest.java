package dev.drover.cli.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.levels.TestLevel;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that a restore keeps every stop, and says so. */
@Tag(TestLevel.SWEEPS)
class StopsAfterRestoreTest extends SignerAndWebCluster {
  /** Makes a backup, and returns the command that restores it. */
  private String backUp() {
    expect(0, "cluster backup " + folder.resolve("backup.tar.gz"));
    return "cluster restore " + folder.resolve("backup.tar.gz");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "primitive: signer,| primitive: signer, options: {target-role: Stopped},| signer is disabled| resource enable signer",
        "[a, b]| {a: {attributes: {maintenance: true}}, b: {}}| the node a is in maintenance| node unmaintenance a",
        "nodes:| options: {maintenance-mode: true};nodes:| the cluster is in maintenance| property unset maintenance-mode"
      })
  void stopInTheTextIsKept(String part, String stop, String sentence, String opposite)
      throws IOException {
    String restore = backUp();
    storeAsOlderCommand(FILE.replace(part, stop.replace(';', '\n')));
    expectKept(restore, sentence, opposite);
  }

  @ParameterizedTest
  @CsvSource({
    "node maintenance a, the node a is in maintenance, node unmaintenance a",
    "property set maintenance-mode=true, the cluster is in maintenance, property unset maintenance-mode",
    "property set stop-all-resources=true, all resources are stopped, property unset stop-all-resources"
  })
  void stopOfANodeOrTheClusterIsKept(String command, String sentence, String opposite) {
    String restore = backUp();
    expect(0, "resource meta web priority=1");
    expect(0, command);
    expectKept(restore, sentence, opposite);
  }

  private void expectKept(String restore, String sentence, String opposite) {
    String output = expect(0, restore, "restored");
    expect(0, "status", sentence + ": set by ann");
    assertThat(output).contains("%s, which only `drover %s` ends".formatted(sentence, opposite));
    expect(0, restore, "already matches the backup");
    expect(0, opposite);
    assertThat(expect(0, "status")).doesNotContain("Stops and Maintenance");
    assertThat(nodesOf("signer")).hasSize(1);
  }

  @Test
  void memberStaysStoppedIfTheBackupLacksItsDisabledGroup() throws IOException {
    String restore = backUp();
    expect(0, apply(GROUPED));
    expect(0, "resource disable all --wait=1min");
    String output = expect(0, restore);
    assertThat(nodesOf("signer")).isEmpty();
    assertThat(nodesOf("web")).hasSize(1);
    assertThat(output).contains("only `drover resource enable signer` ends");
  }

  @Test
  void signerStaysStoppedUnderItsFormerName() throws IOException {
    String restore = backUp();
    expect(
        0,
        apply(FILE.replace("primitive: signer", "primitive: validator"))
            + " --may-stop signer --wait=1min");
    expect(0, "resource disable validator --wait=1min");
    expect(0, restore);
    assertThat(nodesOf("signer")).isEmpty();
    assertThat(nodesOf("web")).hasSize(1);
  }

  @Test
  void stopInTheTextOutlastsABackupWithoutItsResource() throws IOException {
    expect(0, "resource delete signer");
    String restore = backUp();
    storeAsOlderCommand(withSigner("options: {target-role: Stopped}"));
    expect(0, restore);
    expect(0, apply(FILE));
    assertThat(nodesOf("signer")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"before 1", "after 1", "before 2"})
  void maintenanceThatBeginsDuringTheRestoreIsKept(String moment) {
    String restore = backUp();
    expect(0, "resource meta web priority=1");
    String output =
        runInterleaved(restore, moment, () -> expect(0, "property set maintenance-mode=true"));
    assertThat(expect(0, "status")).as(output).contains("the cluster is in maintenance: set by");
  }

  @Test
  void repeatedRestoreEndsTheMaintenanceOfAnInterruptedOne() {
    String restore = backUp();
    expect(0, "resource meta web priority=1");
    InterleavedAccess.Event loss =
        () -> {
          throw new IOException("the connection is lost");
        };
    assertThat(runInterleaved(restore, "before 2", loss)).contains("The restore is incomplete");
    expect(0, restore, "restored");
    assertThat(expect(0, "status")).doesNotContain("maintenance");
  }
}
