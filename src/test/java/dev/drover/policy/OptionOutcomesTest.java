package dev.drover.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import dev.drover.format.InputException;
import dev.drover.format.OptionCatalogue;
import dev.drover.format.OptionDefinition;
import dev.drover.format.OptionDefinition.OptionScope;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.levels.TestLevel;
import dev.drover.model.config.ClientEndpoint;
import dev.drover.model.config.ConfigurationSettings;
import dev.drover.simulator.ScenarioSimulator;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.TestPlanners;
import dev.drover.simulator.reader.ScenarioReader;
import dev.drover.simulator.report.ScenarioReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that each option of the main shipped files, and each {@code x-drover-} option, changes an
 * outcome.
 *
 * <p>Each file in {@link #TRIALS} is named after a directory of scenarios. Its first paragraph has
 * the steps that start the cluster. Each further one names an option, followed by steps that pass
 * only with that option. With {@code NAME: VALUE}, the option gets this other value instead of
 * being removed. {@code NAME: OLD => NEW} replaces only that text; semicolons separate several of
 * these.
 */
class OptionOutcomesTest {
  private static final Path TRIALS = Path.of("src/test/resources/option-outcomes");
  private static final List<String> CLUSTERS =
      List.of("validator-pair", "haproxy", "postgresql", "postgresql-pair");

  /** Further validators, whose options need a trial in any cluster. */
  private static final List<String> VARIANTS =
      List.of("role-commands", "ethereum-validator", "handover");

  private static final String AGENT_TEST = "dev.drover.executor.systemd.StopEvidenceTest";

  /** The methods of that class for the options that only the agent of units reads. */
  private static final Map<String, String> TESTS_OF_AGENT =
      Map.of(
          "x-drover-allow-leftover-processes", "waiverAcceptsSparedProcessExceptTheMainOne",
          "x-drover-allow-unconfirmed-stop", "waiverAcceptsFailedStopCommand",
          "x-drover-other-signer-exit-codes", "onlyAListedExitCodeMeansAnotherSigner");

  private static final String KEY_TEST = "dev.drover.daemon.RealValidatorKeyTest";

  /** The methods of that class for the options about keys, which no scenario has. */
  private static final Map<String, String> TESTS_OF_KEYS =
      Map.of(
          "x-drover-validator-address", "onlyAFollowerWithTheKeyIsDetected",
          "x-drover-follower-key-file", "followerStartsOnlyWithAKeyFileOfItsOwn");

  /** The tests of the further protections of signers, by their options. */
  private static final Map<String, String> TESTS_OF_SIGNERS =
      Map.of(
          "x-drover-remote-signer",
          "dev.drover.daemon.simulation.cases.ValidatorKeyTest#sharedKeyIsNoProblemWithARemoteSigner",
          "x-drover-data-directory",
          "dev.drover.daemon.simulation.cases.DataDirectoryTest#onlyTheOptionPreventsASecondVote",
          "x-drover-watermark-program",
          "dev.drover.executor.systemd.UnitExaminerTest#signerMustRunItsWatermarkBeforeItStarts");

  /** Only daemons carry switchovers out, so the option that they read has this test. */
  private static final String ENDPOINT_TEST =
      "dev.drover.daemon.simulation.cases.SwitchoverEndpointTest";

  /** No expectation of a scenario tells a reboot from a power-off, so this has its own test. */
  private static final String FENCING_ACTION = "fencing-action";

  @TempDir Path folder;

  /**
   * A scenario that depends on an option.
   *
   * @param replacement the setting with another value; empty to remove it
   */
  private record Trial(String cluster, String option, String replacement, String steps) {
    String withoutOption(String text) {
      if (replacement.contains(" => ")) {
        String changed = text;
        for (String change : replacement.split("; ", -1)) {
          String[] sides = change.split(" => ", 2);
          changed = changed.replace(sides[0], sides[1]);
        }
        return changed;
      }
      String setting = "(?<![\\w-])" + option + ": [^,}\n]+";
      return text.replaceAll(replacement.isEmpty() ? setting + ",?" : setting, replacement);
    }
  }

  private static List<Trial> trialsOf(String cluster) throws IOException {
    String[] paragraphs = Files.readString(TRIALS.resolve(cluster + ".txt")).split("\n\n");
    return Stream.of(paragraphs)
        .skip(1)
        .map(paragraph -> paragraph.split("\n", 2))
        .map(parts ->
            new Trial(
                cluster,
                parts[0].split(":", 2)[0],
                parts[0].contains(":") ? parts[0] : "",
                paragraphs[0] + "\n" + parts[1]))
        .toList();
  }

  private static List<Trial> allTrials() throws IOException {
    List<Trial> trials = new ArrayList<>();
    for (String cluster : CLUSTERS) {
      trials.addAll(trialsOf(cluster));
    }
    return trials;
  }

  private static String fileOf(String cluster) throws IOException {
    return Files.readString(Path.of("scenarios", cluster, "cluster.yaml"));
  }

  private static List<String> optionsOf(String cluster) throws IOException, InputException {
    String text = fileOf(cluster);
    return ConfigurationSettings.list(ClusterFileReader.read(text, cluster).configuration())
        .stream()
        .map(ConfigurationSettings.Setting::name)
        .filter(name -> OptionCatalogue.load().find(name, OptionScope.values()).isPresent())
        // The reader derives further options, such as cluster-name, from other keys.
        .filter(name -> text.contains(name + ":"))
        .filter(name -> !name.equals(FENCING_ACTION))
        .distinct()
        .toList();
  }

  @Test
  void eachOptionHasATest() throws IOException, InputException, ClassNotFoundException {
    Set<String> tested = new HashSet<>(TESTS_OF_AGENT.keySet());
    Set<String> ofDaemons = new HashSet<>(TESTS_OF_KEYS.keySet());
    ofDaemons.addAll(TESTS_OF_SIGNERS.keySet());
    ofDaemons.add(ClientEndpoint.OPTION);
    tested.addAll(ofDaemons);
    allTrials().forEach(trial -> tested.add(trial.option()));
    for (String cluster : CLUSTERS) {
      Stream<String> tried = trialsOf(cluster).stream().map(Trial::option);
      assertThat(Stream.concat(tried, ofDaemons.stream()))
          .as(cluster)
          .containsAll(optionsOf(cluster));
    }
    for (String variant : VARIANTS) {
      assertThat(tested).as(variant).containsAll(optionsOf(variant));
    }
    assertThat(tested)
        .containsAll(
            OptionCatalogue.load().all().stream()
                .map(OptionDefinition::name)
                .filter(OptionCatalogue::isCustom)
                .toList());
    assertThat(Class.forName(AGENT_TEST))
        .hasDeclaredMethods(TESTS_OF_AGENT.values().toArray(String[]::new));
    assertThat(Class.forName(ENDPOINT_TEST))
        .hasDeclaredMethods("serviceReturnsFromBehindAFirewall");
    assertThat(Class.forName(KEY_TEST))
        .hasDeclaredMethods(TESTS_OF_KEYS.values().toArray(String[]::new));
    for (String test : TESTS_OF_SIGNERS.values()) {
      String[] names = test.split("#", 2);
      assertThat(Class.forName(names[0])).hasDeclaredMethods(names[1]);
    }
  }

  @TestFactory
  @Tag(TestLevel.SWEEPS)
  Stream<DynamicTest> eachOptionChangesTheOutcome() throws IOException {
    return allTrials().stream()
        .map(trial -> dynamicTest(trial.cluster() + " " + trial.option(), () -> check(trial)));
  }

  @Test
  @Tag(TestLevel.SWEEPS)
  void fencingActionKeepsThePrimaryOff() throws IOException, InputException {
    Trial trial = new Trial("postgresql", FENCING_ACTION, "", "  - when: [{loses-power: node1}]");
    String file = fileOf(trial.cluster());
    assertThat(fencingActionsIn(run(file, trial.steps()))).containsExactly("off");
    assertThat(fencingActionsIn(run(trial.withoutOption(file), trial.steps())))
        .containsExactly("reboot");
  }

  private static Stream<String> fencingActionsIn(List<StepReport> steps) {
    return steps.stream()
        .flatMap(step -> step.rounds().stream())
        .flatMap(round -> round.performedActions().stream())
        .flatMap(
            performed -> Stream.ofNullable(performed.action().parameters().get("stonith_action")));
  }

  private void check(Trial trial) throws IOException, InputException {
    String file = fileOf(trial.cluster());
    List<StepReport> with = run(file, trial.steps());
    assertThat(with.stream().allMatch(StepReport::holds))
        .as(() -> ScenarioReport.of(trial.option(), with, false))
        .isTrue();

    List<StepReport> without = run(trial.withoutOption(file), trial.withoutOption(trial.steps()));
    assertThat(without.get(without.size() - 1).holds())
        .as("the last step passes without %s", trial.option())
        .isFalse();
  }

  private List<StepReport> run(String cluster, String steps) throws IOException, InputException {
    Files.writeString(folder.resolve("cluster.yaml"), cluster);
    return ScenarioSimulator.run(
        TestPlanners.explaining(ShippedRules.scheduler(ShippedRules.rules())),
        ScenarioReader.read(
            "scenario: trial\ncluster: cluster.yaml\nsteps:\n" + steps, "trial.yaml", folder));
  }
}
