package dev.drover.cli.common;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.cli.common.SchedulerLoader.TransitionPlannerLoader;
import dev.drover.controller.protocol.MessageCodec;
import dev.drover.controller.state.ClusterStateSnapshot;
import dev.drover.daemon.core.DaemonLogger;
import dev.drover.daemon.rules.NodeLossRehearsal;
import dev.drover.daemon.rules.PlannerLoader;
import dev.drover.daemon.rules.RulesComparison.RulesChanges;
import dev.drover.executor.process.TimeLimitedProgram;
import dev.drover.format.yaml.ClusterFiles;
import dev.drover.model.status.ClusterState;
import dev.drover.rules.AddedRules;
import dev.drover.rules.ShippedRules;
import dev.drover.transport.peer.SiteConfiguration;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RulesTrialProcessTest {
  @Test
  void acceptsValidRulesAndNamesARuleThatNeverEnds() throws Exception {
    Map<String, String> rules = ShippedRules.files();
    TimeLimitedProgram.Result valid = runTrial(rules);
    assertTrue(valid.hasExited(), "it ends in time");
    assertEquals(0, valid.exitCode(), valid.output());

    rules = AddedRules.withShippedRules();
    TimeLimitedProgram.Result endless = runTrial(rules);
    assertTrue(endless.hasExited(), "it ends in time");
    assertEquals(1, endless.exitCode(), endless.output());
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
    PlannerLoader loader =
        new PlannerLoader(
            Path.of("rules"),
            new TransitionPlannerLoader(SiteConfiguration.Timeouts.DEFAULT.restart()),
            new DaemonLogger(new PrintWriter(Writer.nullWriter())));
    Map<String, String> rules = ShippedRules.files();
    NodeLossRehearsal losses = new NodeLossRehearsal(List.of("pcmk1", "pcmk2"), List.of());

    RulesChanges none = loader.compareRules(snapshot, rules, state, losses, Instant.EPOCH);
    assertEquals(
        "These rules make the same decisions as the current ones, now and if a node fails",
        none.text());
    assertFalse(none.isHarmful());

    rules = AddedRules.withShippedRules();
    RulesChanges changes = loader.compareRules(snapshot, rules, state, losses, Instant.EPOCH);
    assertTrue(changes.isHarmful(), changes::text);
    assertTrue(changes.text().contains("\n  now: ctzservice does not run"), changes::text);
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
    Duration limit = Duration.ofSeconds(100);
    List<String> command =
        new TransitionPlannerLoader(SiteConfiguration.Timeouts.DEFAULT.restart()).trialCommand();
    return TimeLimitedProgram.run(
        Stream.concat(command.stream(), Stream.of("a", "b")).toList(),
        MessageCodec.encode(snapshot),
        limit);
  }
}
