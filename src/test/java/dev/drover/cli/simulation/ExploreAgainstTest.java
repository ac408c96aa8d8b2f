package dev.drover.cli.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.Drover;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code drover explore --against} with files. */
class ExploreAgainstTest {
  private static final String POLICY = "src/test/resources/policies/batch-away";
  private static final String SHOP =
      """
      nodes: [a, b, c]
      witnesses: []
      defaults: {resource: {resource-stickiness: 100}}
      resources:
        - clone: db-clone
          options: {promotable: true, clone-max: 2}
          of: {primitive: db, agent: "ocf:heartbeat:Stateful"}
        - {primitive: nightly, agent: "systemd:nightly", options: {x-avoid-primary-of: db}}
        - {primitive: power, agent: "stonith:fence_apc"}
      constraints:
        - {locate: db-clone, on: c, score: -INFINITY}
        - {locate: nightly, on: a, score: 20}
        - {locate: nightly, on: b, score: 10}
      """;
  private static final String WEB =
      """
      nodes: [a, b]
      witnesses: [w]
      options: {node-timeout: 10s}
      resources:
        - {primitive: power, agent: "stonith:fence_apc"}
        - {primitive: web, agent: "systemd:web", operations: {monitor: 10s}}
      constraints:
        - {id: home, locate: web, on: a, score: 50}
      """;

  @TempDir private Path folder;

