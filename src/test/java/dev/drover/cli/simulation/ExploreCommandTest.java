package dev.drover.cli.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.Drover;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code drover explore} with files. */
class ExploreCommandTest {
  private static final String FENCED =
      """
      nodes: [a, b]
      resources:
        - {primitive: signer, agent: "systemd:signer", operations: {monitor: 10s}}
        - {primitive: power, agent: "stonith:fence_ipmilan", parameters: {pcmk_host_list: a b}}
      constraints:
        - {locate: signer, on: a, score: 50}
      """;

  private static final String UNFENCED = "options: {fencing-enabled: false}\n" + FENCED;

  @TempDir private Path folder;

  private static String run(String... words) {
    StringWriter text = new StringWriter();
    PrintWriter out = new PrintWriter(text, true);
    return Drover.run(out, out, words) + "\n" + text;
  }

  private String explore(Path file, String... options) {
    return run(
        Stream.concat(
                Stream.of(
                    "explore", file.toString(), "--output-dir", folder.resolve("out").toString()),
                Stream.of(options))
            .toArray(String[]::new));
  }

  private Path write(String name, String text) throws IOException {
    return Files.writeString(folder.resolve(name), text);
  }

  @Test
  void scenarioOfAViolationFailsUntilTheClusterIsFixed() throws IOException {
    Path cluster = write("pair.yaml", UNFENCED);
    Files.createDirectory(folder.resolve("out"));
    Path own = write("out/pair-network-splits.yaml", "the user's text");
    String scenario = folder.resolve("out/pair-network-splits-2.yaml").toString();

    assertThat(explore(cluster))
        .startsWith("1\n")
        .containsPattern("the network splits +signer: UNSAFE")
        .contains(
            "signer runs on a and b", "drover test " + scenario, "2 violations", "Risk: two copies")
        .containsPattern("stop of signer fails on a +signer: blocked");
    assertThat(own).hasContent("the user's text");
    assertThat(explore(cluster, "--max-sequences=5"))
        .contains("drover test " + scenario, "Not covered:");
    assertThat(run("test", scenario)).startsWith("1\n").contains("signer runs on a and b");

    write("pair.yaml", FENCED);
    assertThat(run("test", scenario)).startsWith("0\n").doesNotContain("warning");
  }

  @Test
  void invariantsComeFromAFileAndFromTheScenario() throws IOException {
    write("pair.yaml", FENCED);
    Path invariants = write("invariants.yaml", "always: [{never: start signer on b}]");
    Path scenario =
        write(
            "story.yaml",
            """
            scenario: story
            cluster: pair.yaml
            always: [{stopped: signer}]
            steps:
              - then: {runs: signer, on: a}
              - when: {reports: {node: a, name: unrelated, value: 1}}
            """);

    assertThat(explore(scenario, "--invariants", invariants.toString(), "--max-sequences=2"))
        .startsWith("1\n")
        .contains(
            "VIOLATION: without any fault\n  expected that signer runs nowhere",
            "VIOLATION: a loses power\n  expected that the cluster does not start signer on b");
    assertThat(folder.resolve("out/story-a-loses-power.yaml"))
        .content()
        .contains("cluster: ../pair.yaml", "never: start signer on b")
        .doesNotContain("unrelated");
  }

  @Test
  void writesJsonAndEscapedHtml() throws IOException {
    Path cluster = write("<b>.yaml", UNFENCED);

    assertThat(explore(cluster, "--output-as=json", "--max-sequences=3").replaceAll("\\s", ""))
        .contains(
            "\"effect\":\"moves\",\"nodes\":[\"b\"],\"downtimeMs\":1000",
            "\"kind\":\"active-twice\"",
            "\"complete\":false,\"limitReached\":true",
            "\"result\":\"violated\"",
            "b-a-stops-answering.yaml");
    assertThat(explore(cluster, "--output-as=html", "--max-sequences=3"))
        .contains("<h1>Faults of &lt;b&gt;</h1>", "<td class=\"unsafe\">")
        .doesNotContain("<b>", "{{");
  }

  @Test
  void manyServicesAreListedByEffect() throws IOException {
    String services =
        IntStream.range(0, 12)
            .mapToObj("  - {primitive: service%d, agent: \"systemd:s\"}\n"::formatted)
            .collect(Collectors.joining());

    assertThat(
            explore(
                write("many.yaml", FENCED.replace("constraints:", services + "constraints:")),
                "--max-sequences=1"))
        .startsWith("1\nINCOMPLETE: ")
        .contains("\na loses power  a       signer, ", "\nINCOMPLETE: no violation")
        .contains(": moves to b, ");
    assertThat(folder.resolve("out")).doesNotExist();
  }

  @Test
  void violationIsReportedAlthoughItCannotBeSaved() throws IOException {
    write("out", "no directory");

    assertThat(explore(write("pair.yaml", UNFENCED), "--max-sequences=3"))
        .startsWith("1\nwarning: cannot write scenarios")
        .contains("VIOLATION: a stops answering");
  }

  @Test
  void invalidInputIsRejected() throws IOException {
    Path cluster = write("pair.yaml", FENCED);

    assertThat(explore(cluster, "--faults=0"))
        .startsWith("64\n")
        .contains("expected --faults to be from 1 to 10");
    assertThat(explore(cluster, "--time-limit=soon")).startsWith("64\n");
    assertThat(explore(folder)).startsWith("65\n").contains("a directory");
    assertThat(
            explore(
                cluster,
                "--invariants",
                write("i.yaml", "always:\n  - stopped: singer").toString()))
        .startsWith("65\n")
        .contains("i.yaml:2:", "`signer`");
    assertThat(explore(cluster, "--invariants", cluster.toString()))
        .startsWith("65\n")
        .contains("no invariant");
  }
}
