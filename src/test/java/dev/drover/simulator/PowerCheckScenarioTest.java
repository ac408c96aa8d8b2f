package dev.drover.simulator;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.cli.common.SchedulerLoader;
import dev.drover.format.InputException;
import dev.drover.scheduler.Scheduler;
import dev.drover.simulator.reader.ScenarioReader;
import dev.drover.simulator.report.ScenarioReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how many seconds {@code priority-fencing-power-check} saves in a scenario. */
class PowerCheckScenarioTest {
  /** Lets both delays coincide for a node that has lost power. */
  private static final String RETURN_RULE =
      """
      import dev.drover.model.fact.*;

      rule "Every unclean node has node-return-timeout to come back"
      when
        ClusterOption(name == "node-return-timeout", millis() > 0, $time : millis())
        Unclean($n : node)
      then
        insertLogical(new FencingDelay($n, $time / 1000));
      end
      """;

  private static final String SCENARIO =
      """
      scenario: power-check
      cluster:
        options: {priority-fencing-delay: 15s, priority-fencing-power-check: %s, node-return-timeout: %s}
        nodes: [a, b]
        resources:
          - {primitive: first, agent: "stonith:fence_ipmilan", parameters: {pcmk_host_list: a, pcmk_delay_base: 4s}}
          - {primitive: second, agent: "stonith:fence_apc", parameters: {pcmk_host_list: a}}
          - {primitive: web, agent: "ocf:pacemaker:Dummy", options: {priority: 10}}
        constraints:
          - {locate: web, on: a, score: 10}
      steps:
        - then: [{runs: web, on: a}]
        - when: [%s]
        - when: [%s]
          then: [{happens: fence a}, {runs: web, on: b}]
      """;

  private static Scheduler scheduler;

  @BeforeAll
  static void loadRules(@TempDir Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(Path.of("rules"))) {
      for (Path file : files.toList()) {
        Files.copy(file, folder.resolve(file));
      }
    }
    Files.writeString(folder.resolve("rules/2-fence/return.drl"), RETURN_RULE);
    scheduler = SchedulerLoader.create(folder.resolve("rules"));
  }

  private static long failoverSeconds(
      boolean hasPowerCheck, String returnTimeout, String before, String events)
      throws InputException {
    String text = SCENARIO.formatted(hasPowerCheck, returnTimeout, before, events);
    List<StepReport> steps =
        ScenarioSimulator.run(
            TestPlanners.explaining(scheduler), ScenarioReader.read(text, "test", Path.of(".")));
    assertTrue(
        steps.stream().allMatch(StepReport::holds), () -> ScenarioReport.of("test", steps, false));
    return Duration.between(steps.get(2).startTime(), steps.get(2).endTime()).toSeconds();
  }

  private static long savedSeconds(String returnTimeout, String before, String events)
      throws InputException {
    return failoverSeconds(false, returnTimeout, before, events)
        - failoverSeconds(true, returnTimeout, before, events);
  }

  @ParameterizedTest
  @CsvSource({
    "leader: rechecks,           loses-power: a,     15",
    "leader: rechecks,           stops-answering: a, 0",
    "fence-device-fails: first, loses-power: a,     15"
  })
  void skipsTheDelayOnlyIfTheDeviceReportsOff(String before, String event, long seconds)
      throws InputException {
    assertEquals(seconds, savedSeconds("0s", before, event));
  }

  @ParameterizedTest
  @CsvSource({"5s, 10", "15s, 0", "20s, 0"})
  void keepsTheTimeForANodeToReturn(String returnTimeout, long seconds) throws InputException {
    assertEquals(seconds, savedSeconds(returnTimeout, "leader: rechecks", "loses-power: a"));
  }
}
