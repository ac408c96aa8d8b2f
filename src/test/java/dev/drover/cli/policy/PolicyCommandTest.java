package dev.drover.cli.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.Drover;
import dev.drover.rules.migration.FirstReleaseCopy;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the commands for policies that need no cluster. */
class PolicyCommandTest {
  private static final String CLUSTER =
      """
      options: {fencing-enabled: false}
      nodes: {a: {}, b: {attributes: {fast-disk: true}}}
      resources: [{primitive: web, agent: "ocf:pacemaker:Dummy", options: {x-fast-disk: true}}]
      """;

  @TempDir private Path temp;

  private static String run(int exitCode, Object... words) {
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text, true);
    int actual = Drover.run(out, out, Stream.of(words).map(String::valueOf).toArray(String[]::new));
    assertThat(actual).as(text.toString()).isEqualTo(exitCode);
    return text.toString();
  }

  @Test
  void newPolicyPassesItsTests() throws IOException {
    Path policy = temp.resolve("mine");
    run(0, "policy", "init", policy);
    assertThat(run(0, "test", "--rules", policy)).startsWith("3 scenarios passed");
    assertThat(run(0, "test", "--strict", policy))
        .startsWith("3 scenarios passed, 1 rule example passed");
    Path cluster = Files.writeString(temp.resolve("cluster.yaml"), CLUSTER);
    assertThat(run(0, "why", "--full", "--rules", policy, "web", cluster))
        .contains("fast-disk is true (policy/3-score/fast-disk.drl:6)");
    assertThat(run(64, "policy", "init", policy)).contains("policy.yaml` already exists");

    run(0, "rules", "new", "--rules", policy, "4-place/mine");
    assertThat(policy.resolve("4-place/mine.drl")).exists();
    assertThat(policy.resolve("1-assess")).doesNotExist();
  }

  @Test
  void showsWhoseRuleItIs() throws IOException {
    run(0, "policy", "init", temp);
    Files.writeString(temp.resolve("policy.yaml"), "disable:\n  - A suspect node is unclean\n");
    assertThat(run(0, "rules", "--rules", temp))
        .contains("  policy/3-score/fast-disk.drl", "  disabled: A suspect node is unclean");
    assertThat(run(0, "rules", "show", "--rules", temp, "x-fast-disk"))
        .startsWith(temp.resolve("3-score/fast-disk.drl") + ":6 (policy)");
    assertThat(run(0, "rules", "show", "--rules", temp, "With quorum, resources"))
        .contains("(built-in)");
    assertThat(run(64, "rules", "show", "--rules", temp, "A suspect node is unclean"))
        .contains("policy.yaml:2 disables the rule");
  }

  @Test
  void upgradeKeepsCopyAndItsTests() throws Exception {
    FirstReleaseCopy edited =
        new FirstReleaseCopy()
            .edit("3-score/stickiness.drl", "Stickiness($id, 1)", "Stickiness($id, 7)");
    edited.files().remove("2-fence/beyond-recovery.drl");
    edited.files().put("tests/web.feature", "Feature: mine");
    Path copy = temp.resolve("mine");
    NewDirectory.create(copy, edited.files(), Map.of());
    Path policy = temp.resolve("mine-policy");

    assertThat(run(0, "policy", "upgrade", copy))
        .contains("Your edits of the rules of 0.1.0:", "is disabled, so a service may run twice");
    assertThat(NewDirectory.contains(copy, edited.files())).isTrue();
    assertThat(policy.resolve("tests/web.feature")).hasContent("Feature: mine");
    assertThat(policy.resolve("3-score/stickiness.drl")).content().contains("Stickiness($id, 7)");

    Files.writeString(policy.resolve("policy.yaml"), "# edited");
    assertThat(run(64, "policy", "upgrade", copy)).contains("already exists");
    assertThat(policy.resolve("policy.yaml")).hasContent("# edited");
  }
}
