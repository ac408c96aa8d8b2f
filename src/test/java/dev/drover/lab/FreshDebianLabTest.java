package dev.drover.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.drover.lab.LabProgram.Result;
import dev.drover.levels.TestLevel;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests that a new user gets a running service from {@code docs/quick-start.md}, and a validator
 * from {@code docs/validator.md}. To run their commands on fresh machines takes minutes, so this
 * happens only with {@code -Ddrover.lab}.
 */
class FreshDebianLabTest {
  private static final String SYSTEM_PROPERTY = "drover.lab";
  private static final int MAX_COMMANDS = 12;

  @Test
  @Tag(TestLevel.REAL)
  void quickStartIsShort() throws Exception {
    LabProgram.requirePython();
    Result result = LabProgram.run(Map.of(), "bin/follow-page", "--list", "docs/quick-start.md");
    assertEquals(0, result.exitCode(), result.output());
    List<String> commands = result.output().lines().toList();
    assertTrue(commands.size() <= MAX_COMMANDS, result.output());
    // A command for both machines is typed twice.
    int beforeSwitchover =
        commands.stream()
            .takeWhile(command -> !command.contains("resource switchover"))
            .mapToInt(command -> command.startsWith("both#") ? 2 : 1)
            .sum();
    assertTrue(beforeSwitchover + 1 <= 10, result.output());
    assertTrue(commands.get(0).startsWith("both# apt-get install"), result.output());
  }

  @Test
  @Timeout(60 * 60)
  @Tag(TestLevel.LAB)
  void quickStartWorksOnFreshMachines() throws Exception {
    boolean isRequested = System.getProperty(SYSTEM_PROPERTY) != null;
    if (!isRequested) {
      System.out.println(
          "fresh machines are skipped: they take minutes; -D" + SYSTEM_PROPERTY + " runs them");
    }
    assumeTrue(isRequested, "not asked for with -D" + SYSTEM_PROPERTY);
    Result result = LabProgram.run(Map.of(), "fresh-debian");
    LabProgram.skipIfLabCannotRun(result);
    System.out.println(result.output());
    assertEquals(0, result.exitCode(), result.output());
    assertTrue(
        result.output().contains("ok: the validator was never active twice"), result.output());
  }

  @Test
  @Tag(TestLevel.REAL)
  void rejectsAnUnknownOption() throws Exception {
    Result result = LabProgram.run(Map.of(), "fresh-debian", "--earthquake");
    assertEquals(64, result.exitCode(), result.output());
    assertTrue(result.output().contains("`--earthquake` is not known"), result.output());
  }
}
