package dev.drover.verification;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drover.change.ConfigurationTextReader;
import dev.drover.cli.Drover;
import dev.drover.executor.systemd.UnitDefinitions;
import dev.drover.format.StatePositionFinder;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.format.yaml.ClusterFiles;
import dev.drover.model.fact.Finding;
import dev.drover.model.fact.ReportedUnit;
import dev.drover.model.plan.ConfigurationChecks;
import dev.drover.model.status.ClusterState;
import dev.drover.simulator.ScenarioSimulator;
import dev.drover.simulator.StepReport.ExpectationResult;
import dev.drover.simulator.reader.TestScenarioFiles;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests suppressions, positions and the output of {@code cluster verify}. */
class VerificationTest {
  @TempDir Path folder;

  private static String unmonitored(String... edits) {
    String text = SafeCluster.with(List.of(edits));
    return text.replaceAll("\\{monitor: \\d+s}", "{monitor: {interval: 10s, enabled: false}}");
  }

  private static List<String> found(String text, Suppression... further) throws Exception {
    return SafeCluster.verify(text, List.of(), further).findings().stream()
        .map(finding -> finding.check() + " " + finding.subject())
        .toList();
  }

  @Test
  void suppressionCoversItsOwnerAndMembers() throws Exception {
    assertThat(found(unmonitored())).containsExactly("no-monitor ip", "no-monitor web");
    assertThat(found(unmonitored("critical: true => x-suppress-no-monitor: it exits")))
        .containsExactly("no-monitor ip");
    assertThat(found(unmonitored("priority: 10 => priority: 10, x-suppress-no-monitor: they exit")))
        .isEmpty();
    assertThat(found(unmonitored("option: x-suppress-no-monitor: they exit"))).isEmpty();
    assertThat(found(unmonitored(), Suppression.parse("no-monitor:ip=a=b")))
        .containsExactly("no-monitor web");
    assertThat(
            found(
                SafeCluster.with(
                    List.of(
                        "fence_apc => fence_ilo4",
                        "fence_wti => fence_idrac",
                        "list: a => list: a, ip: 192.0.2.8",
                        "pcmk_host_map => ip: 192.0.2.9, pcmk_host_map",
                        "  a:\n =>   a: {attributes: {x-suppress-fencing-shares-power: two supplies}}\n"))))
        .containsExactly("fencing-shares-power b");
  }

  @Test
  void suppressionsWithoutEffectAreReported() throws Exception {
    assertThat(found(unmonitored("option: x-suppress-no-monitor: true")))
        .containsExactly("invalid-suppression ", "no-monitor ip", "no-monitor web");
    assertThat(
            SafeCluster.verify(
                    SafeCluster.with(List.of("option: x-suppress-no-monitr: fine")), List.of())
                .findings())
        .singleElement()
        .extracting(Finding::remedy)
        .isEqualTo("did you mean `no-monitor`?");
    assertThat(
            found(SafeCluster.with(List.of("critical: true => x-suppress-no-monitor: it exits"))))
        .containsExactly("unused-suppression web");
    assertThatIllegalArgumentException().isThrownBy(() -> Suppression.parse("no-monitor"));
  }

  @Test
  void oneCauseGivesOneWarning() throws Exception {
    assertThat(warnings("{locate: site, on: a, score: -INFINITY, id: cli-ban-site-on-a}"))
        .singleElement()
        .asString()
        .contains("[move-not-cleared]", "also: ", "[single-node]");
    assertThat(warnings("option: fencing-enabled: false"))
        .filteredOn(text -> text.contains("[fencing-disabled]"))
        .singleElement()
        .asString()
        .contains("[failed-stop-blocks]", "[pair-never-fails-over]", "x-drover-witnesses");
    assertThat(warnings("option: maintenance-mode: true", "option: startup-fencing: false"))
        .hasSize(2);
  }

