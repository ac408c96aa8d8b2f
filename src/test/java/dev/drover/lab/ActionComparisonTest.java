package dev.drover.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.lab.LabProgram.Result;
import dev.drover.levels.TestLevel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests {@code bin/compare-actions}, which compares the actions of a simulation with the events of
 * a live cluster.
 */
@Tag(TestLevel.REAL)
class ActionComparisonTest {
  /** The start depends on the fencing through a pseudo action. The stop depends on nothing. */
  private static final String SIMULATED =
      """
      {"steps": [{"step": "power-cut", "decisions": [{"decision": {
        "currentStatus": {"resources": [
          {"id": "web", "activeOn": {"b": "started"}}, {"id": "spare"}]},
        "actions": [
          {"id": 1, "kind": "fence", "task": "stonith", "node": "a"},
          {"id": 2, "kind": "pseudo", "task": "stopped", "resource": "site", "after": [1]},
          {"id": 3, "kind": "resource", "task": "start", "resource": "web", "node": "b", "after": [2]},
          {"id": 4, "kind": "resource", "task": "stop", "resource": "spare", "node": "b"}],
        "executed": [{"action": 4}, {"action": 1}, {"action": 2}, {"action": 3}]}}]}]}
      """;

  private static final String STOP =
      "spare on b: stop requested (node availability)\nspare on b: stop succeeded\n";
  private static final String FENCE =
      "a: fencing requested (reboot, it is lost)\na: fencing succeeded (reboot, off and on)\n";
  private static final String START = "web on b: start requested\nweb on b: start succeeded\n";

  @TempDir private Path folder;

  @BeforeEach
  void requirePython() {
    LabProgram.requirePython();
  }

  @Test
  void acceptsAnyOrderOfIndependentActions() throws Exception {
    assertSame(STOP + FENCE + START);
    assertSame(FENCE + START + STOP);
    assertSame(
        "fencing a done: by power in 80 ms; because peer is no longer part of the cluster; b continues alone\n"
            + STOP
            + START);
  }

  @Test
  void reportsAnActionThatStartedTooEarly() throws Exception {
    assertDifferent(START + FENCE + STOP, "live `start web on b` began before `fence a` had ended");
    assertDifferent(
        "a: fencing requested (reboot, it is lost)\n"
            + START
            + "a: fencing succeeded (reboot, off)\n"
            + STOP,
        "live `start web on b` began before `fence a` had ended");
  }

  @Test
  void reportsMissingAndAdditionalActions() throws Exception {
    assertDifferent(FENCE + START, "only simulated: stop spare on b");
    assertDifferent(STOP + FENCE + START + START, "only live: start web on b");
  }

  @Test
  void failsWhenAStepWasNotReached() throws Exception {
    Result result = compare("", "");
    assertEquals(1, result.exitCode(), result.output());
    assertTrue(result.output().contains("power-cut: NOT REACHED"), result.output());
  }

  @Test
  void reportsAResourceThatRunsOnAnotherNode() throws Exception {
    Result result = compare(STOP + FENCE + START, "power-cut 0 web=a spare=-\n");
    assertEquals(1, result.exitCode(), result.output());
    assertTrue(
        result.output().contains("! `web` runs on `b` simulated, `a` served live"),
        result.output());
    assertFalse(result.output().contains("`spare`"), result.output());
  }

  private void assertSame(String eventLines) throws Exception {
    Result result = compare(eventLines, "power-cut 0 web=b spare=-\n");
    assertEquals(0, result.exitCode(), result.output());
    assertTrue(result.output().contains("power-cut: the same 3 actions"), result.output());
    assertFalse(result.output().contains("!"), result.output());
  }

  private void assertDifferent(String eventLines, String difference) throws Exception {
    Result result = compare(eventLines, "power-cut 0\n");
    assertEquals(1, result.exitCode(), result.output());
    assertTrue(result.output().contains("! " + difference), result.output());
  }

  private Result compare(String eventLines, String steps) throws Exception {
    Path simulated = Files.writeString(folder.resolve("simulated"), SIMULATED);
    Path events =
        Files.writeString(
            folder.resolve("events"),
            eventLines.replaceAll("(?m)^(?=.)", "7 2026-01-01T00:00:00.1Z "));
    Path stepsFile = Files.writeString(folder.resolve("steps"), steps);
    return LabProgram.run(
        Map.of(),
        "bin/compare-actions",
        "compare",
        simulated.toString(),
        events.toString(),
        stepsFile.toString());
  }
}
