package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.Drover;
import dev.drover.daemon.simulation.RecordingCheck;
import dev.drover.daemon.simulation.ScriptedCluster;
import dev.drover.daemon.simulation.Setup;
import dev.drover.daemon.simulation.SimulatedMachine;
import dev.drover.levels.TestLevel;
import dev.drover.model.config.Secrets;
import dev.drover.recording.RecordedRules;
import dev.drover.recording.Recording;
import dev.drover.recording.RecordingFolder;
import dev.drover.recording.RecordingFormat;
import dev.drover.recording.RecordingMask;
import dev.drover.recording.RecordingSummary;
import dev.drover.replay.RecordingReplay;
import dev.drover.rules.source.BuiltInRules;
import dev.drover.rules.source.StoredRules;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands that read recordings on those of a simulated failover. */
@Tag(TestLevel.SWEEPS)
class RecordingCommandsTest {
  private static final String NEW_PASSWORD = "swordfish";

  /** A policy without rules of its own, so that nothing has to be compiled. */
  private static final String WITHOUT_FENCING =
      "disable: [{rule: An unclean node is fenced by fencing-action, reason: a test}]";

  private static final String FORBIDDEN_RULE =
      """
      import dev.drover.model.fact.*;

      rule "The service web never runs on n2"
      when
        Node($n : id, name == "n2")
      then
        System.getenv();
        insertLogical(new Ban("web", $n, "it has no licence"));
      end
      """;

  /** The files of both members by name. */
  private static final Map<String, byte[]> FILES = new TreeMap<>();

  private static final List<Recording> RECORDINGS = new ArrayList<>();

  @TempDir private Path folder;
  private Path data;

  @BeforeAll
  static void recordFailover() throws IOException {
    try (ScriptedCluster cluster =
        new ScriptedCluster(Setup.of(2, 0, Setup.Feature.RECORDINGS, Setup.Feature.GROUP))) {
      // Secrets that a decision depends on: by digests of parameters and devices, and by a
      // condition.
      String configuration =
          cluster
                  .configuration()
                  .replace(
                      "nodes: [n1, n2]",
                      "nodes: {n1: {attributes: {licence_key: other-one}}, n2: {attributes: {licence_key: %s}}}"
                          .formatted(Setup.PASSWORD))
                  .replace(
                      "parameters: {pcmk_host_list",
                      "options: {provides: unfencing}, parameters: {passwd: %s, pcmk_host_list"
                          .formatted(Setup.PASSWORD))
              + "  - {locate: stack, where: {attribute: licence_key, is: %s}, score: 70}\n"
                  .formatted(Setup.PASSWORD);
      cluster.boot("n1", "n2");
      apply(cluster, configuration);
      cluster.awaitRunning("web", "n1");
      cluster.awaitIdle();
      apply(
          cluster,
          configuration.replace("password: " + Setup.PASSWORD, "password: " + NEW_PASSWORD));
      cluster.await("web has restarted", () -> cluster.countCalls("start web") > 1);
      cluster.awaitIdle();
      cluster.runFor(RecordingCheck.WRITE_TIME);
      cluster.cutPower("n1");
      cluster.awaitRunning("web", "n2");
      cluster.runFor(RecordingCheck.WRITE_TIME);
      RECORDINGS.addAll(new RecordingCheck(cluster.simulation).checkAll());
      for (SimulatedMachine machine : cluster.simulation.machines()) {
        try (Stream<Path> files = Files.walk(machine.site.dataFolder())) {
          for (Path file :
              files
                  .filter(
                      each -> RecordingFolder.isRecording(each) || RecordingFolder.isRules(each))
                  .toList()) {
            FILES.put(file.getFileName().toString(), Files.readAllBytes(file));
          }
        }
      }
    }
  }

  private static void apply(ScriptedCluster cluster, String configuration) {
    cluster.awaitLeader();
    cluster.succeed(
        "config-apply", Map.of("name", "cluster.yaml", "text", configuration, "force", ""));
  }

