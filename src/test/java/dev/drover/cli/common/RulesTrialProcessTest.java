package dev.drover.cli.common;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.cli.common.SchedulerLoader.TransitionPlannerLoader;
import dev.drover.controller.TransitionPlanner;
import dev.drover.daemon.core.DaemonLogger;
import dev.drover.daemon.rules.NodeLossRehearsal;
import dev.drover.daemon.rules.PlannerLoader;
import dev.drover.daemon.rules.RulesComparison.RulesChanges;
import dev.drover.daemon.rules.RulesOrigin;
import dev.drover.daemon.rules.RulesTrial;
import dev.drover.executor.process.TimeLimitedProgram;
import dev.drover.format.yaml.ClusterFiles;
import dev.drover.levels.TestLevel;
import dev.drover.model.status.ClusterState;
import dev.drover.protocol.MessageCodec;
import dev.drover.rules.AddedRules;
import dev.drover.rules.ShippedRules;
import dev.drover.state.ClusterStateSnapshot;
import dev.drover.transport.peer.SiteConfiguration;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag(TestLevel.REAL)
class RulesTrialProcessTest {
  private static final int HARMFUL = 3;
  private static final int MAX_NICENESS = 19;

  /** Far more than a daemon allows, so that a busy machine fails no test. */
  private static final Duration LIMIT = Duration.ofMinutes(15);

  @Test
  void runsWithALowerPriorityIfPossible() throws Exception {
    List<String> command = RulesTrialProcess.command();
    List<String> prefix = command.subList(0, command.indexOf(JavaProgram.find()));

    assertEquals(Math.min(MAX_NICENESS, niceness(List.of()) + 5), niceness(prefix));
    assertEquals(List.of(), RulesTrialProcess.lowerPriority(List.of(Path.of("missing/nice"))));
  }

  private static int niceness(List<String> prefix) throws Exception {
    List<String> command = Stream.concat(prefix.stream(), Stream.of("nice")).toList();
    return Integer.parseInt(TimeLimitedProgram.run(command, new byte[0], LIMIT).output());
  }

  @Test
  void acceptsValidRulesAndNamesARuleThatNeverEnds() throws Exception {
    Map<String, String> rules = ShippedRules.files();
    TimeLimitedProgram.Result valid = runTrial(rules);
    assertTrue(valid.hasExited(), "it ends in time");
    assertEquals(0, valid.exitCode(), valid.output());

    rules = AddedRules.withShippedRules();
    TimeLimitedProgram.Result endless = runTrial(rules);
    assertTrue(endless.hasExited(), "it ends in time");
    assertEquals(ExitCode.BAD_DATA.number(), endless.exitCode(), endless.output());
    assertTrue(endless.output().contains("1-assess/endless.drl:5"), endless.output());
    assertTrue(
        endless.output().contains("One more failure follows each failure"), endless.output());
  }

  @Test
  void namesDecisionsThatNewRulesChange() throws Exception {
    Path cluster = Path.of("scenarios/validator-pair/cluster.yaml");
    ClusterState state = ClusterFiles.read(cluster);
    ClusterStateSnapshot snapshot =
        new ClusterStateSnapshot(
            0,
            0,
            "cluster.yaml",
            Files.readString(cluster),
            List.of(),
            0,
            Map.of(),
            state.status(),
            List.of(),
            List.of(),
            null,
            null);
    List<String> losses = List.of("pcmk1", "pcmk2");

    TimeLimitedProgram.Result none =
        runTrial(losses, snapshot, RulesTrial.withRules(snapshot, ShippedRules.files()));
    assertEquals(
        "These rules make the same decisions as the current ones, now and if a node fails",
        none.output().strip());
    assertEquals(0, none.exitCode());

    TimeLimitedProgram.Result changes =
        runTrial(losses, snapshot, RulesTrial.withRules(snapshot, AddedRules.withShippedRules()));
    assertEquals(HARMFUL, changes.exitCode(), changes::output);
    assertTrue(changes.output().contains("\n  now: ctzservice does not run"), changes::output);
  }

  @Test
  void daemonSendsBothSnapshotsAndReadsTheVerdict() {
    RulesChanges changes = compareBy("grep -c '^{'; exit " + HARMFUL);

    assertEquals("2", changes.text().strip());
    assertTrue(changes.isHarmful());
  }

  /** Compares rules with a script in the place of the trial. */
  private static RulesChanges compareBy(String script) {
    PlannerLoader.RuleLoader scripted =
        new PlannerLoader.RuleLoader() {
          @Override
          public TransitionPlanner load(Path folder) {
            throw new AssertionError("the rules must be tried in the other process");
          }

          @Override
          public List<String> trialCommand() {
            return List.of("sh", "-c", script);
          }
        };
    PlannerLoader loader =
        new PlannerLoader(
            Path.of("rules"), scripted, new DaemonLogger(new PrintWriter(Writer.nullWriter())));
    ClusterStateSnapshot empty = ClusterStateSnapshot.empty();

    return loader.compareRules(
        empty,
        Map.of(),
        RulesOrigin.NEW,
        RulesTrial.readState(empty),
        new NodeLossRehearsal(List.of("a"), List.of()),
        Instant.EPOCH);
  }

  private static TimeLimitedProgram.Result runTrial(Map<String, String> rules) throws Exception {
    ClusterStateSnapshot empty = ClusterStateSnapshot.empty();
    ClusterStateSnapshot snapshot =
        new ClusterStateSnapshot(
            0,
            0,
            "cluster.yaml",
            "nodes: {a: {attributes: {rack: r1}}, b: {}}",
            List.of(),
            0,
            rules,
            empty.status(),
            List.of(),
            List.of(),
            null,
            null);
    return runTrial(List.of("a", "b"), snapshot);
  }

  private static TimeLimitedProgram.Result runTrial(
      List<String> arguments, ClusterStateSnapshot... snapshots) throws Exception {
    List<String> command =
        new TransitionPlannerLoader(SiteConfiguration.Timeouts.DEFAULT.restart()).trialCommand();
    String input =
        Stream.of(snapshots)
            .map(each -> new String(MessageCodec.encode(each), UTF_8))
            .collect(Collectors.joining("\n"));
    return TimeLimitedProgram.run(
        Stream.concat(command.stream(), arguments.stream()).toList(), input.getBytes(UTF_8), LIMIT);
  }
}