  @Test
  void statusWarnsOfLevelsThatLeaveTheWatchdogOut() throws Exception {
    assertThat(
            warnings(
                "option: fencing-watchdog-timeout: -1",
                "{locate: off-a, on: b, score: -INFINITY}",
                "fencing: [{node: a, level: 1, devices: [off-a]}]"))
        .singleElement()
        .asString()
        .contains("[no-fencing-device]");
    assertThat(SafeCluster.LATEST_RULES.get())
        .contains(
            "With fencing enabled, operators are warned of a node whose fencing devices may not be used");
  }

  @Test
  void commandThatLosesAFailoverFailsItsTest() throws Exception {
    String text =
        SafeCluster.with(
            List.of(
                "fence_apc => fence_ipmilan",
                "{locate: db-clone, on: a, role: Promoted, score: 500}"));
    Finding harmful =
        Finding.ofNode("fencing-shares-power", "a", "", "")
            .withCommand("drover stonith level add 2 a DEVICE");
    assertThatThrownBy(() -> new SuggestionFollower(folder).compareFailovers(harmful, text))
        .hasMessageContaining("failovers after");
  }

  private static List<String> warnings(String... edits) throws Exception {
    return VerificationReport.describe(
        SafeCluster.verify(SafeCluster.with(List.of(edits)), List.of()).findings(),
        StatePositionFinder.NONE,
        10);
  }

  @Test
  void onlyNewFindingsAreNew() throws Exception {
    Verification before = SafeCluster.verify(unmonitored(), List.of());
    Verification after =
        SafeCluster.verify(unmonitored("option: maintenance-mode: true"), List.of());
    assertThat(after.findingsSince(before))
        .extracting(Finding::check)
        .containsExactly("maintenance-on");
  }

