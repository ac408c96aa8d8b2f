package dev.drover.cli.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drover.cli.common.RuleWarnings;
import dev.drover.cli.common.SchedulerLoader;
import dev.drover.controller.TransitionPlanner;
import dev.drover.loading.SimulationInput;
import dev.drover.rules.source.RuleFolder;
import dev.drover.simulator.exploration.Exploration;
import dev.drover.simulator.exploration.Explorer;
import dev.drover.simulator.exploration.StartingPoint;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the tools find mistakes in a policy for the shipped pair, without a test for them. */
class PolicyMistakesTest {
  private static final String PAIR =
      "src/test/simulation/validators/unprotected/validator-pair.yaml";

  @TempDir Path policy;

  private void write(String rules) throws IOException {
    Files.writeString(
        policy.resolve("policy.yaml"),
        "fail-closed: {resources: [Per], options: [priority, x-lga]}");
    Files.writeString(
        Files.createDirectories(policy.resolve("3-score")).resolve("own.drl"),
        "import dev.drover.model.Score;\nimport dev.drover.model.fact.*;\n" + rules);
  }

  private static String rule(String name, String conditions, String fact) {
    return "rule \"%s\"\nwhen\n%s\nthen\ninsertLogical(new %s);\nend\n"
        .formatted(name, conditions, fact);
  }

  private Exploration explore(String fault) throws Exception {
    TransitionPlanner planner = SchedulerLoader.create(policy)::decideWithAgentCalls;
    StartingPoint start =
        StartingPoint.of(
                "pair",
                SimulationInput.read(Path.of(PAIR)).cluster(),
                Instant.parse("2026-01-01T00:00:00Z"),
                planner)
            .withAttributesOf(RuleFolder.readFiles(policy));
    return Explorer.explore(
        planner,
        start,
        new Explorer.Limits(1, 10, Duration.ofMinutes(5), 1),
        (faults, done, total, findings) -> {},
        each -> each.name().equals(fault));
  }

  @Test
  void namesJoinsAndContradictionsAreReported() throws Exception {
    String ban = "Ban(\"Peer\", $n, \"why\")";
    String hot = "NodeAttribute(name == \"hot\", $n : node)";
    write(
        rule("typo", hot, ban.replace("Peer", "Pear"))
            + rule("list", "Node($n : id, name in (\"pcmk1\", \"pcmk9\"))", ban)
            + rule("group", "Active(resource == \"Ctz\", $n : node)", ban)
            + rule("unjoined", "NodeAttribute(name == \"hot\") Node($n : id)", ban)
            + rule("triples", "Resource() Resource() Active($n : node)", ban)
            + rule("overruled", hot, "ScoreOnNode(\"Peer\", $n, Score.of(5), \"why\")")
            + rule("right", hot, ban)
            + rule("tracks", hot, "ConditionHolds(\"warm\", $n)")
            + rule("since", "TrueSince(name in (\"warm\", \"wram\"), $n : subject)", ban)
            + rule(
                "any node",
                "exists NodeAttribute(name == \"hot\") Active(resource == \"peerservice\", $n : node)",
                ban));
    StringWriter text = new StringWriter();
    PrintWriter err = new PrintWriter(text);

    int count =
        RuleWarnings.print(policy, err)
            + RuleWarnings.printUnknownNames(
                policy, List.of(SimulationInput.read(Path.of(PAIR)).cluster()), err);

    assertThat(text.toString())
        .contains(
            "own.drl:7:23: found `Pear`",
            "did you mean `Peer`",
            "`pcmk9`",
            "`Ctz`, expected a primitive",
            "`unjoined`",
            "`triples`",
            "`overruled`",
            "`wram`",
            "`x-lga`",
            "`Per`");
    assertThat(count).as(text.toString()).isEqualTo(9);
  }

  @Test
  void explorationNamesTheValueOnWhichARuleFails() throws Exception {
    write(
        rule(
            "parses",
            "NodeAttribute(name == \"rank\", $n : node, $text : value)",
            "ScoreOnNode(\"Ctz\", $n, Score.of(Integer.parseInt($text)), \"why\")"));

    assertThatThrownBy(() -> explore("pcmk2 reports rank=n/a"))
        .hasMessageContainingAll("`parses`", "pcmk2 reports rank=n/a");
  }

  @Test
  void explorationNamesARuleThatOscillatesBeyondItsThreshold() throws Exception {
    write(
        rule(
            "restless",
            "exists NodeAttribute(name == \"queue\", number > 40) Node($n : id) not Active(resource == \"peerservice\", node == $n)",
            "ScoreOnNode(\"Peer\", $n, Score.of(9000), \"why\")"));

    assertThat(explore("pcmk1 reports queue=41").findings().toString())
        .contains("keeps moving", "restless");
  }

  @Test
  void forallWithTheResultOfAnAccumulateIsRejected() throws Exception {
    write(
        rule(
            "all",
            "accumulate(Node($n : id); $all : count($n))\nforall(Node($o : id) NodeAttribute(node == $o, number < $all))",
            "RecheckAt(1)"));

    assertThatThrownBy(() -> SchedulerLoader.create(policy))
        .hasMessageContainingAll("own.drl:6:", "found `$all`", "`forall`");
  }
}
