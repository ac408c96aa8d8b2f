package dev.drover.verification;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.format.InputException;
import dev.drover.format.StatePositionFinder;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.fact.Finding;
import dev.drover.model.fact.MissingAgent;
import dev.drover.model.status.ClusterState;
import dev.drover.state.ConfigurationOverride;
import dev.drover.state.ConfigurationOverride.Overrides;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the order of findings, their folding, and which of them block a change. */
class SeverityTest {
  private static final String THIRD_NODE = "  b:\n =>   b:\n  c:\n";

  private static List<Finding> find(String... edits) throws InputException {
    return SafeCluster.verify(SafeCluster.with(List.of(edits)), List.of()).findings();
  }

  private static Optional<String> rejection(Object... reported) throws InputException {
    return VerificationReport.rejection(
        SafeCluster.verify(SafeCluster.with(List.of()), List.of(reported)).findings(),
        StatePositionFinder.NONE);
  }

  @Test
  void dangersComeFirstAndRepeatedAdviceIsFolded() throws InputException {
    List<Finding> findings =
        find(
            "resource-stickiness: 100 => resource-stickiness: 0",
            "option: stop-all-resources: true",
            "critical: true => requires: quorum");
    assertThat(VerificationReport.describe(findings, StatePositionFinder.NONE, 3))
        .satisfiesExactly(
            text -> assertThat(text).contains("[fencing-not-awaited] (danger)"),
            text -> assertThat(text).contains("[maintenance-on]\n"),
            text ->
                assertThat(text).contains("db-clone: ", "(advice)\n  and 1 more like it: site"));
    assertThat(VerificationReport.describe(findings, StatePositionFinder.NONE, 2))
        .endsWith("warning: 2 more findings are not listed");
  }

  @Test
  void signerOnAnIsolatedNodeWaitsInsteadOfRunningTwice() throws InputException {
    List<Finding> findings =
        find(
            "fence_apc => fence_mpath",
            "promotable: true => promotable: true, x-drover-handover-margin: 5s");
    assertThat(findings)
        .filteredOn(finding -> finding.check().equals("fencing-leaves-services"))
        .filteredOn(finding -> finding.problem().contains("db"))
        .isNotEmpty()
        .allSatisfy(finding -> assertThat(finding.consequence()).contains("stonith confirm"));
  }

  @Test
  void sameDangerOfSeveralNodesIsFolded() throws InputException {
    assertThat(
            VerificationReport.describe(
                find("fence_apc => fence_ipmilan", "fence_wti => fence_ipmilan"),
                StatePositionFinder.NONE,
                9))
        .filteredOn(text -> text.contains("[fencing-shares-power]"))
        .singleElement()
        .asString()
        .contains("warning: a: ", "and 1 more like it: b");
  }

  @Test
  void agentBlocksAChangeOnlyIfEveryNodeReportsItMissing() throws InputException {
    MissingAgent onA = new MissingAgent("ip", "a", "");
    assertThat(rejection(onA)).isEmpty();
    assertThat(rejection(onA, new MissingAgent("ip", "b", "ocf:test:addresses")).orElseThrow())
        .contains(
            "is not installed on any node", "did you mean `ocf:test:addresses`?", "`--force`");
  }

  @Test
  void missingUnitMayBeMasked() throws InputException {
    assertThat(
            rejection(new MissingAgent("web", "a", ""), new MissingAgent("web", "b", ""))
                .orElseThrow())
        .contains("systemd:web is masked or not installed on any node");
  }

  @Test
  void probedVoterIsReportedOnceWithItsConsequence() throws InputException {
    assertThat(
            find(
                THIRD_NODE,
                "option: fencing-enabled: false",
                "{locate: db-clone, on: c, score: -INFINITY}"))
        .filteredOn(finding -> finding.check().equals("voter-is-probed"))
        .singleElement()
        .satisfies(finding ->
            assertThat(finding.text())
                .contains("db-clone, site are")
                .endsWith("blocks the service"));
  }

  @Test
  void standbyByACommandDoesNotMakeANodeAVoter() throws InputException {
    ClusterState file = ClusterFileReader.read(SafeCluster.with(List.of(THIRD_NODE)), "c.yaml");
    Overrides standby =
        new Overrides(
            List.of(
                new ConfigurationOverride(
                    ConfigurationOverride.Kind.NODE_ATTRIBUTE, "c", "standby", "true")));
    ClusterState state = new ClusterState(standby.apply(file.configuration()), file.status());
    assertThat(SafeCluster.verify(state, Observations.NONE).findings())
        .extracting(Finding::check)
        .doesNotContain("voter-is-probed");
  }
}
