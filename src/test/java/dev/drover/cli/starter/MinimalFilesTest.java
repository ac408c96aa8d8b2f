package dev.drover.cli.starter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.controller.TransitionPlanner;
import dev.drover.format.InputException;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.levels.TestLevel;
import dev.drover.loading.DefaultScheduler;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ConfigurationSettings;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.model.status.ClusterState;
import dev.drover.simulator.TestPlanners;
import dev.drover.simulator.exploration.Effect;
import dev.drover.simulator.exploration.Exploration;
import dev.drover.simulator.exploration.Explorer;
import dev.drover.simulator.exploration.FaultTable;
import dev.drover.simulator.exploration.StartingPoint;
import dev.drover.simulator.reader.ScenarioReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Strips the starters of release 0.7.0 of all but their agents, constraints and fencing, and tests
 * that no single fault then ends worse.
 */
@Tag(TestLevel.SWEEPS)
class MinimalFilesTest {
  private static final Path STARTERS = Path.of("src/test/resources/released-starters");
  private static final TransitionPlanner PLANNER =
      TestPlanners.withScores(DefaultScheduler.create());

  static Stream<Arguments> clusters() {
    return Stream.of("unit", "compose", "disk", "clone")
        .flatMap(starter ->
            Stream.of("[]", "[arbiter]").map(witnesses -> Arguments.of(starter, witnesses)));
  }

  @ParameterizedTest
  @MethodSource("clusters")
  void noFaultEndsWorseThanWithTheStarter(String name, String witnesses)
      throws IOException, InputException {
    String text =
        Files.readString(STARTERS.resolve(name + ".yaml"))
            .replace("witnesses: []", "witnesses: " + witnesses);
    ClusterState starter = ClusterFileReader.read(text, name);

    Map<String, FaultTable.Row> before =
        explore(starter.configuration().withFileDefaults(null), starter);
    Map<String, FaultTable.Row> after = explore(strip(starter.configuration()), starter);

    assertThat(after.keySet()).hasSizeGreaterThan(10).containsAll(before.keySet());
    before.forEach((fault, row) -> assertNoWorse(fault, after.getOrDefault(fault, row), row));
  }

  private static void assertNoWorse(String fault, FaultTable.Row minimal, FaultTable.Row starter) {
    assertThat(starter.fenced()).as("fenced after %s", fault).containsAll(minimal.fenced());
    assertThat(starter.harmed()).as("harmed after %s", fault).containsAll(minimal.harmed());
    for (int i = 0; i < starter.effects().size(); i++) {
      Effect expected = starter.effects().get(i);
      Effect found = minimal.effects().get(i);
      String subject = "%s after %s".formatted(found.service(), fault);
      assertThat(found.kind()).as(subject).isLessThanOrEqualTo(expected.kind());
      if (expected.kind().compareTo(Effect.Kind.KEEPS_FAILING) < 0) {
        assertThat(found.downtime()).as(subject).isLessThanOrEqualTo(expected.downtime());
      }
    }
  }

  /** Returns the row of each fault. */
  private static Map<String, FaultTable.Row> explore(
      Configuration configuration, ClusterState file) {
    ClusterState state = new ClusterState(configuration, file.status());
    Exploration exploration =
        Explorer.explore(
            PLANNER,
            StartingPoint.of("cluster", state, ScenarioReader.DEFAULT_START_TIME, PLANNER),
            new Explorer.Limits(1, 10_000, Duration.ofMinutes(10), 1),
            (faults, done, total, findings) -> {});
    assertThat(exploration.coverage().isComplete()).isTrue();
    Map<String, FaultTable.Row> rows = new TreeMap<>();
    exploration.table().rows().forEach(row -> row.faults().forEach(fault -> rows.put(fault, row)));
    return rows;
  }

  private static Configuration strip(Configuration starter) {
    return ConfigurationSettings.replaceSets(
        starter.withResources(starter.resources().stream().map(MinimalFilesTest::strip).toList()),
        (section, owner, sets) ->
            section == ConfigurationSettings.Section.RESOURCE_DEFAULTS ? List.of() : sets);
  }

  /** The priority decides which member of a pair fences first. */
  private static ResourceConfig strip(ResourceConfig resource) {
    if (resource.agent() != null && resource.agent().isFenceDevice()) {
      return resource;
    }
    List<SettingSet> options =
        SettingSet.without(resource.meta(), name -> !name.equals("priority"));
    return resource
        .with(options, List.of(), resource.members().stream().map(MinimalFilesTest::strip).toList())
        .withSettings(options, resource.parameters(), List.of(), List.of());
  }
}