  @BeforeEach
  void writeFiles() throws IOException {
    data = Files.createDirectories(folder.resolve("data/recordings"));
    for (Map.Entry<String, byte[]> file : FILES.entrySet()) {
      Files.write(data.resolve(file.getKey()), file.getValue());
    }
  }

  private static Recording first(String action) {
    return RECORDINGS.stream()
        .filter(each -> each.plan().actions().contains(action))
        .findFirst()
        .orElseThrow();
  }

  private static Recording failover() {
    return first("fence n1 (reboot)");
  }

  private Path fileOf(Recording recording) {
    return data.resolve(recording.summary().id() + ".recording.gz");
  }

  private static String run(int exitCode, Object... words) {
    StringWriter out = new StringWriter();
    PrintWriter writer = new PrintWriter(out);
    int actual =
        Drover.run(writer, writer, Stream.of(words).map(Object::toString).toArray(String[]::new));
    writer.flush();
    assertThat(actual).as(out::toString).isEqualTo(exitCode);
    return out.toString();
  }

  @Test
  void historyListsDecisionsWithReasons() {
    assertThat(run(0, "history", "--from", data.getParent(), "n1"))
        .contains(
            "by n2, survivor of the pair", "* fence n1 (reboot): ", "* move web from n1 to n2");
    assertThat(run(0, "history", "--from", data, "stack"))
        .contains("start app on n2")
        .doesNotContain("* fence n1");
    assertThat(run(0, "history", "--from", data, "--output-as=json"))
        .contains("\"decider\" : \"survivor\"");
    assertThat(run(0, "history", "--from", data, "--since", "2026-02-01"))
        .isEqualTo("No recorded decision matches.\n");
  }

  @Test
  void whyExplainsTheLastDecisionUntilATime() {
    RecordingSummary start = first("start web on n1").summary();
    assertThat(run(0, "why", "web", data, "--at", start.time()))
        .contains(start.id(), "n1 has to be unfenced first");
    assertThat(run(0, "why", "n1", fileOf(failover()))).contains("has to be fenced");
    assertThat(run(1, "why", "web", data, "--at", "2026-01-05 08:59 Europe/Berlin"))
        .contains("no decision is recorded until 2026-01-05T07:59:59Z");
    assertThat(run(64, "why", "web", data, "--at", "soon")).contains("expected a time such as");
  }

  @Test
  void inspectorReadsARecordedDecision() throws IOException {
    String id = failover().summary().id();
    assertThat(run(0, "inspect", "rule", "A suspect node is unclean", data, "--at", id))
        .contains("Recording " + id, "concludes Unclean: {node: ");
    assertThat(run(0, "inspect", "facts", "NodeAttribute", fileOf(failover())))
        .contains("licence_key")
        .doesNotContain(Setup.PASSWORD);
  }

  @Test
  void savedScenarioPassesAndHasNoSecrets() throws IOException {
    Path scenario = folder.resolve("night.yaml");
    assertThat(run(0, "simulate", fileOf(failover())))
        .contains("Fence (reboot) n1")
        .doesNotContain("warning");
    run(0, "simulate", data, "--at", failover().summary().id(), "--save-scenario", scenario);

    assertThat(Files.readString(scenario))
        .contains("happens: fence n1", "happens: start web on n2");
    assertThat(Files.readString(folder.resolve("night-state.xml")))
        .doesNotContain(Setup.PASSWORD, NEW_PASSWORD);
    run(0, "test", scenario);
    run(73, "simulate", fileOf(failover()), "--save-scenario", scenario);
  }

