package dev.drover.cli.archive;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.change.ClusterBackup;
import dev.drover.cli.Drover;
import dev.drover.cli.OlderLeader;
import dev.drover.cli.common.SchedulerLoader.TransitionPlannerLoader;
import dev.drover.controller.TransitionPlanner;
import dev.drover.daemon.ClusterMember;
import dev.drover.daemon.TestScripts;
import dev.drover.daemon.rules.PlannerLoader.RuleLoader;
import dev.drover.daemon.simulation.CommandCluster;
import dev.drover.daemon.simulation.ReportedVersions;
import dev.drover.daemon.simulation.SimulatedMachine;
import dev.drover.format.TextArchive;
import dev.drover.levels.TestLevel;
import dev.drover.rules.source.StoredRules;
import dev.drover.transport.peer.SiteConfiguration;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Restores backups with what a cluster may have stored, but would reject as new input. */
@Tag(TestLevel.SWEEPS)
class RestoreOfStoredDataTest {
  private static final String FILE = "3-score/own.drl";

  private static final String BAN =
      """
      import dev.drover.model.fact.*;

      rule "Web avoids a"
      when
        Node($n : id, id == "a")
      then
        insertLogical(new AvoidsNode("web", $n, "the policy"));
      end
      """;

  private static final String BAN_WITH_REJECTED_CONSTRUCT =
      BAN
          + """

          rule "Web avoids nodes with sensors"
          when
            Online($n : node) from entry-point "Sensors"
          then
            insertLogical(new AvoidsNode("web", $n, "a sensor"));
          end
          """;

  private static final Map<String, TransitionPlanner> COMPILED = new ConcurrentHashMap<>();

  @TempDir private Path folder;
  private CommandCluster cluster;

  @BeforeEach
  void start() throws Exception {
    cluster = new CommandCluster("ring", folder, "a", "b");
    cluster.simulation().ruleLoader = loaderOfDaemons(cluster.simulation().ruleLoader);
    cluster.start();
  }

  @AfterEach
  void stop() {
    cluster.close();
    assertThat(cluster.unexpectedErrors()).isEmpty();
  }

  @Test
  void policyIsStoredAsItWas() throws Exception {
    String manifest = "fail-closed: false\ndisable: [A rule that no release has]\n";
    Path backup = write(TestScripts.TWO_NODE_CONFIGURATION, manifest, BAN_WITH_REJECTED_CONSTRUCT);

    assertThat(run("cluster restore " + backup)).startsWith("0\n");

    awaitWebOn("b");
    assertThat(run("cluster restore " + backup)).contains("already matches the backup");
  }

