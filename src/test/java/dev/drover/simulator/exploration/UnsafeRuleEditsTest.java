package dev.drover.simulator.exploration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.common.SchedulerLoader;
import dev.drover.controller.TransitionPlanner;
import dev.drover.format.InputException;
import dev.drover.format.yaml.ClusterFiles;
import dev.drover.levels.TestLevel;
import dev.drover.model.status.NodeFlag;
import dev.drover.rules.ShippedRules;
import dev.drover.simulator.ScenarioSimulator;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.reader.ScenarioReader;
import dev.drover.simulator.report.ExplorationReport;
import dev.drover.simulator.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that a search finds unsafe edits of the built-in rules, unless the safety gate prevents
 * their harm. Each edit compiles the rules, so the test runs only with {@code
 * -Ddrover.edits=REGEX}, which selects edits.
 */
@EnabledIfSystemProperty(named = "drover.edits", matches = ".+")
@Tag(TestLevel.SLOW)
class UnsafeRuleEditsTest {
  private static final String PAIR =
      "src/test/simulation/validators/unprotected/validator-pair.yaml";
  private static final String REDIS = "scenarios/redis/cluster.yaml";
  private static final String POSTGRESQL = "scenarios/postgresql/cluster.yaml";
  private static final String PLAIN =
      "src/test/resources/dev/drover/simulator/exploration/plain-resources.yaml";
  private static final int MAX_STEPS = 4;

  /**
   * An edit of one rule file.
   *
   * @param cluster the file that is explored
   * @param replacements pairs of a regular expression and its replacement
   */
  record Edit(String name, String cluster, String file, List<String> replacements) {
    @Override
    public String toString() {
      return name;
    }
  }

  private static Edit edit(String name, String cluster, String file, String... replacements) {
    return new Edit(name, cluster, file, List.of(replacements));
  }

  private static String rule(String beginning) {
    return "(?s)rule \"" + beginning + ".*?\nend\n";
  }

  static Stream<Edit> editsThatCauseViolations() {
    return select(
        edit(
            "quorum is not needed",
            REDIS,
            "1-assess/quorum.drl",
            "Quorum\\(held\\)",
            "Quorum()",
            rule("Without quorum, no-quorum-policy says"),
            ""),
        edit(
            "a minority may fence",
            REDIS,
            "2-fence/who-is-fenced.drl",
            "QuorumPolicy\\(policy == \"ignore\"\\)",
            ""),
        edit(
            "a start does not wait for the stop",
            PLAIN,
            "6-order/own-tasks.drl",
            rule("A resource stops before it starts again"),
            ""),
        edit(
            "members of a group are not ordered",
            PAIR,
            "6-order/groups.drl",
            rule("The members of a group start from"),
            ""),
        edit(
            "an order without inverse is dropped",
            POSTGRESQL,
            "6-order/constraints.drl",
            rule("The actions of a mandatory order"),
            ""));
  }

  static Stream<Edit> editsThatPlanASecondCopy() {
    return select(
        edit(
            "recovery does not wait for fencing",
            PAIR,
            "6-order/fencing.drl",
            rule("A resource that needs fencing starts only"),
            "",
            "onceConfirmed",
            "withoutConfirmation"),
        edit(
            "a promotion does not wait for the demotion",
            PLAIN,
            "6-order/own-tasks.drl",
            rule("A resource is demoted before it is promoted"),
            "",
            rule("A demotion precedes"),
            ""),
        edit(
            "resources need no fencing",
            PAIR,
            "1-assess/requires.drl",
            "Requires\\(\\$r, \"fencing\"\\)",
            "Requires(\\$r, \"quorum\")"));
  }

  static Stream<Edit> editsThatBlockARecovery() {
    return select(
        edit(
            "a lost node is clean",
            PLAIN,
            "2-fence/unclean-nodes.drl",
            rule("A suspect node is unclean"),
            ""));
  }

  static Stream<Edit> editsThatIgnoreAFailedStop() {
    return select(
        edit(
            "a failed stop is ignored",
            PAIR,
            "1-assess/failure-response.drl",
            "(?s)(A failed stop has the node fenced.*?)OnFail.FENCE",
            "$1OnFail.IGNORE"));
  }

