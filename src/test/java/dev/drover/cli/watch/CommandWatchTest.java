package dev.drover.cli.watch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.drover.cli.Drover;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Edits a policy and a cluster file while a command watches them. */
class CommandWatchTest {
  private static final Duration LIMIT = Duration.ofMinutes(2);
  private static final String CLUSTER =
      """
      options: {fencing-enabled: false}
      nodes: [%s]
      resources: [{primitive: web, agent: 'systemd:web', operations: {monitor: 10s}}]
      """;
  private static final String BAN =
      """
      rule "web avoids a"
      when
        Node($n : id, name == "a")
      then
        insertLogical(new Ban("web", $n, "a test"));
      end
      """;

  @TempDir private Path folder;
  private final StringWriter output = new StringWriter();
  private @Nullable Thread watch;

  @BeforeEach
  void writeFiles() throws IOException {
    save("policy/policy.yaml", "disable: []\n");
    save("cluster.txt", CLUSTER.formatted("a, b, c"));
    save("tests/start.yaml", "{scenario: start, cluster: ../cluster.txt, steps: [{step: start}]}");
  }

  @AfterEach
  void endsWhenInterrupted() throws InterruptedException {
    if (watch != null) {
      watch.interrupt();
      watch.join(LIMIT.toMillis());
      assertThat(watch.isAlive()).isFalse();
    }
  }

  @Test
  void simulateMarksChangesAndRecoversFromABrokenRule() throws IOException {
    String command = "simulate --timeline --rules DIR/policy DIR/tests/start.yaml";
    assertThat(start(command)).startsWith(runFresh(command));

    save("policy/3-score/own.drl", BAN.replace("rule", "rule salience"));
    assertThat(nextReport()).contains("error: ", "own.drl:1").doesNotContain("start web");

    save("policy/3-score/own.drl", BAN);
    assertThat(nextReport())
        .containsPattern("(?m)^- .*start web +a ")
        .containsPattern("(?m)^\\+ .*start web +b ")
        .contains("\n  Scenario start\n");

    save("policy/3-score/own.drl", "// a comment\n" + BAN);
    assertThat(nextReport()).contains("The result has not changed.").doesNotContain("\n+ ");
  }

  @ParameterizedTest
  @CsvSource({"simulate", "why web", "test"})
  void reportsRulesWithoutEffect(String command) throws IOException {
    save(
        "policy/3-score/own.drl",
        BAN.replace("\"a\"", "\"z\"").replace("insertLogical(", "").replace("));", ");"));
    assertThat(start(command + " --rules DIR/policy DIR/tests/start.yaml"))
        .contains(
            "own.drl:5:3: found `new Ban(",
            "found `z`",
            "1 of your rules never fired",
            "never true: Node($n : id, name == \"z\") (line 3)");
    save("policy/3-score/own.drl", BAN);
    assertThat(nextReport()).doesNotContainPattern("(?m)^[+ ]*warning: .*(own.drl|never fired)");
  }

  @Test
  void whyFollowsTheClusterFileOfAScenario() throws IOException {
    assertThat(start("why web DIR/tests/start.yaml")).startsWith("web runs on a");
    save("cluster.txt", "nodes: [");
    assertThat(nextReport()).contains("error: ", "cluster.txt");
    save("cluster.txt", CLUSTER.formatted("b, c, d"));
    assertThat(nextReport()).contains("\n- web runs on a", "\n+ web runs on b");
  }

  @Test
  void exploreMarksChangedRows() throws IOException {
    assertThat(
            start(
                "explore --max-sequences=3 --rules DIR/policy --output-dir DIR/out DIR/cluster.txt"))
        .containsPattern("a loses power +web: moves to b");
    save("policy/3-score/own.drl", BAN);
    assertThat(nextReport()).containsPattern("(?m)^\\+ b loses power +web: moves to c");
  }

  @Test
  void rulesCheckMarksNewWarnings() throws IOException {
    assertThat(start("rules check DIR/policy --cluster DIR/cluster.txt")).contains("no problems");
    save("policy/3-score/own.drl", BAN.replace("\"web\"", "\"wob\""));
    assertThat(nextReport()).containsPattern("(?m)^\\+ warning: .*`wob`");
    save("policy/3-score/own.drl", BAN);
    assertThat(nextReport()).containsPattern("(?m)^- warning: .*`wob`").contains("no problems");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "simulate --watch - | a file that can be read again",
        "simulate --watch --profile DIR/cluster.txt | cannot be used with `--profile`",
        "simulate --watch --output-as=json DIR/cluster.txt | requires `--output-as=text`",
        "why web --watch | requires a file or `--rules`"
      })
  void rejectsWhatCannotBeWatched(String command, String cause) {
    assertThat(runFresh(command)).contains("error: ", cause);
  }

  private String[] words(String command) {
    return command.replace("DIR", folder.toString()).split(" ");
  }

  private String runFresh(String command) {
    StringWriter fresh = new StringWriter();
    PrintWriter writer = new PrintWriter(fresh);
    Drover.run(writer, writer, words(command));
    return fresh.toString();
  }

  private String start(String command) {
    PrintWriter writer = new PrintWriter(output);
    watch = new Thread(() -> Drover.run(writer, writer, words(command + " --watch")));
    watch.start();
    return nextReport();
  }

  /** Saves a file by a rename, as many editors do. */
  private void save(String name, String text) throws IOException {
    Path file = folder.resolve(name);
    Files.createDirectories(file.getParent());
    Files.move(
        Files.writeString(folder.resolve("temporary"), text), file, StandardCopyOption.ATOMIC_MOVE);
  }

  private String nextReport() {
    await()
        .pollInterval(Duration.ofMillis(10))
        .atMost(LIMIT)
        .untilAsserted(() -> assertThat(output.toString()).contains("Watching for changes"));
    String report = output.toString();
    output.getBuffer().setLength(0);
    return report;
  }
}
