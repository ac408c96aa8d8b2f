package dev.drover.simulator.exploration;

import static dev.drover.simulator.TestValidators.PLANNER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.format.InputException;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.format.yaml.YamlNodes;
import dev.drover.levels.TestLevel;
import dev.drover.simulator.ScenarioSimulator;
import dev.drover.simulator.TestValidators.Form;
import dev.drover.simulator.reader.ScenarioReader;
import dev.drover.simulator.scenario.ChainEvent;
import dev.drover.simulator.scenario.Expectation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the search tries a halt and a lagging backup. */
@Tag(TestLevel.SWEEPS)
class ChainFaultsTest {

  private static StartingPoint start(int margin) throws InputException {
    return start(Form.FOLLOWERS.file(margin, 10));
  }

  private static StartingPoint start(String file) throws InputException {
    return StartingPoint.of(
        "test", ClusterFileReader.read(file, "test"), ScenarioReader.DEFAULT_START_TIME, PLANNER);
  }

  private static Exploration explore(StartingPoint start) {
    return explore(
        start,
        fault ->
            fault.name().equals("a loses power") || fault.events().get(0) instanceof ChainEvent);
  }

  private static Exploration explore(StartingPoint start, Predicate<Fault> isSelected) {
    return Explorer.explore(
        PLANNER,
        start,
        new Explorer.Limits(1, 100, Duration.ofHours(1), 1),
        (faults, done, total, findings) -> {},
        isSelected);
  }

  @Test
  void tableShowsAHaltAndALagAloneAndWithATakeover() throws InputException {
    StartingPoint start = start(5);
    assertThat(start.scenario().permanentExpectations())
        .containsExactly(new Expectation.NeverSignedTwice("signer"));
    Exploration result = explore(start);
    Map<String, Effect> effects =
        result.table().rows().stream()
            .collect(Collectors.toMap(FaultTable.Row::title, row -> row.effects().get(0)));
    assertThat(result.findings()).isEmpty();
    assertThat(effects.get("the chain halts").kind()).isEqualTo(Effect.Kind.UNAFFECTED);
    assertThat(effects.get("b lags 20s behind the chain").kind()).isEqualTo(Effect.Kind.UNAFFECTED);
    assertThat(effects.get("a loses power, the chain halts").reason())
        .startsWith("the chain is halted");
    assertThat(effects.get("a loses power, b lags 20s behind the chain").downtime())
        .isEqualTo(effects.get("a loses power").downtime().plusSeconds(20));
    assertThat(effects.get("a loses power, b receives no more blocks").reason())
        .startsWith("b does not follow the chain");
  }

  @ParameterizedTest
  @CsvSource({
    "a receives no more blocks, 'attribute: height,', MOVES",
    "b receives no more blocks, 'attribute: height,', UNAFFECTED",
    "the chain halts, 'attribute: height,', UNAFFECTED",
    // Without an attribute, the nodes cannot tell a halt from a stall.
    "the chain halts, '', KEEPS_FAILING"
  })
  void heightStopsWithTheBlocks(String fault, String attribute, Effect.Kind expected)
      throws InputException {
    String height = "height: {command: height, %s advances-within: 30s}, ".formatted(attribute);
    String file = Form.CITIZEN.file(5, 10).replace("checks: {", "checks: {" + height);
    String threshold = attribute.isEmpty() ? "INFINITY" : "1";
    StartingPoint start =
        start(file.replace("resource: {", "resource: {migration-threshold: " + threshold + ", "));

    assertThat(explore(start, each -> each.name().equals(fault)).table().rows())
        .extracting(row -> row.effects().get(0).kind())
        .containsExactly(expected);
  }

  @Test
  void heightOfASignerStopsWithTheBlocksOfItsFollower() throws InputException {
    String check = "checks: {height: {command: height, advances-within: 30s}}";
    StartingPoint start =
        start(Form.FOLLOWERS.file(5, 10).replace("operations: {monitor: 10s}", check));

    assertThat(
            explore(start, each -> each.name().equals("a receives no more blocks")).table().rows())
        .extracting(row -> row.effects().get(0).kind())
        .containsExactly(Effect.Kind.MOVES);
  }

  @Test
  void withoutTheHandoverASavedScenarioSignsTwice(@TempDir Path folder)
      throws IOException, InputException {
    StartingPoint start =
        start(0).withInvariants(List.of(new Expectation.NeverSignedTwice("signer")));
    Files.writeString(folder.resolve("cluster.yaml"), Form.FOLLOWERS.file(0, 10));
    String saved =
        ScenarioWriter.forCluster(start.scenario(), true)
            .withClusterFile("cluster.yaml")
            .withInvariants(List.of(YamlNodes.texts(Map.of("never-signed-twice", "signer"))))
            .write("found", explore(start).findings().get(0));
    assertThat(saved).contains("chain: halts", "signer voted on both a and b");
    assertThat(ScenarioSimulator.run(PLANNER, ScenarioReader.read(saved, "found.yaml", folder)))
        .anyMatch(step -> !step.holds());
  }
}
