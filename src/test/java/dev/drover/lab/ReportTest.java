package dev.drover.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.levels.TestLevel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code report}, which creates a table from the results of lab runs. */
@Tag(TestLevel.REAL)
class ReportTest {
  private static final String RUN_RESULT =
      """
      {"scenario": "%s", "stack": "%s", "nodes": 2, "active_twice": %d, "outage_ms": %s, \
      "lost": 1, "verdict": "%s", "detail": {"fenced": %s}}
      """;

  @TempDir private Path folder;

  @BeforeEach
  void requirePython() {
    LabProgram.requirePython();
  }

  @Test
  void comparesStacksAndReportsEveryFailure() throws Exception {
    Path file =
        Files.writeString(
            folder.resolve("runs"),
            RUN_RESULT.formatted("off", "one", 0, "1000.4", "ok", "[[\"node1\", 900]]")
                + RUN_RESULT.formatted("off", "one", 0, "3000", "ok", "[[\"node1\", 900]]")
                + RUN_RESULT.formatted("off", "one", 0, "1200", "ok", "[[\"node1\", 900]]")
                + RUN_RESULT.formatted("off", "two", 1, "500", "ok", "[]")
                + RUN_RESULT.formatted("off", "two", 0, "null", "not moved within 90 s", "[]")
                + RUN_RESULT.formatted("boot-alone", "two", 0, "null", "ok", "[]")
                + RUN_RESULT
                    .formatted("flap", "two", 0, "80", "ok", "[]")
                    .replace("\"lost\": 1", "\"lost\": 0")
                + RUN_RESULT
                    .formatted("off", "two", 0, "900", "ok", "[]")
                    .replace("{\"scenario\"", "{\"workload\": \"full\", \"scenario\"")
                + RUN_RESULT
                    .formatted("off", "two", 0, "700", "ok", "[]")
                    .replace("{\"scenario\"", "{\"witness\": true, \"scenario\""));
    assertEquals(
        """
        | scenario | nodes | one | two |
        |---|---|---|---|
        | boot-alone | 2 |  | no service (1) |
        | flap | 2 |  | 0 / **0** / 0 (1) |
        | off | 2 | 1000 / **1200** / 3000 (3), fenced 3 | 500 / **500** / 500 (2), \
        **not as expected** 1, **active twice** 1 |
        | off | 2 and a witness |  | 700 / **700** / 700 (1) |
        | off (full) | 2 |  | 900 / **900** / 900 (1) |
        """,
        LabProgram.run(Map.of(), "report", file.toString()).output());
  }

  @Test
  void comparesDroverWithPacemakerAmongOtherStacks() throws Exception {
    String runs =
        RUN_RESULT.formatted("off", "drover", 0, "1000", "ok", "[]")
            + RUN_RESULT.formatted("off", "pacemaker", 0, "4000", "ok", "[]")
            + RUN_RESULT
                .formatted("off", "keepalived", 0, "500", "address on two nodes", "[]")
                .replace("\"lost\"", "\"address_twice\": 1, \"lost\"");
    Path file =
        Files.writeString(
            folder.resolve("runs"),
            runs.replace("\"lost\"", "\"fencing_delay\": \"15s\", \"lost\""));
    assertEquals(
        """
        | scenario | nodes | drover | keepalived | pacemaker | ratio |
        |---|---|---|---|---|---|
        | off | 2, fencing delay 15s | 1000 / **1000** / 1000 (1) | 500 / **500** / 500 (1), \
        **not as expected** 1, **address on two nodes** 1 | 4000 / **4000** / 4000 (1) | 0.25 |
        """,
        LabProgram.run(Map.of(), "report", file.toString()).output());
  }

  @Test
  void comparesTheStepsOfDatabases() throws Exception {
    String step =
        """
        {"database": "redis", "step": "%s", "stack": "%s", "verdict": "%s", "outage_ms": %s, "lost_writes": %s}
        """;
    Path file =
        Files.writeString(
            folder.resolve("steps"),
            step.formatted("start", "drover", "no write succeeds", null, null)
                + step.formatted("off", "drover", "ok", 2000, 1)
                + step.formatted("off", "drover", "node2 does not follow node3", 4000, 2)
                + step.formatted("off", "pacemaker", "ok", 12000, 0));
    assertEquals(
        """
        | database | step | drover | pacemaker | ratio |
        |---|---|---|---|---|
        | redis | start | 0/1, no writes, lost 0 |  | – |
        | redis | off | 1/2, 2.0 / **3.0** / 4.0, lost 3 | 1/1, 12.0 / **12.0** / 12.0, lost 0 | 0.25 |
        """,
        LabProgram.run(Map.of(), "report", file.toString()).output());
  }
}
