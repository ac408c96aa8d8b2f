package dev.drover.daemon.simulation.days;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.Drover;
import dev.drover.daemon.simulation.CommandCluster;
import dev.drover.levels.TestLevel;
import dev.drover.policy.Sweeps;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/**
 * Runs each changing command on the shipped files, and compares its forecasts with what happens.
 */
@Tag(TestLevel.SWEEPS)
class ForecastAgreementTest {
  private static final Path CASES = Path.of("src/test/resources/forecast-cases.txt");

  /** The commands with {@code --dry-run} that list no actions for a shipped file, and why. */
  private static final Map<String, String> WITHOUT_CASE =
      Map.of("migrate prepare", "only creates files, and contacts no cluster");

  private static List<List<String>> readCases() throws IOException {
    return Stream.of(Files.readString(CASES).split("\n\n"))
        .filter(paragraph -> !paragraph.startsWith("#"))
        .map(paragraph -> paragraph.lines().toList())
        .toList();
  }

  /** The sample has each case and each file at least once. */
  static List<Arguments> trials() throws IOException {
    List<List<String>> cases = readCases();
    Pattern wanted = Pattern.compile(System.getProperty("drover.rows", ""));
    boolean isSample = !Sweeps.IS_EXHAUSTIVE && wanted.pattern().isEmpty();
    int period = Math.min(cases.size(), ShippedCluster.values().length);
    List<Arguments> trials = new ArrayList<>();
    for (ShippedCluster shipped : ShippedCluster.values()) {
      for (int i = 0; i < cases.size(); i++) {
        if (isSample
            ? i % period == shipped.ordinal() % period
            : wanted.matcher(shipped + ": " + cases.get(i)).find()) {
          trials.add(Arguments.of(shipped, cases.get(i)));
        }
      }
    }
    return trials;
  }

  @ParameterizedTest
  @MethodSource("trials")
  void forecastsAgreeWithTheCallsOfAgents(
      ShippedCluster shipped, List<String> commands, @TempDir Path folder) throws Exception {
    try (CommandCluster cluster = CommandCluster.withSimulatedAgents(shipped.setup(1), folder)) {
      ForecastTrial trial = new ForecastTrial(shipped, cluster, folder);
      trial.start();
      for (String command : commands) {
        trial.compare(command);
      }
      assertThat(cluster.unexpectedErrors()).isEmpty();
    }
  }

  @Test
  void everyChangingCommandHasACase() throws IOException {
    List<String> lines = Files.readAllLines(CASES);
    List<String> withoutCase =
        withSubcommands(new CommandLine(new Drover()))
            .map(CommandLine::getCommandSpec)
            .filter(command -> command.findOption("--dry-run") != null)
            .map(command -> command.qualifiedName().substring("drover ".length()))
            .filter(name -> lines.stream().noneMatch(line -> line.startsWith(name + " ")))
            .distinct()
            .toList();
    assertThat(withoutCase).as("add a case to " + CASES).hasSameElementsAs(WITHOUT_CASE.keySet());
  }

  private static Stream<CommandLine> withSubcommands(CommandLine command) {
    return Stream.concat(
        Stream.of(command),
        command.getSubcommands().values().stream().flatMap(ForecastAgreementTest::withSubcommands));
  }
}
