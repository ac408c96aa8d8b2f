package dev.drover.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.lab.LabProgram.Result;
import dev.drover.levels.TestLevel;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the shipped agent and checks for PostgreSQL with real servers, if they are installed. */
@Tag(TestLevel.REAL)
class PostgresqlRejoinTest {
  @Test
  @Timeout(30 * 60)
  void passesAllCases() throws Exception {
    Result result = LabProgram.run(Map.of(), "postgresql/run");
    LabProgram.skipIfLabCannotRun(result);
    assertEquals(0, result.exitCode(), result.output());
    assertThat(result.output()).contains("passed: ");
  }
}
