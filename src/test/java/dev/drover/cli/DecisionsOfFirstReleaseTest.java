package dev.drover.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.cli.common.SchedulerLoader.TransitionPlannerLoader;
import dev.drover.daemon.core.DaemonLogger;
import dev.drover.daemon.rules.PlannerLoader;
import dev.drover.format.yaml.ClusterFiles;
import dev.drover.levels.TestLevel;
import dev.drover.model.plan.Decision;
import dev.drover.model.status.ClusterState;
import dev.drover.policy.Sweeps;
import dev.drover.protocol.MessageCodec;
import dev.drover.rules.ShippedRules;
import dev.drover.rules.upgrade.FirstReleaseCopy;
import dev.drover.state.LogEntry;
import dev.drover.transport.peer.SiteConfiguration;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * What the first release decided in some scenarios, and its rule files: both the rules of today and
 * those files still decide the same.
 */
@Tag(TestLevel.SWEEPS)
class DecisionsOfFirstReleaseTest {
  private static final Path FORMATS = Path.of("src/test/resources/formats");

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  static List<Path> decisions() throws IOException {
    try (Stream<Path> files = Files.list(FORMATS.resolve("decisions-1"))) {
      return files.sorted().toList();
    }
  }

  static Stream<Path> sampledDecisions() throws IOException {
    return decisions().stream().filter(file -> Sweeps.includes(scenarioOf(file)));
  }

  private static Path scenarioOf(Path decisions) {
    return Path.of(
        "scenarios",
        decisions.getFileName().toString().replaceFirst("_", "/").replaceFirst("\\.txt$", ""));
  }

  /** Returns the shipped scenario, or its earlier form if its cluster has changed since. */
  private static Path inputOf(Path decisions) {
    Path shipped = scenarioOf(decisions);
    Path earlier = FORMATS.resolve("inputs-1").resolve(Path.of("scenarios").relativize(shipped));
    return Files.exists(earlier) ? earlier : shipped;
  }

  /** Plays the scenario that the name of a file with decisions stands for. */
  private String simulate(Path decisions, String... options) {
    List<String> arguments =
        Stream.concat(Stream.of("simulate", inputOf(decisions).toString()), Stream.of(options))
            .toList();
    int exitCode =
        Drover.run(new PrintWriter(out), new PrintWriter(err), arguments.toArray(String[]::new));
    assertEquals(0, exitCode, err::toString);
    return out.toString();
  }

  /** Returns a recorded report, with the labels of expectations that are used today. */
  private static String inCurrentWording(Path decisions) throws IOException {
    return inOneTransition(Files.readString(decisions))
        .replace("(     b )  due to required db start", "(     b )  due to unrunnable db start")
        .replace("  holds: ", "  passed: ")
        .replace(" expectations hold in ", " expectations passed in ")
        .replaceAll("the reason given for (.*) speaks of ", "the reason for $1 contains ")
        .replaceAll("the network splits into (.*) against ", "the network separates $1 from ");
  }

  /** A blocked instance of a lost node is now replaced in the transition that fences the node. */
  private static String inOneTransition(String report) {
    return report
        .replace(
            "Stop       replica:0     ( Promoted a )  due to node availability",
            "Move       replica:0     ( Promoted a -> Unpromoted c )")
        .replace(
            """

            2026-01-01T00:00:06Z, b and c:
            Transition Summary:
              * Start      replica:1     (     c )

            Executing Cluster Transition:
            """,
            "");
  }

  /** Sections that later releases added follow behind the report. */
  private static void assertBeginsWith(String report, String output) {
    List<List<String>> expected = paragraphs(report);
    List<List<String>> actual = paragraphs(output);
    assertEquals(expected, actual.subList(0, Math.min(expected.size(), actual.size())));
  }

  /** Pseudo actions, and the numbers and sequence of actions, may differ between releases. */
  private static List<List<String>> paragraphs(String report) {
    return Stream.of(report.replaceAll("Pretending action \\d+", "Pretending action").split("\n\n"))
        .map(
            text ->
                text.startsWith("Executing") || text.contains("Transition Summary:")
                    ? text.lines().filter(line -> !line.contains("Pseudo action")).sorted().toList()
                    : text.lines().toList())
        .toList();
  }

  @ParameterizedTest
  @MethodSource("decisions")
  void rulesOfTodayDecideTheSame(Path decisions) throws IOException {
    // The two stops of the citizen now follow the fencing, so the validator's failover ends later.
    String report =
        inCurrentWording(decisions)
            .replace("T00:00:24Z, pcmk1 and pcmk2:", "T00:00:26Z, pcmk1 and pcmk2:");
    assertBeginsWith(report, simulate(decisions));
  }

  @ParameterizedTest
  @MethodSource("sampledDecisions")
  void itsOwnRuleFilesDecideTheSame(Path decisions) throws IOException {
    assertBeginsWith(
        inCurrentWording(decisions),
        simulate(decisions, "--rules", FirstReleaseCopy.folder().toString()));
    assertTrue(err.toString().contains("the old name still works"), err::toString);
  }

  @Test
  void rulesThatAClusterHasStoredDecideTheSame() throws Exception {
    byte[] stored =
        MessageCodec.encode(
            new LogEntry.RulesChange(-1, ShippedRules.files(FirstReleaseCopy.folder()), "ann", 0));
    LogEntry.RulesChange change = (LogEntry.RulesChange) MessageCodec.decodeEntry(stored);
    PlannerLoader loader =
        new PlannerLoader(
            Path.of("rules"),
            new TransitionPlannerLoader(SiteConfiguration.Timeouts.DEFAULT.restart()),
            new DaemonLogger(new PrintWriter(out)));
    ClusterState state =
        ClusterFiles.read(
            Path.of("src/test/simulation/validators/unprotected/validator-pair.yaml"));

    Decision former = loader.loadAccepted(change.files()).plan(state, Instant.EPOCH).decision();
    Decision current = loader.loadAccepted(Map.of()).plan(state, Instant.EPOCH).decision();

    assertFalse(current.placements().isEmpty());
    assertEquals(current.placements(), former.placements());
    assertThat(out.toString().lines()).as("two warnings, each with a hint").hasSize(4);
    assertThat(out.toString()).contains("the old name still works (and ", "safety rules");
  }
}
