package dev.drover.policy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.drover.format.OptionCatalogue;
import dev.drover.format.OptionDefinition;
import dev.drover.format.OptionDefinition.OptionScope;
import dev.drover.format.cib.CibText;
import dev.drover.levels.TestLevel;
import dev.drover.model.status.ClusterState;
import dev.drover.scheduler.Scheduler;
import dev.drover.simulator.preview.SimulatedDecision;
import dev.drover.simulator.preview.StatusInjections;
import dev.drover.simulator.report.SimulatedDecisionReport;
import dev.drover.simulator.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the placement of resources in generated clusters with Pacemaker's simulator. */
@Tag(TestLevel.REAL)
class PacemakerAgreementTest {
  private static final int CLUSTERS = 40;

  /** The release in Debian 12. Other releases place some resources differently. */
  private static final String RELEASE = "Pacemaker 2.1.5";

  private static final Path EXPECTED_DIFFERENCES =
      Path.of("src/test/resources/dev/drover/policy/pacemaker-differences.txt");
  private static final Path ACTUAL_DIFFERENCES = Path.of("target/pacemaker-differences.txt");
  private static final String SECTION = "Revised Cluster Status:";

  @TempDir private Path temp;

  @Test
  void resourcesEndUpWherePacemakerPutsThem() throws Exception {
    assumeTrue(
        run("crm_simulate", "--version").contains(RELEASE),
        "crm_simulate of " + RELEASE + " is not installed");
    Scheduler scheduler = ShippedRules.scheduler(ShippedRules.rules());
    List<String> differences = new ArrayList<>();
    for (long seed = 1; seed <= CLUSTERS; seed++) {
      for (String difference : findDifferences(seed, scheduler)) {
        differences.add("seed " + seed + ", " + difference);
      }
    }

    Files.write(ACTUAL_DIFFERENCES, differences);
    assertThat(ACTUAL_DIFFERENCES).hasSameTextualContentAs(EXPECTED_DIFFERENCES);
  }

  /** Returns the lines that only one of the two final statuses has. */
  private List<String> findDifferences(long seed, Scheduler scheduler) throws Exception {
    Scenario scenario = GeneratedScenario.of(seed);
    ClusterState cluster = scenario.cluster();
    Path file = temp.resolve(seed + ".xml");
    Files.writeString(file, withFormerNames(CibText.of(cluster)));
    StatusInjections none =
        new StatusInjections(
            null, List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), List.of(),
            List.of());
    SimulatedDecision simulatedDecision =
        SimulatedDecision.simulate(
            scheduler::decide, cluster, none, List.of(), scenario.startTime(), true);
    List<String> ours = revised(SimulatedDecisionReport.of(simulatedDecision, ""));
    List<String> theirs =
        revised(
            run(
                "crm_simulate",
                "-S",
                "-x",
                file.toString(),
                "-t",
                scenario.startTime().toString()));
    if (theirs.isEmpty()) {
      return List.of("Pacemaker gives no result");
    }
    List<String> differences = new ArrayList<>();
    List<String> onlyOurs = new ArrayList<>(ours);
    for (String line : theirs) {
      if (!onlyOurs.remove(line)) {
        differences.add("Pacemaker: " + line);
      }
    }
    onlyOurs.forEach(line -> differences.add("Drover: " + line));
    return differences;
  }

  /** Replaces option names, because releases of Pacemaker before 3.0 know only the former ones. */
  private static String withFormerNames(String cib) {
    String text = cib;
    for (OptionDefinition option : OptionCatalogue.load().inScopes(OptionScope.CLUSTER)) {
      if (!option.formerNames().isEmpty()) {
        text =
            text.replace(
                "name=\"" + option.name() + "\"", "name=\"" + option.formerNames().get(0) + "\"");
      }
    }
    return text;
  }

  private static List<String> revised(String report) {
    int begin = report.indexOf(SECTION);
    return begin < 0
        ? List.of()
        : report
            .substring(begin + SECTION.length())
            .lines()
            // releases before 3.0 use the same word for both
            .map(line -> line.replace("(maintenance)", "(unmanaged)"))
            .map(line -> line.strip().replaceAll("\\s+", " "))
            .filter(line -> !line.isEmpty())
            .toList();
  }

  private static String run(String... command) throws InterruptedException {
    Path output = null;
    try {
      output = Files.createTempFile("agreement", ".out");
      Process process =
          new ProcessBuilder(command)
              .redirectErrorStream(true)
              .redirectOutput(output.toFile())
              .start();
      if (!process.waitFor(20, TimeUnit.SECONDS)) {
        process.destroyForcibly();
      }
      return Files.readString(output);
    } catch (IOException notInstalled) {
      return "";
    } finally {
      delete(output);
    }
  }

  private static void delete(Path file) {
    if (file != null) {
      file.toFile().delete();
    }
  }
}