  @Test
  void formerNamesStayStoredUntilThePolicyIsUpgraded() throws Exception {
    String former = BAN.replace("when\n", "when\n  Option(name == \"fencing-enabled\")\n");
    assertThat(run("cluster restore " + writePolicy(former))).startsWith("0\n");
    awaitWebOn("b");

    assertThat(run("policy export " + folder.resolve("before"))).contains("drover policy upgrade");
    assertThat(folder.resolve("before").resolve(FILE)).hasContent(former);

    assertThat(run("policy upgrade --output-dir " + folder.resolve("saved"))).startsWith("0\n");

    assertThat(run("policy export " + folder.resolve("after"))).doesNotContain("upgrade");
    assertThat(folder.resolve("after").resolve(FILE))
        .hasContent(former.replace("Option(", "ClusterOption("));
    awaitWebOn("b");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "--dry-run "})
  void unusableRulesAreRejectedBeforeAnyChange(String option) throws Exception {
    Path backup =
        write(TestScripts.TWO_NODE_CONFIGURATION, "", BAN.replace("Node($n", "Unheard($n"));

    assertThat(run("cluster restore " + option + backup))
        .startsWith("65\n")
        .contains("nothing was changed", "own.drl", "Unheard", "hint: ");
    assertNothingWasChanged();
  }

  @Test
  void memberOfTheLastReleaseChecksTheRulesAsNewOnes() throws Exception {
    SimulatedMachine a = cluster.simulation().machine("a");
    SimulatedMachine b = cluster.simulation().machine("b");
    boolean leadsA = a.member().map(ClusterMember::activeLeader).isPresent();
    ReportedVersions.reportLastRelease(leadsA ? b : a, leadsA ? a : b);

    assertThat(run("cluster restore " + writePolicy(BAN_WITH_REJECTED_CONSTRUCT)))
        .startsWith("65\n")
        .contains("nothing was changed", "entry-point", "upgrade it first");
    assertNothingWasChanged();

    assertThat(run("cluster restore " + writePolicy(BAN))).startsWith("0\n");
    awaitWebOn("b");
  }

  @Test
  void leaderOfTheLastReleaseChecksTheRulesAsNewOnes() throws Exception {
    assertThat(restoreWithOlderLeader(writePolicy(BAN_WITH_REJECTED_CONSTRUCT)))
        .startsWith("65\n")
        .contains("nothing was changed", "entry-point", "upgrade it first");
    assertNothingWasChanged();

    assertThat(restoreWithOlderLeader(writePolicy(BAN))).startsWith("0\n");
    awaitWebOn("b");
  }

  /** A release that did not know these options has accepted any value. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "options: [{when: {date: {during: {hours: 9-16}}}, values: {x-drover-safe-to-run-twice: true}}]",
        "options: {x-drover-handover-margin: 0s}",
        "options: {x-drover-other-signer-exit-codes: 2}",
        "parameters: {password: \"secret-file:relative\"}"
      })
  void settingThatANewFileMayNotHaveIsOnlyAWarning(String setting) throws Exception {
    String configuration =
        TestScripts.TWO_NODE_CONFIGURATION.replace(
            "operations: {monitor: 1s}", "operations: {monitor: 1s}\n    " + setting);
    Path file = Files.writeString(folder.resolve("new.yaml"), configuration);
    assertThat(run("config apply " + file)).startsWith("65\n");

    assertThat(run("cluster restore " + write(configuration, Map.of())))
        .startsWith("0\n")
        .contains("the backup has a setting that a new file may not have");
    assertThat(run("config show")).contains(setting);
  }

  private void awaitWebOn(String node) throws IOException {
    cluster.waitUntil("web runs", () -> Files.exists(folder.resolve("services/web." + node)));
    assertThat(Files.readAllLines(folder.resolve("calls")))
        .filteredOn(call -> call.startsWith("start web"))
        .containsExactly("start web " + node);
  }

  private void assertNothingWasChanged() {
    assertThat(run("events")).doesNotContain("maintenance", "rules", "configuration");
  }

  private String run(String command) {
    return cluster.run("ann", List.of(command.split(" ")));
  }

  private Path writePolicy(String rule) throws IOException {
    return write(TestScripts.TWO_NODE_CONFIGURATION, "", rule);
  }

  private Path write(String configuration, String manifest, String rule) throws IOException {
    return write(configuration, Map.of("policy.yaml", manifest, FILE, rule));
  }

  private Path write(String configuration, Map<String, String> rules) throws IOException {
    Path file = Files.createTempDirectory(folder, "backup").resolve("backup.tar.gz");
    var backup =
        new ClusterBackup(
            configuration, List.of(), StoredRules.ofFiles(rules).entries(), List.of());
    TextArchive.write(file, "backup", backup.toFiles("ring", Instant.EPOCH), Instant.EPOCH);
    return file;
  }

  private String restoreWithOlderLeader(Path backup) {
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text);
    String[] words = {
      "cluster", "restore", backup.toString(), "--site=" + folder.resolve("ann.yaml")
    };
    return Drover.run(new OlderLeader(cluster.access()), out, out, words) + "\n" + text;
  }

  /** Compiles own rules as a real daemon does, but in this process, and each of them only once. */
  private static RuleLoader loaderOfDaemons(RuleLoader builtIn) {
    RuleLoader real = new TransitionPlannerLoader(SiteConfiguration.Timeouts.DEFAULT.restart());
    return new RuleLoader() {
      @Override
      public TransitionPlanner load(Path rules) {
        return COMPILED.computeIfAbsent("new " + read(rules), key -> real.load(rules));
      }

      @Override
      public TransitionPlanner loadAccepted(Path rules, Consumer<String> onWarning) {
        return Files.exists(rules.resolve(FILE))
            ? COMPILED.computeIfAbsent(
                "accepted " + read(rules), key -> real.loadAccepted(rules, onWarning))
            : builtIn.load(rules);
      }
    };
  }

  private static String read(Path rules) {
    try {
      return Files.readString(rules.resolve("policy.yaml")) + Files.readString(rules.resolve(FILE));
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }
}