  /** Returns the exit code in the first line, and the standard output without progress lines. */
  private static String run(String... words) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    int exitCode = Drover.run(new PrintWriter(out, true), new PrintWriter(err, true), words);
    return exitCode + "\n" + out + err.toString().replaceAll("(?m)^.* tried, .*\n", "");
  }

  private String explore(String cluster, String... options) throws IOException {
    List<String> words =
        List.of(
            "explore",
            write("new.yaml", cluster),
            "--output-dir",
            folder.resolve("out").toString());
    return run(Stream.concat(words.stream(), Stream.of(options)).toArray(String[]::new));
  }

  private String write(String name, String text) throws IOException {
    return Files.writeString(folder.resolve(name), text).toString();
  }

  private static String runFirst(String label, String report) {
    String prefix = "  " + label + ": drover ";
    String line = report.lines().filter(each -> each.startsWith(prefix)).findFirst().orElseThrow();
    return run(line.substring(prefix.length()).split(" "));
  }

  @Test
  void beginsWithTheHiddenOutageAndNamesOnlyItsRule() throws IOException {
    String report = explore(SHOP, "--rules", POLICY, "--against", "built-in");

    assertThat(report)
        .startsWith(
            "1\nWORSE: a enters standby, and stop of nightly fails on b\n  db-clone: stays down")
        .contains("b: is fenced (before: is not fenced)", "see `--all`")
        .containsPattern("why: .*b was fenced")
        .contains(
            "cause: the new rule \"A batch job avoids the node of the database primary\" (%s/3-score/batch-away.drl:15)\n"
                .formatted(POLICY))
        .doesNotContain("web server", "warning");
    assertThat(report.lines().skip(1)).hasSizeLessThanOrEqualTo(25);
    assertThat(runFirst("replay", report)).startsWith("0\n").containsPattern("fence.* b\\b");
  }

  @Test
  void policyComparedWithItselfShowsNothing() throws IOException {
    assertThat(explore(WEB, "--rules", POLICY, "--against", POLICY))
        .matches("0\nCompared \\d+ sequences of up to 1 fault: no difference in .*\n");
    assertThat(folder.resolve("out")).doesNotExist();
  }

  @Test
  void harmThatMovesWithAServiceIsNotWorse() throws IOException {
    assertThat(explore(WEB, "--rules", POLICY, "--against", "built-in", "--all"))
        .startsWith("0\n")
        .contains(
            "CHANGED: without any fault\n  web: runs on b (before: runs on a)",
            "CHANGED: b enters standby, and stop of web fails on b",
            "CHANGED: a enters standby, and stop of web fails on a",
            "(0 worse");
  }

  @Test
  void namesOnlyTheSettingThatCausesADifference() throws IOException {
    String slower = WEB.replace("node-timeout: 10s", "node-timeout: 30s").replace("50", "60");

    String report = explore(slower, "--against", write("old.yaml", WEB), "--all");

    assertThat(report)
        .startsWith("1\nWORSE: a loses power\n  web: moves to b, 33 s (before: moves to b, 13 s)")
        .contains("cause: the setting `~ options / node-timeout: 10s -> 30s`\n")
        .doesNotContain("home");
    assertThat(runFirst("replay", report)).contains("33");
    assertThat(runFirst("baseline", report)).contains("13");
    assertThat(explore(WEB, "--against", write("old.yaml", slower))).startsWith("0\nBETTER: ");
  }

  @Test
  void faultsOfANewNodeOrServiceDoNothingInTheBaseline() throws IOException {
    String larger =
        WEB.replace("[a, b]", "[a, b, c]")
            .replace("[w]", "[]")
            .replace("constraints:", "  - {primitive: job, agent: 'systemd:job'}\nconstraints:")
            .concat("  - {colocate: job, with: web, score: INFINITY}\n");

    assertThat(explore(larger, "--against", write("old.yaml", WEB), "--all"))
        .startsWith("1\nWORSE: ")
        .contains(
            "a enters standby, and stop of job fails on a",
            "a: is fenced (before: is not fenced)",
            "cause: the setting `+ resources / job",
            "WARNING: The baseline lacks job")
        .doesNotContain("warning:");
  }

  @Test
  void comparesAFileAndRulesAtOnce() throws IOException {
    String old = write("old.yaml", WEB.replace("on: a", "on: b"));

    assertThat(explore(WEB, "--rules", POLICY, "--against", old, "--against", "built-in"))
        .doesNotContain("without any fault");
    assertThat(explore(WEB, "--against", old)).contains("web: runs on a (before: runs on b)");
  }

  @Test
  void reportsAnOrderThatChangesNoDowntime() throws IOException {
    String two =
        WEB.replace("constraints:", "  - {primitive: job, agent: 'systemd:job'}\nconstraints:");
    String ordered = two + "  - {order: [start job, start web], kind: Optional}\n";

    assertThat(explore(two, "--against", write("old.yaml", ordered), "--max-sequences=1"))
        .containsPattern("`start web on a`: does not wait for `start job on .` \\(before: waits");
  }

  @Test
  void findsADifferenceThatNeedsTwoFaults() throws IOException {
    String cluster =
        """
        nodes: [a, b, c]
        witnesses: []
        resources:
          - {primitive: power, agent: "stonith:fence_apc"}
          - {primitive: web, agent: "systemd:web", options: {x-failover-interval: 1h}}
        """;
    String rules = "--rules=docs/policies/one-failover-per-hour";

    assertThat(explore(cluster, rules, "--against=built-in", "--faults=2", "--max-sequences=120"))
        .containsPattern("WORSE: . loses power; then . enters standby");
  }

  @Test
  void attributeOfTheSpareNodeIsTriedBeforeALoss() throws IOException {
    Files.createDirectories(folder.resolve("full/3-score"));
    write("full/policy.yaml", "");
    write(
        "full/3-score/disk.drl",
        """
        import dev.drover.model.fact.*;

        rule "web leaves a full disk"
        when
          NodeAttribute($n : node, name == "disk-full", isTrue())
        then
          insertLogical(new Ban("web", $n, "a full disk"));
        end
        """);

    assertThat(explore(WEB, "--rules", folder.resolve("full").toString(), "--against=built-in"))
        .containsPattern("^1\nWORSE: .*disk-full.*; then . loses power\n  web: stays down");
  }

  @Test
  void incompleteComparisonSaysSoAndFails() throws IOException {
    assertThat(explore(WEB, "--against", "built-in", "--max-sequences=1"))
        .startsWith("1\nNot covered: ")
        .contains("before it had tried the loss of each node", "\nINCOMPLETE: compared 1 sequence")
        .contains("both sides have this cluster and the built-in rules");
    assertThat(explore(WEB, "--against", "built-in", "--max-sequences=3"))
        .contains("after it had tried the loss of each node");
  }

  @Test
  void rejectsWhatCannotBeCompared() throws IOException {
    assertThat(explore(WEB, "--against", "built-in", "--against", POLICY))
        .startsWith("64\n")
        .contains("at most one cluster file and one set of rules");
    assertThat(explore(WEB, "--against", "missing.yaml")).startsWith("66\n");
    assertThat(explore(WEB, "--against", "builtin")).contains("did you mean `built-in`");
    for (String part : List.of("policy.yaml", "3-score", "3-score/batch-away.drl")) {
      assertThat(explore(WEB, "--against", POLICY + "/" + part))
          .contains("expected its directory `" + POLICY + "`");
    }
    assertThat(explore(WEB, "--against=built-in", "--output-as=html")).startsWith("64\n");
    assertThat(explore(WEB, "--all")).startsWith("64\n");
  }
}