  @Test
  void maskedRecordingHasNoDigestOfASecret() {
    Recording restart = first("stop web on n1");
    List<String> digests =
        restart.state().status().nodes().stream()
            .flatMap(node ->
                Stream.concat(
                    Stream.ofNullable(node.attributes().get("#digests-all")),
                    node.history().stream()
                        .filter(history -> !Set.of("disk", "app").contains(history.resource()))
                        .flatMap(history -> history.operations().stream())
                        .flatMap(
                            record -> Stream.ofNullable(record.attributes().get("op-digest")))))
            .toList();
    String masked =
        new String(
            RecordingFormat.encode(RecordingMask.apply(restart, Secrets.WITHOUT_METADATA)),
            StandardCharsets.UTF_8);

    assertThat(digests).anyMatch(digest -> digest.startsWith("power:")).hasSizeGreaterThan(2);
    assertThat(masked)
        .doesNotContain(digests)
        .doesNotContain(Setup.PASSWORD, NEW_PASSWORD, "other-one");
  }

  @Test
  void policyDiffListsTheDecisionsThatChange() throws IOException {
    Path policy = Files.createDirectories(folder.resolve("policy"));
    Files.writeString(policy.resolve("policy.yaml"), WITHOUT_FENCING);

    assertThat(run(1, "policy", "diff", policy, "--from", data, "--check"))
        .contains(failover().summary().id(), "  - fence n1 (reboot)")
        .doesNotContain("- start web on n1");
    assertThat(run(0, "policy", "diff", "--recorded", "--from", data, "--check"))
        .isEqualTo("0 of %d recorded decisions would change.\n", RECORDINGS.size());
  }

  @Test
  void unreadableRecordingsHideNoOthers() throws IOException {
    byte[] whole = Files.readAllBytes(fileOf(failover()));
    Files.write(data.resolve("n2-97.recording.gz"), Arrays.copyOf(whole, whole.length - 20));
    whole[whole.length / 2] ^= 1;
    Files.write(data.resolve("n2-98.recording.gz"), whole);
    Files.writeString(data.resolve("n2-99.recording"), "{\"droverRecording\":2}\n");

    assertThat(run(0, "history", "--from", data))
        .contains(
            "fence n1",
            "n2-97.recording.gz: found a truncated file",
            "n2-98.recording.gz: found damaged data",
            "n2-99.recording: found a recording of format `2`");
    assertThat(run(65, "simulate", data.resolve("n2-99.recording")))
        .contains("hint: read it with the release");
  }

  @Test
  void recordedRulesMustPassTheChecks() throws IOException {
    assertThat(
            run(
                65,
                "simulate",
                withPolicy(
                    Map.of("policy.yaml", "", "3-score/own.drl", FORBIDDEN_RULE),
                    failover().builtInRules())))
        .contains("rules that are rejected", "System");
  }

  @Test
  void policyIsMigratedAndReplayedWithTodaysBuiltInRules() throws Exception {
    Map<String, String> former = BuiltInRules.read().textsByName();
    assertThat(former.remove("3-score/stickiness.drl")).isNotNull();
    String own = "import dev.drover.model.fact.*;\nrule \"Own\"\nwhen\n  Weight()\nthen\nend\n";
    Path file =
        withPolicy(
            Map.of("policy.yaml", WITHOUT_FENCING, "4-place/own.drl", own),
            save(new RecordedRules(former)));

    assertThat(
            new RecordingReplay(new RecordingFolder(data), null)
                .rulesOf(RecordingFolder.readFile(file))
                .toFiles())
        .containsOnlyKeys("policy.yaml", "4-place/own.drl");
    assertThat(run(0, "simulate", file))
        .doesNotContain("Fence (reboot) n1")
        .contains("other actions than the cluster decided");
  }

  private Path withPolicy(Map<String, String> files, String builtInRules) throws IOException {
    String own = save(new RecordedRules(StoredRules.ofFiles(files).entries()));
    Recording old = failover();
    return Files.write(
        data.resolve("other.recording"),
        RecordingFormat.encode(
            new Recording(
                old.summary(),
                old.state(),
                old.restartTimeoutMs(),
                builtInRules,
                own,
                old.plan(),
                false)));
  }

  private String save(RecordedRules rules) throws IOException {
    Files.write(data.resolve(rules.version() + ".rules"), RecordingFormat.encode(rules));
    return rules.version();
  }
}
