package dev.drover.cli.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.Drover;
import dev.drover.format.InputException;
import dev.drover.levels.TestLevel;
import dev.drover.rules.source.BuiltInRules;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** New rules with a former name are rejected, and the command in the hint corrects them. */
@Tag(TestLevel.SWEEPS)
class PolicyUpgradeCommandTest {
  private static final String FORMER_RULE = "Instances that do not differ never share a node";
  private static final String OWN = "3-score/own.drl";
  private static final String RULES =
      """
      import dev.drover.model.Score;
      import dev.drover.model.fact.*;

      // A Weight for each resource.
      rule "Every resource likes every node"
      when
        Resource($r : id,   !orphan)
        Node($n : id)
      then
        insertLogical(new Weight($r, $n, Score.of(1), "taste"));
      end
      """;

  @TempDir private Path temp;

  private static String run(int exitCode, Object... words) {
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text, true);
    int actual = Drover.run(out, out, Stream.of(words).map(String::valueOf).toArray(String[]::new));
    assertThat(actual).as(text.toString()).isEqualTo(exitCode);
    return text.toString();
  }

  private Path create(Map<String, String> files) throws IOException, InputException {
    Path folder = temp.resolve("mine");
    NewDirectory.create(folder, files, Map.of());
    return folder;
  }

  @Test
  void formerNamesOfFactsAreRejectedUntilTheFilesAreRewritten() throws Exception {
    Path policy = create(Map.of("policy.yaml", "# ours\n", OWN, RULES));
    Path file = policy.resolve(OWN);
    String[] rejection = {
      file + ":7:24: found `orphan`, expected its current name `removed`",
      file + ":10:21: found `Weight`, expected its current name `ScoreOnNode`",
      "hint: run `drover policy upgrade " + policy + "`"
    };
    assertThat(run(65, "rules", "check", policy)).contains(rejection);
    assertThat(run(65, "policy", "apply", policy)).contains(rejection);
    assertThat(run(65, "simulate", "--rules", policy, "scenarios/remote/host-lost.xml"))
        .contains(rejection);

    assertThat(run(0, "policy", "upgrade", "--dry-run", policy))
        .contains(file + ":10: replaced `Weight` by `ScoreOnNode`", "Nothing was changed");
    assertThat(file).hasContent(RULES);

    run(0, "policy", "upgrade", policy);
    assertThat(file)
        .hasContent(RULES.replace("orphan", "removed").replace("new Weight", "new ScoreOnNode"));
    assertThat(policy.resolve(OWN + ".orig")).hasContent(RULES);
    assertThat(policy.resolve("policy.yaml.orig")).doesNotExist();
    run(0, "rules", "check", policy);
    assertThat(run(0, "policy", "upgrade", policy)).startsWith("Nothing to convert");
  }

  @Test
  void manifestIsRewrittenIntoAnotherDirectoryOnRequest() throws Exception {
    String manifest = "disable:\n  - " + FORMER_RULE + " # ours\n";
    Path policy = create(Map.of("policy.yaml", manifest, "tests/notes.md", "mine"));
    Path upgraded = temp.resolve("upgraded");
    assertThat(run(65, "rules", "--rules", policy))
        .contains("policy.yaml:2:5: found `" + FORMER_RULE, "drover policy upgrade");

    run(0, "policy", "upgrade", policy, "--output-dir", upgraded);

    assertThat(policy.resolve("policy.yaml")).hasContent(manifest);
    assertThat(upgraded.resolve("policy.yaml")).content().contains("globally unique", "# ours");
    assertThat(upgraded.resolve("tests/notes.md")).hasContent("mine");
    run(0, "rules", "check", upgraded);
  }

  @Test
  void retiredFactsGetBridgesThatDrawNoWarning() throws Exception {
    String rules =
        """
        import dev.drover.model.fact.*;
        import dev.drover.model.fact.Sequence;
        import java.util.Set;

        rule "web follows db"
        when
          Resource(id == "web")
          not RemoteConnectionState()
        then
          insertLogical(new Sequence("db", "start", "web", "start", Set.of(Bond.ASYMMETRIC)));
        end
        """;
    Path policy = create(Map.of("policy.yaml", "", "6-order/own.drl", rules));
    assertThat(run(65, "rules", "check", policy))
        .contains("found `RemoteConnectionState`, expected its successors `CutOff`");

    assertThat(run(0, "policy", "upgrade", policy))
        .contains("added `6-order/retired-orders.drl`", "0.7.0 cannot load");

    run(0, "rules", "check", "--strict", policy);
    Files.writeString(
        policy.resolve("order.yaml"),
        """
        scenario: order
        about: The policy orders two services.
        cluster:
          options: {fencing-enabled: false}
          nodes: [a]
          resources:
            - {primitive: web, agent: "ocf:pacemaker:Dummy"}
            - {primitive: db, agent: "ocf:pacemaker:Dummy"}
        steps: [{then: [{in-order: [start db on a, start web on a]}]}]
        """);
    run(0, "test", "--strict", policy);
  }

  @Test
  void failedRewriteReportsNoEditAndLeavesNoFile() throws Exception {
    String rules = RULES.replace("  Node($n", "  not TaskOrder()\n  Node($n");
    Path policy = create(Map.of("policy.yaml", "", OWN, rules));
    // The bridge cannot be written into this directory, even by root.
    Files.createSymbolicLink(policy.resolve("6-order"), temp.resolve("missing"));

    assertThat(run(73, "policy", "upgrade", policy)).doesNotContain("replaced");

    assertThat(policy.resolve(OWN)).hasContent(rules);
    assertThat(policy.resolve(OWN + ".orig")).doesNotExist();
  }

  @Test
  void outputDirectoryGetsAPolicyThatNeedsNoEdit() throws Exception {
    Path upgraded = temp.resolve("upgraded");
    assertThat(run(66, "policy", "upgrade", upgraded)).contains("file not found");

    run(
        0,
        "policy",
        "upgrade",
        create(Map.of("policy.yaml", "# ours\n")),
        "--output-dir",
        upgraded);

    assertThat(upgraded.resolve("policy.yaml")).hasContent("# ours");
  }

  @Test
  void factWithoutEffectStillCompiles() throws Exception {
    String rules =
        "import dev.drover.model.fact.*;\nrule \"Own\"\nwhen\n  Resource($r : id)\nthen\n"
            + "  insertLogical(new Undemanding($r));\nend\n";
    Path policy = create(Map.of("policy.yaml", "", "1-assess/own.drl", rules));

    run(0, "policy", "upgrade", policy);

    run(0, "rules", "check", policy);
  }

  @Test
  void copyOfTodaysRulesRunsAsItIsWritten() throws Exception {
    String safety = "A limit lifts a policy's hold";
    Map<String, String> files = BuiltInRules.read().textsByName();
    files.replaceAll((name, text) -> text.replace(safety, "Mine"));
    Path copy = create(files);

    assertThat(run(0, "rules", "show", "--rules", copy, "With quorum, resources"))
        .startsWith(copy.toString());
    assertThat(run(0, "rules", "check", copy)).contains("lacks the safety rule `" + safety);
  }

  @Test
  void fewRulesWithoutManifestAreNoCopy() throws IOException {
    Files.writeString(
        Files.createDirectory(temp.resolve("3-score")).resolve("own.drl"),
        "rule \"Mine\"\nwhen\nthen\nend\n");

    assertThat(run(65, "policy", "upgrade", temp)).contains("create an empty file `policy.yaml`");
  }
}
