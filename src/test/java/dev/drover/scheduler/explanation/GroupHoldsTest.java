package dev.drover.scheduler.explanation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.common.SchedulerLoader;
import dev.drover.format.InputException;
import dev.drover.model.plan.StoppedResource;
import dev.drover.simulator.ScenarioSimulator;
import dev.drover.simulator.TestPlanners;
import dev.drover.simulator.reader.ScenarioReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a rule about a whole group or clone is named in the answer about each member. */
class GroupHoldsTest {
  private static final Path FOLDER = Path.of("src/test/resources/group-conclusions");

  @ParameterizedTest
  @ValueSource(strings = {"group.yaml", "promotion.yaml"})
  void ruleIsNamedForWhateverDoesNotRun(String file) throws IOException, InputException {
    assertThat(
            ScenarioSimulator.run(
                    TestPlanners.withScores(SchedulerLoader.create(FOLDER.resolve("policy"))),
                    ScenarioReader.read(Files.readString(FOLDER.resolve(file)), file, FOLDER))
                .stream()
                .flatMap(
                    step ->
                        step.views().get(0).decision().explanation().stoppedResources().stream())
                .map(StoppedResource::sentence))
        .isNotEmpty()
        .allSatisfy(sentence -> assertThat(sentence).contains("the rule \"The attribute "));
  }
}
