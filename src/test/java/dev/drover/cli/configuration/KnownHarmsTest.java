package dev.drover.cli.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.TestScripts;
import dev.drover.levels.TestLevel;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that Drover does not apply a harm that it has seen, and holds up no intervention. */
@Tag(TestLevel.SWEEPS)
class KnownHarmsTest extends SignerAndWebCluster {
  private static final String DANGEROUS =
      HEAD + DEVICE + WEB + SIGNER.replace("10s}", "10s, stop: {on-fail: ignore}}");
  private static final String FAILING_CHECK = "checks: {up: {command: \"false\", interval: 1s}}";

  @Test
  void newDangerNeedsItsSuppressionOrForce() throws IOException {
    String output = expect(1, apply(DANGEROUS), "nothing was changed", "[failed-stop-ignored]");
    assertThat(output)
        .containsSubsequence(
            "`x-suppress-failed-stop-ignored`", "an option of signer", "`--force`");
    expect(1, apply(DANGEROUS) + " --dry-run");
    expect(1, "resource update signer op stop on-fail=ignore", "[failed-stop-ignored]");
    assertThat(expect(0, "config show")).doesNotContain("ignore");
    expect(
        0,
        apply(
            DANGEROUS.replace(
                "signer,", "signer, options: {x-suppress-failed-stop-ignored: a test},")));
    expect(1, apply(DANGEROUS));
    expect(0, apply(DANGEROUS) + " --force");
  }

  @Test
  void dangerThatOnlyChangesItsWordsIsNotNew() throws IOException {
    String unfenced = FILE + "options: {fencing-enabled: false}\n";
    expect(1, apply(unfenced), "[fencing-disabled]", "as a cluster option");
    expect(0, apply(unfenced) + " --force");
    expect(0, "resource delete web");
  }

  @Test
  void earlierDangerHoldsUpNoOtherChange() throws IOException {
    expect(0, apply(DANGEROUS) + " --force");
    expect(0, "resource meta signer priority=1");
    expect(0, apply(DANGEROUS));
    expect(0, apply(FILE));
  }

  @Test
  void rejectionNamesAllHarms() throws IOException {
    String file = DANGEROUS.replace(WEB, "").replace("signer,", "signer, " + FAILING_CHECK + ",");
    expect(1, apply(file), "[failed-stop-ignored]", "--may-stop web", "fails now");
    assertThat(nodesOf("web")).hasSize(1);
  }

  @Test
  void failingCheckNeedsForce() throws IOException {
    expect(1, apply(withSigner(FAILING_CHECK)), "fails now", "`--force`");
    expect(0, apply(withSigner(FAILING_CHECK)) + " --force", "fails now");
  }

  @Test
  void omittedServiceMustBeNamedIfItRuns() throws IOException {
    expect(1, apply(HEAD + DEVICE), "`signer`, `web`", "--may-stop signer,web");
    expect(1, apply(HEAD + DEVICE) + " --may-stop web", "--may-stop signer`");
    expect(0, apply(HEAD + DEVICE + SIGNER) + " --may-stop web");
    expect(0, apply(FILE) + " --wait=1min");
    expect(0, apply(HEAD + DEVICE + SIGNER) + " --force");
    expect(0, "resource disable signer --wait=1min");
    expect(0, apply(HEAD + DEVICE));
  }

  @Test
  void pushedCibIsJudgedLikeAFile() {
    Path cib = folder.resolve("cib.xml");
    expect(0, "cluster cib " + cib);
    expect(0, "resource delete web -f " + cib);
    expect(1, "cluster cib-push " + cib, "--may-stop web");
    expect(0, "cluster cib-push " + cib + " --may-stop web");
  }

  @Test
  void missingDeviceIsAcceptedOnlyWhileCommandsBuildTheCluster() throws IOException {
    expect(1, "stonith delete switch", "[no-fencing-device]", "an attribute of the node a");
    expect(0, apply(HEAD.replace("resources:\n", "")) + " --force --wait=1min");
    expect(1, apply(HEAD + WEB), "[no-fencing-device]");
    expect(0, "resource create web ocf:test:service");
  }

  @Test
  void findingAboutHardwareIsOnlyShown() throws IOException {
    TestScripts.write(folder, "sbin/fence_ipmilan", TestScripts.FENCE_AGENT);
    String device =
        "  - {primitive: ipmi-%1$s, agent: \"stonith:fence_ipmilan\", parameters: {pcmk_host_list: %1$s, ip: 192.0.2.%2$d}}\n";
    String file = HEAD + device.formatted("a", 1) + device.formatted("b", 2) + SIGNER + WEB;
    expect(0, apply(file), "[fencing-shares-power]");
  }

  @Test
  void lateChecksRejectTheChange() throws IOException {
    cluster.holdChecks();
    expect(
        75, apply(withSigner("options: {priority: 1}")), "nothing was changed", "longer than 30 s");
    assertThat(expect(0, "config show")).doesNotContain("priority");
    expect(0, apply(withSigner("options: {priority: 1}")) + " --force", "not checked for dangers");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "resource disable web",
        "resource enable signer",
        "resource unmanage web",
        "resource meta web maintenance=true",
        "property set maintenance-mode=true",
        "node standby a",
        "node maintenance a",
        "resource cleanup web",
        "resource move web b",
        "resource move web",
        "resource ban web a",
        "stonith disable switch",
        "cluster restore BACKUP"
      })
  void lateChecksHoldUpNoIntervention(String command) throws IOException {
    String backup = folder.resolve("backup.tar.gz").toString();
    expect(0, "cluster backup " + backup);
    expect(0, apply(DANGEROUS) + " --force");
    expect(0, "resource disable signer --wait=1min");
    cluster.holdChecks();
    expect(0, command.replace("BACKUP", backup));
  }

  @Test
  void lateChecksHoldUpNeitherAConfirmationNorASkippedWait() {
    expect(0, "node standby b --wait=1min");
    expect(0, "stonith disable switch");
    cluster.simulation().machine("b").powerOff();
    var unused = nodesOf("web");
    cluster.holdChecks();
    expect(0, "stonith confirm b --it-is-off");
    assertThat(cluster.run("ann", List.of("resource", "skip-wait", "signer")))
        .contains("wait")
        .doesNotStartWith("75")
        .doesNotStartWith("64");
  }

  @Test
  void dangerHoldsUpNeitherAStopNorARestore() throws IOException {
    expect(0, "stonith disable switch");
    expect(0, "stonith enable switch");
    expect(0, apply(DANGEROUS + WEB.replace("web", "extra")) + " --force");
    expect(0, "cluster backup " + folder.resolve("dangerous.tar.gz"));
    expect(0, apply(FILE + WEB.replace("web", "other")) + " --may-stop extra --wait=1min");
    expect(0, "cluster restore " + folder.resolve("dangerous.tar.gz"), "restored");
  }
}
