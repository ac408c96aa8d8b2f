package dev.drover.cli.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.CommandCluster;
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

/** Compares rules with those of simulated daemons, in {@code policy apply} and {@code explore}. */
@Tag(TestLevel.SWEEPS)
class PolicyPreviewTest {
  private static final String CLUSTER =
      """
      cluster: ring
      nodes: [a, b]
      resources:
        - {primitive: switch, agent: "stonith:fence_ring", parameters: {pcmk_host_list: a b}}
        - {primitive: web, agent: "ocf:test:service"}
      constraints:
        - {locate: web, on: a, score: 10}
      """;
  private static final String BAN = "new Ban(\"web\", $n, \"a test\")";
  private static final String PREFERENCE =
      "new ScoreOnNode(\"web\", $n, Score.of(1000), \"a test\")";

  @TempDir private Path folder;
  private CommandCluster cluster;

  @BeforeEach
  void start() throws Exception {
    cluster = new CommandCluster("ring", folder, "a", "b", CommandCluster.WITNESS);
    cluster.start();
    Path file = Files.writeString(folder.resolve("cluster.yaml"), CLUSTER);
    assertThat(run("config apply " + file + " --wait=1min")).startsWith("0");
  }

  @AfterEach
  void stop() throws Exception {
    cluster.close();
  }

  private String run(String command) {
    return cluster.run("ann", List.of(command.split(" ")));
  }

  /** Writes a policy whose rule concludes something about node b. */
  private Path policy(String name, String condition, String conclusion) throws IOException {
    Path policy = folder.resolve(name);
    Files.createDirectories(policy.resolve("3-score"));
    Files.writeString(policy.resolve("policy.yaml"), "");
    Files.writeString(
        policy.resolve("3-score/own.drl"),
        """
        import dev.drover.model.Score;
        import dev.drover.model.fact.*;

        rule "The rule %s"
        when
          Node(name == "b", $n : id)
          %s
        then
          insertLogical(%s);
        end
        """
            .formatted(name, condition, conclusion));
    return policy;
  }

  @Test
  void newLastingOutageNeedsForce() throws IOException {
    Path ban = policy("ban", "", BAN);

    assertThat(run("policy apply " + ban))
        .startsWith("1")
        .contains("WORSE: a loses power", "web: stays down", "the new rule \"The rule ban\"")
        .contains("nothing was changed: these rules cause a new lasting outage");
    assertThat(run("policy apply --dry-run " + ban)).startsWith("0").contains("needs `--force`");
    assertThat(run("policy show")).contains("built-in").doesNotContain("own.drl");

    assertThat(run("policy apply --force " + ban)).startsWith("0").contains("use these rules");
    assertThat(run("policy apply " + ban)).startsWith("0").contains("uses these rules already");
    assertThat(run("policy apply --dry-run " + policy("renamed", "", BAN)))
        .startsWith("0")
        .containsPattern("Compared \\d+ sequences of up to 1 fault: no difference");
    assertThat(run("explore --against built-in --output-dir " + folder.resolve("out")))
        .startsWith("1")
        .contains("WORSE: a loses power", "(3-score/own.drl:4)", "replay: drover simulate");
    assertThat(run("policy apply --built-in --dry-run")).contains("BETTER: a loses power");
    assertThat(run("policy apply --built-in"))
        .startsWith("0")
        .contains("only with `--dry-run`", "use these rules")
        .doesNotContain("Compared");
  }

  @Test
  void lostNodeThatIsNoLongerFencedNeedsForce() throws IOException {
    Path lenient = Files.createDirectories(folder.resolve("lenient"));
    Files.writeString(
        lenient.resolve("policy.yaml"),
        "disable: [\"An unclean node is fenced by fencing-action\"]");

    assertThat(run("policy apply " + lenient))
        .startsWith("1")
        .containsPattern("WORSE: b loses power.*\n  b: is not fenced");
  }

  @Test
  void instanceThatStopsAtOnceNeedsForce() throws IOException {
    String cloned =
        CLUSTER.replace(
            "constraints:",
            "  - {clone: caches, of: {primitive: cache, agent: 'ocf:test:service'}}\nconstraints:");
    Path file = Files.writeString(folder.resolve("cluster.yaml"), cloned);
    assertThat(run("config apply " + file + " --wait=1min")).startsWith("0");
    Path fewer =
        policy(
            "fewer",
            "Node(name == \"a\", $a : id) Usable(node == $a) Active(resource matches \"cache.*\", node == $a)",
            "new Ban(\"caches\", $n, \"a test\")");

    assertThat(run("policy apply " + fewer)).startsWith("1").contains("WORSE: without any fault");
  }

  @Test
  void moveIsShownAndNeedsNoForce() throws IOException {
    assertThat(run("policy apply " + policy("move", "", PREFERENCE)))
        .startsWith("0")
        .contains("without any fault\n  web: moves to b, 2 s (before: is unaffected)");
  }

  @Test
  void comparisonWithoutTheLossOfEachNodeNeedsForce() throws IOException {
    Path move = policy("move", "", PREFERENCE);

    assertThat(run("policy apply --time-limit=1ms " + move))
        .startsWith("1")
        .contains("INCOMPLETE", "could not try the loss of each node within `--time-limit`");
    assertThat(run("policy apply --time-limit=0 " + move))
        .startsWith("1")
        .contains("were not compared");
    assertThat(run("policy apply --time-limit=0 --force " + move)).startsWith("0");
  }

  @Test
  void rulesThatFailAfterAFaultNeedForceAndCanBeReplaced() throws IOException {
    Path failing =
        policy(
            "failing",
            "NodeAttribute(name == \"load\", $load : number)",
            "new ScoreOnNode(\"web\", $n, Score.of(1 / (int) (long) $load), \"a test\")");

    assertThat(run("policy apply " + failing)).startsWith("65").contains("The rule failing");
    assertThat(run("policy apply --force " + failing)).startsWith("0");
    assertThat(run("policy apply " + policy("move", "", PREFERENCE)))
        .startsWith("0")
        .contains("the current rules fail, so the built-in rules take their place");
  }

  @Test
  void fileIsComparedFromTheStateOfTheRunningCluster() throws IOException {
    Path other = Files.writeString(folder.resolve("b.yaml"), CLUSTER.replace("on: a", "on: b"));

    assertThat(run("explore --against " + other + " --output-dir " + folder.resolve("out")))
        .contains("without any fault\n  web: is unaffected (before: moves to b, 2 s)");
  }
}
