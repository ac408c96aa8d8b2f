package dev.drover.verification;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.drover.change.ConfigurationTextReader;
import dev.drover.cli.Drover;
import dev.drover.format.InputException;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.fact.Finding;
import dev.drover.model.status.ClusterState;
import dev.drover.verification.settings.IneffectiveSettings;
import dev.drover.verification.settings.PolicyOption;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

class IneffectiveSettingsTest {
  private static final Path CASES =
      Path.of("src/test/resources/verification/ineffective-settings.txt");
  private static final String CHOICE = "<([^|>]*)\\|([^>]*)>";

  @TempDir Path folder;

  static List<Finding> find(String text) throws InputException {
    ClusterState state = ClusterFileReader.read(withNodes(text), "c.yaml");
    return new IneffectiveSettings(state, Instant.EPOCH, name -> !name.equals("x-max-lag"), null)
        .findAll();
  }

  private static String withNodes(String text) {
    return text.startsWith("nodes:") ? text : text + "\nnodes: [a, b, d]";
  }

  @TestFactory
  Stream<DynamicTest> eachMistakeGivesOneFindingAtItsPosition() throws IOException {
    return Stream.of(Files.readString(CASES).split("\n\n"))
        .skip(1)
        .map(paragraph -> paragraph.split("\n", 2))
        .map(parts -> dynamicTest(parts[0], () -> check(parts[0], parts[1])));
  }

  private static void check(String words, String template) throws InputException {
    String marked = template.replaceAll(CHOICE, "$1");
    String wrong = marked.replace("^", "");
    List<String> linesUpToMark = marked.substring(0, marked.indexOf('^') + 1).lines().toList();
    int line = linesUpToMark.size();
    List<Finding> findings = find(wrong);

    assertThat(findings).as(wrong).hasSize(1);
    assertThat(
            VerificationReport.describe(
                    findings, ConfigurationTextReader.positions("c.yaml", withNodes(wrong)), 1)
                .get(0))
        .contains(words)
        .containsPattern(
            "at c.yaml:%d:%d\\b".formatted(line, linesUpToMark.get(line - 1).length()));
    assertThat(find(template.replaceAll(CHOICE, "$2").replace("^", ""))).isEmpty();
  }

  @Test
  void suppressionOfHarmlessSettingsHidesNoProtection() throws InputException {
    String text =
        SafeCluster.with(
            List.of(
                "option: enable-acl: true",
                "option: x-suppress-setting-without-effect: we may go back",
                "critical: true => x-max-lag: 5"));
    assertThat(SafeCluster.verify(text, List.of()).findings())
        .extracting(Finding::check)
        .contains("protection-absent")
        .doesNotContain("setting-without-effect", "unused-suppression");
  }

  @Test
  void editOfAFileShowsOnlyItsOwnFindings() throws IOException {
    Files.writeString(
        folder.resolve("c.yaml"), withNodes("resources: [{primitive: p, agent: 'systemd:a'}]"));
    assertThat(edit("resource meta p x-drover-handover-margn=5s"))
        .contains("[protection-absent]", "did you mean `x-drover-handover-margin`?");
    assertThat(edit("resource meta p x-max-lag=5")).doesNotContain("warning", "note");
    assertThat(edit("property set node-timeout=20s")).contains("heartbeat and election timeouts");
  }

  private String edit(String command) {
    List<String> words = new ArrayList<>(List.of(command.split(" ")));
    words.addAll(List.of("-f", folder.resolve("c.yaml").toString()));
    StringWriter output = new StringWriter();
    PrintWriter out = new PrintWriter(output, true);
    assertThat(Drover.run(out, out, words.toArray(String[]::new))).as(output::toString).isZero();
    return output.toString();
  }

  @Test
  void eachOptionOfAShippedPolicyIsKnown() throws IOException {
    Pattern option = Pattern.compile("\"(x-[a-z-]+)\"");
    try (Stream<Path> files = Files.walk(Path.of("docs/policies"))) {
      for (Path file : files.filter(each -> each.toString().endsWith(".drl")).toList()) {
        option
            .matcher(Files.readString(file))
            .results()
            .map(match -> match.group(1))
            .forEach(name ->
                assertThat(PolicyOption.find(name).map(PolicyOption::policy))
                    .as(name)
                    .contains(file.getName(2).toString()));
      }
    }
  }
}