  @Test
  void findingsContainNoSecrets() throws Exception {
    ClusterState state =
        ClusterFileReader.read(
            SafeCluster.with(List.of("list: a => list: a, password: hunter22")), "c.yaml");
    Finding leak =
        Finding.ofCluster("weak", "hunter22 is weak", "").withCommand("echo %s", "hunter22");
    Verification verification =
        Verification.of(
            SafeCluster.SCHEDULER
                .decide(state, SafeCluster.NOW)
                .withChecks(reported ->
                    new ConfigurationChecks.Result(List.of(leak), Set.of("weak"), Set.of())),
            state,
            SafeCluster.NOW,
            Observations.NONE,
            List.of());
    assertThat(verification.findings().toString())
        .contains("*** is weak")
        .doesNotContain("hunter22");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "validator-pair",
        "ethereum-validator",
        "postgresql",
        "postgresql-pair",
        "redis",
        "mariadb",
        "galera",
        "drbd",
        "validator",
        "haproxy"
      })
  void examplesHaveNoFinding(String example) throws Exception {
    assertThat(
            SafeCluster.verify(
                    ClusterFiles.read(Path.of("scenarios", example, "cluster.yaml")),
                    Observations.NONE)
                .findings())
        .isEmpty();
  }

  @Test
  void findingsHavePositionsInACib() throws Exception {
    String cib =
        """
        <cib validate-with="pacemaker-3.0"><configuration>
          <crm_config><cluster_property_set id="cib-bootstrap-options">
            <nvpair id="o" name="stonith-enabled" value="false"/>
          </cluster_property_set></crm_config>
          <nodes><node id="1" uname="a"/><node id="2" uname="b"/></nodes>
          <resources>
            <primitive id="web" class="lsb" type="web"/>
          </resources><constraints/>
        </configuration><status/></cib>
        """;
    Verification verification =
        SafeCluster.verify(
            ConfigurationTextReader.readState("c.xml", cib, true, mistake -> {}),
            Observations.NONE);
    assertThat(
            new VerificationReport(
                    verification, List.of(), ConfigurationTextReader.positions("c.xml", cib))
                .toText())
        .contains("[fencing-disabled] at c.xml:3:5", "[no-monitor] at c.xml:7:5");
  }

  @Test
  void onlyStrictChangesTheExitCode() throws Exception {
    // The metadata of fence agents that this machine has would add findings.
    String text =
        SafeCluster.with(List.of("option: maintenance-mode: true"))
            .replace("stonith:fence_", "stonith:fence_test_");
    Path file = Files.writeString(folder.resolve("c.yaml"), text);
    assertThat(run(0, "cluster", "verify", file.toString()))
        .contains(
            "warning: maintenance-mode is on: no failure is noticed",
            "[maintenance-on] at "
                + file
                + ":2:3\nhint: run `drover property unset maintenance-mode`",
            "not checked: systemd:web",
            "`drover explain ID`")
        .endsWith("The configuration is valid, with warnings.\n");
    assertThat(run(1, "cluster", "verify", "--strict", "--output-as=json", file.toString()))
        .contains("\"id\" : \"maintenance-on\"", "\"line\" : 2");
    assertThat(
            run(
                0,
                "cluster",
                "verify",
                "--strict",
                "--suppress",
                "maintenance-on=upgrade",
                file.toString()))
        .contains("suppressed: [maintenance-on]: upgrade")
        .endsWith("The configuration is valid.\n");
  }

  private static String run(int exitCode, String... words) {
    StringWriter output = new StringWriter();
    PrintWriter out = new PrintWriter(output, true);
    assertThat(Drover.run(out, out, words)).as("%s", output).isEqualTo(exitCode);
    return output.toString();
  }

  @Test
  void scenariosExpectFindings() throws Exception {
    Files.writeString(folder.resolve("cluster.yaml"), unmonitored());
    Path file =
        Files.writeString(
            folder.resolve("s.yaml"),
            """
            scenario: findings
            cluster: cluster.yaml
            steps:
              - when: [{cluster-options: {maintenance-mode: true}}]
                then:
                  - {finding: [maintenance-on, no-monitor]}
                  - {no-finding: no-monitor, for: db}
                  - {no-finding: no-monitor, for: web}
                  - {no-finding: no-monitr}
            """);
    assertThat(
            ScenarioSimulator.run(
                    SafeCluster.SCHEDULER::decideWithAgentCalls, TestScenarioFiles.read(file))
                .get(0)
                .expectationResults())
        .extracting(ExpectationResult::holds)
        .containsExactly(true, true, true, false, false);
  }

  @Test
  void unitsAreReadAsSystemdShowsThem() {
    UnitDefinitions units =
        new UnitDefinitions(
            """
            Type=oneshot
            TimeoutStopUSec=1min 30s
            RemainAfterExit=yes
            KillMode=process
            ExecStart={ path=/bin/up ; argv[]=/bin/up -d ; ignore_errors=no ; start_time=[n/a] ; pid=0 }
            ExecStop={ path=/bin/one ; argv[]=/bin/one x ; ignore_errors=no ; pid=0 }
            ExecStop={ path=/bin/two ; argv[]=/bin/two ; ignore_errors=yes ; pid=0 }
            Names=web.service alias.service
            LoadState=loaded

            ExecStop={ path=/bin/two ; argv[]=/bin/two ; ignore_errors=yes ; pid=0 }
            Names=lenient.service
            LoadState=loaded

            Names=gone.service
            LoadState=not-found
            """);
    assertThat(units.describe("alias.service", "web", "a"))
        .contains(
            new ReportedUnit(
                "web",
                "a",
                "oneshot",
                true,
                " /bin/up -d ;",
                " /bin/one x ; /bin/two ;",
                90_000,
                false,
                "process",
                " /bin/up -d ;"));
    assertThat(units.describe("lenient.service", "web", "a").map(ReportedUnit::ignoresStopFailures))
        .contains(true);
    assertThat(units.describe("gone.service", "gone", "a")).isEmpty();
  }
}
