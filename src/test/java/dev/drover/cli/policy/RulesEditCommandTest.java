package dev.drover.cli.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.Drover;
import dev.drover.rules.source.BuiltInRules;
import dev.drover.rules.source.Policy;
import dev.drover.rules.source.PolicyManifest;
import dev.drover.rules.source.RuleCatalogue;
import dev.drover.rules.source.RuleFingerprint;
import dev.drover.rules.source.RuleFolder;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests {@code drover rules edit}, and what {@code rules check} says about its copies. */
class RulesEditCommandTest {
  private static final String RULE = "A failed stop keeps the resource from starting there again";
  private static final String SAFETY_RULE = "An unclean node is fenced by fencing-action";

  @TempDir private Path policy;

  private String run(int exitCode, Object... words) {
    StringWriter text = new StringWriter();
    PrintWriter both = new PrintWriter(text, true);
    String[] arguments = Stream.of(words).map(String::valueOf).toArray(String[]::new);
    assertThat(Drover.run(both, both, arguments)).as(text::toString).isEqualTo(exitCode);
    return text.toString();
  }

  private Path manifest() {
    return policy.resolve("policy.yaml");
  }

  private Path onlyRuleFile() {
    List<RuleFolder.RuleFile> files = RuleFolder.readFiles(policy).files();
    assertThat(files).hasSize(1);
    return policy.resolve(files.get(0).name());
  }

  @Test
  void createsPolicyWithCopyThatPassesStrictCheck() throws IOException {
    Path created = policy.resolve("new");
    run(0, "rules", "edit", "--rules", created, "failed STOP keeps the resource from starting");

    var original = RuleCatalogue.of(BuiltInRules.read()).find(RULE).orElseThrow();
    Policy result = Policy.read(created).orElseThrow();
    assertThat(result.manifest().guarded()).isNotNull();
    assertThat(result.manifest().text()).contains("replace:\n  - {rule: " + RULE + "}\n");
    assertThat(RuleCatalogue.of(result.ownRules()).rules())
        .singleElement()
        .satisfies(copy -> {
          assertThat(RuleFingerprint.of(copy)).isEqualTo(RuleFingerprint.of(original));
          assertThat(copy.text()).contains("// reviewed against " + RuleFingerprint.of(original));
        });
    assertThat(result.ownRules().files().get(0).text()).contains("import dev.drover.model.fact.*;");
    assertThat(run(0, "rules", "check", "--strict", created)).endsWith("no problems\n");
  }

  @Test
  void safetyRulePassesWithReasonUntilItsOriginalChanges() throws IOException {
    assertThat(run(0, "rules", "edit", "--rules", policy, SAFETY_RULE))
        .contains("is replaced without a reason");
    assertThat(run(1, "rules", "check", "--strict", policy)).contains("reason: \"TEXT\"");

    Files.delete(onlyRuleFile());
    run(0, "rules", "edit", "--rules", policy, "--reason", "ours stays off", SAFETY_RULE);
    Path copy = onlyRuleFile();
    // Its scenario fences a node, so the copy fires.
    run(0, "rules", "new", "--rules", policy, "2-fence/hung");
    run(0, "rules", "check", "--strict", policy);
    run(0, "test", "--strict", "--rules", policy);

    String reviewed = Files.readString(copy);
    Files.writeString(copy, reviewed.replaceAll("against \\w+", "against 0123456789"));
    String mark =
        reviewed.lines().filter(line -> line.contains("against")).findFirst().orElseThrow();
    assertThat(run(1, "rules", "check", "--strict", policy))
        .contains(copy + ":", "has changed since", "`" + mark.strip() + "`");
    assertThat(run(1, "test", "--strict", "--rules", policy)).contains("has changed since");
  }

  static List<String> manifests() {
    return List.of(
        "",
        "# ours",
        "---\n# ours\n",
        "\uFEFF# ours\r\nfail-closed: true # always\r\n",
        "replace: # ours\nfail-closed: true\n",
        "replace: [] # ours\n",
        "{fail-closed: true} # ours\n",
        "# ours\nreplace:\n  - " + RULE + " # listed by hand\n",
        "disable:\n  # ours\n  - A node in standby is a problem");
  }

  @ParameterizedTest
  @MethodSource("manifests")
  void manifestKeepsItsCommentsAndLineBreaks(String before) throws IOException {
    Files.writeString(manifest(), before);
    PolicyManifest old = PolicyManifest.read(manifest()).orElseThrow();

    run(0, "rules", "edit", "--rules", policy, "--reason", "see: #7", RULE);

    PolicyManifest edited = PolicyManifest.read(manifest()).orElseThrow();
    assertThat(edited.problems()).isEmpty();
    assertThat(edited.guarded()).isEqualTo(old.guarded());
    assertThat(edited.entries())
        .extracting(PolicyManifest.Entry::describe)
        .containsOnlyOnce("replaced: " + RULE + " (see: #7)")
        .hasSize(before.contains("disable") ? 2 : 1);
    String after = Files.readString(manifest());
    before
        .lines()
        .filter(line -> line.contains("#"))
        .forEach(line -> assertThat(after).contains(line.substring(line.indexOf('#'))));
    assertThat(after.startsWith("\uFEFF")).isEqualTo(before.startsWith("\uFEFF"));
    assertThat(after.replace(before.contains("\r") ? "\r\n" : "\n", "")).doesNotContain("\r", "\n");
  }

  @Test
  void refusalsChangeNothing() throws IOException {
    assertThat(run(64, "rules", "edit", "--rules", policy, "failed stop")).contains(RULE);
    assertThat(run(64, "rules", "edit", "--rules", policy, RULE + "n")).contains("did you mean");
    assertThat(policy).isEmptyDirectory();

    Files.writeString(manifest(), "disable: [" + RULE + "]");
    assertThat(run(64, "rules", "edit", "--rules", policy, RULE))
        .contains("policy.yaml:1 disables");
    Files.writeString(manifest(), "replace: [");
    run(65, "rules", "edit", "--rules", policy, RULE);
    assertThat(manifest()).hasContent("replace: [");
    Files.move(manifest(), policy.resolve("policy.yml"));
    assertThat(run(65, "rules", "edit", "--rules", policy, RULE)).contains("policy.yml");
    assertThat(policy.toFile().list()).containsExactly("policy.yml");
    assertThat(run(64, "rules", "edit", "--rules", policy.resolve("policy.yml"), RULE))
        .contains("is no policy");
  }

  @Test
  void keepsAnEditedCopy() throws IOException {
    run(0, "rules", "edit", "--rules", policy, RULE);
    String edited = Files.readString(onlyRuleFile()).replace("a failed stop", "our reason");
    Files.writeString(onlyRuleFile(), edited);

    assertThat(run(64, "rules", "edit", "--rules", policy, RULE)).contains("already has the rule");
    assertThat(onlyRuleFile()).hasContent(edited);
  }
}
