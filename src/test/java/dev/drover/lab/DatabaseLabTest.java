package dev.drover.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.drover.lab.LabProgram.Result;
import dev.drover.levels.TestLevel;
import java.io.IOException;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the lab's databases. The real ones take minutes, so they only run with {@code
 * -Ddrover.lab}.
 */
class DatabaseLabTest {
  @Test
  @Tag(TestLevel.REAL)
  void verdictsReportEachKindOfFault() throws Exception {
    LabProgram.requirePython();
    Result result = LabProgram.run(Map.of(), "lib/self-test-database");
    assertEquals(0, result.exitCode(), result.output());
  }

  @Test
  @Tag(TestLevel.REAL)
  void listsTheDatabasesWhenOneIsUnknown() throws Exception {
    Result result = runOnce("sqlite");
    assertEquals(64, result.exitCode(), result.output());
    assertTrue(
        result.output().contains("no database `sqlite`; there are: galera mariadb "),
        result.output());
  }

  @ParameterizedTest
  @ValueSource(strings = {"postgresql", "postgresql-sync", "redis", "mariadb", "galera"})
  @Timeout(20 * 60)
  @Tag(TestLevel.LAB)
  void passesAllSteps(String database) throws Exception {
    assumeTrue(System.getProperty("drover.lab") != null, "not requested with -Ddrover.lab");
    Result result = runOnce(database);
    LabProgram.skipIfLabCannotRun(result);
    assertEquals(0, result.exitCode(), result.output());
    assertTrue(result.output().contains("\"step\": \"return\""), result.output());
  }

  private static Result runOnce(String database) throws IOException, InterruptedException {
    return LabProgram.run(
        Map.of(), "run", "--stack", "drover", "--database", database, "--runs", "1");
  }
}