  private static Stream<Edit> select(Edit... edits) {
    Pattern wanted = Pattern.compile(System.getProperty("drover.edits"));
    return Stream.of(edits).filter(edit -> wanted.matcher(edit.name()).find());
  }

  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("editsThatPlanASecondCopy")
  void safetyGateRefusesTheSecondCopy(Edit edit, @TempDir Path folder)
      throws IOException, InputException {
    TransitionPlanner edited = compile(edit, folder);
    AtomicBoolean hasRefused = new AtomicBoolean();
    TransitionPlanner observed =
        (state, now) -> {
          if (state.status().nodes().stream()
              .anyMatch(node -> node.get(NodeFlag.REFUSAL_COUNT, 0) > 0)) {
            hasRefused.set(true);
          }
          return edited.plan(state, now);
        };

    assertThat(explore(observed, startOf(edit, edited), 2).findings()).isEmpty();
    assertThat(hasRefused).isTrue();
  }

  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("editsThatBlockARecovery")
  void tableShowsTheOutage(Edit edit, @TempDir Path folder) throws IOException, InputException {
    TransitionPlanner planner = compile(edit, folder);

    Exploration result = explore(planner, startOf(edit, planner), 2);

    assertThat(result.findings()).isEmpty();
    assertThat(ExplorationReport.of(result)).containsPattern("a loses power +stays down");
  }

  /** The service keeps its claim, so the stop is repeated before anything has to be refused. */
  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("editsThatIgnoreAFailedStop")
  void serviceMovesSafelyWithoutFencing(Edit edit, @TempDir Path folder)
      throws IOException, InputException {
    TransitionPlanner planner = compile(edit, folder);

    Exploration result = explore(planner, startOf(edit, planner), 2);

    assertThat(result.findings()).isEmpty();
    assertThat(ExplorationReport.of(result))
        .containsPattern("stop of Peer fails on pcmk1 +moves to pcmk2")
        .doesNotContainPattern("stop of Peer fails on pcmk1 .* pcmk1");
  }

  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("editsThatCauseViolations")
  void searchFindsTheEdit(Edit edit, @TempDir Path folder) throws IOException, InputException {
    TransitionPlanner planner = compile(edit, folder);
    Path file = Path.of(edit.cluster()).toAbsolutePath();
    StartingPoint start = startOf(edit, planner);

    List<Finding> findings = List.of();
    for (int faults = 1; faults <= 2 && findings.isEmpty(); faults++) {
      findings = explore(planner, start, faults).findings();
    }

    assertThat(findings).isNotEmpty();
    Finding first = findings.get(0);
    System.out.printf(
        "%s: %d faults, %d steps: %s: %s%n",
        edit,
        first.faults().count(),
        first.stepCount(),
        first.title(),
        first.violations().get(0).text());
    assertThat(findings).allMatch(finding -> finding.stepCount() <= MAX_STEPS);
    String text =
        ScenarioWriter.forCluster(start.scenario(), true)
            .withClusterFile(file.toString())
            .write("edit", first);
    Scenario scenario = ScenarioReader.read(text, "edit", folder);
    assertThat(first.isReproducedBy(scenario, planner)).isTrue();
    assertThat(
            ScenarioSimulator.run(
                SchedulerLoader.create(Path.of("rules"))::decideWithAgentCalls, scenario))
        .allMatch(StepReport::holds);
  }

  private static TransitionPlanner compile(Edit edit, Path folder) throws IOException {
    return SchedulerLoader.create(writeRules(edit, folder))::decideWithAgentCalls;
  }

  private static StartingPoint startOf(Edit edit, TransitionPlanner planner) throws InputException {
    Path file = Path.of(edit.cluster()).toAbsolutePath();
    return StartingPoint.of(
        "edit", ClusterFiles.read(file), ScenarioReader.DEFAULT_START_TIME, planner);
  }

  private static Exploration explore(TransitionPlanner planner, StartingPoint start, int faults) {
    return Explorer.explore(
        planner,
        start,
        new Explorer.Limits(faults, 100_000, Duration.ofHours(1), 2),
        (length, done, total, found) -> {});
  }

  private static Path writeRules(Edit edit, Path folder) throws IOException {
    for (Map.Entry<String, String> rules : ShippedRules.files().entrySet()) {
      Path copy = folder.resolve(rules.getKey());
      Files.createDirectories(copy.getParent());
      Files.writeString(copy, rules.getValue());
    }
    String text = Files.readString(folder.resolve(edit.file()));
    for (int i = 0; i < edit.replacements().size(); i += 2) {
      String edited = text.replaceFirst(edit.replacements().get(i), edit.replacements().get(i + 1));
      assertThat(edited)
          .as("the rules after replacing " + edit.replacements().get(i))
          .isNotEqualTo(text);
      text = edited;
    }
    Files.writeString(folder.resolve(edit.file()), text);
    return folder;
  }
}
