package dev.drover.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.drover.lab.LabProgram.Result;
import dev.drover.levels.TestLevel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests {@code bin/measure}, which computes outages from the recorded answers of a service. The
 * event happens after 10 s.
 */
@Tag(TestLevel.REAL)
class MeasureTest {
  private static final long EVENT_MS = 10_000;

  @TempDir private Path runFolder;
  private final StringBuilder answers = new StringBuilder();

  @BeforeEach
  void requirePython() {
    LabProgram.requirePython();
  }

  @Test
  void movedMeasuresUntilAnotherNodeAnswers() throws Exception {
    addAnswer(9_990, "node1 7");
    addAnswer(10_500, "node1 7");
    addLostAttempt(10_600);
    addLostAttempt(10_700);
    addAnswer(12_000, "node1 8");
    addAnswer(12_500, "node2 9");
    addAnswer(12_600, "node2 9");
    JsonNode measured = measure("moved", 90);
    assertEquals("ok", measured.get("verdict").asText());
    assertEquals(2000, measured.get("outage_ms").asDouble());
    assertEquals(2, measured.get("lost").asInt());
    assertEquals("node2", measured.get("detail").get("to").asText());
  }

  @Test
  void restartedMeasuresUntilAnotherProcessAnswers() throws Exception {
    addAnswer(9_990, "node1 7");
    addAnswer(10_010, "node1 7");
    addAnswer(10_400, "node1 8");
    assertEquals(390, measure("restarted", 60).get("outage_ms").asDouble());
  }

  @Test
  void backMeasuresFromTheEvent() throws Exception {
    addLostAttempt(10_100);
    addAnswer(14_000, "node2 3");
    assertEquals(4001, measure("back", 60).get("outage_ms").asDouble());
  }

  @Test
  void reportsAServiceThatDidNotMove() throws Exception {
    addAnswer(9_990, "node1 7");
    addAnswer(12_000, "node1 8");
    JsonNode measured = measure("moved", 30);
    assertEquals("not moved within 30 s", measured.get("verdict").asText());
    assertEquals(true, measured.get("outage_ms").isNull());
  }

  @Test
  void steadyMeasuresTheLongestGapAndNeedsAnswersAtTheEnd() throws Exception {
    addAnswer(9_000, "node1 7");
    addAnswer(10_200, "node1 7");
    addAnswer(14_800, "node1 7");
    JsonNode measured = measure("steady", 5);
    assertEquals("ok", measured.get("verdict").asText());
    assertEquals(4600, measured.get("outage_ms").asDouble());
    assertEquals("no service at the end", measure("steady", 6).get("verdict").asText());
  }

  @Test
  void keptFailsWhenAnotherNodeAnswers() throws Exception {
    addAnswer(9_990, "node1 7");
    addAnswer(14_800, "node1 7");
    assertEquals("ok", measure("kept", 5).get("verdict").asText());
    addAnswer(14_900, "node2 9");
    assertEquals("restarted on node2", measure("kept", 5).get("verdict").asText());
    assertEquals("ok", measure("steady", 5).get("verdict").asText());
  }

  @Test
  void reportsAnOutageThatExceedsItsLimit() throws Exception {
    addAnswer(9_990, "node1 7");
    addAnswer(12_000, "node2 9");
    assertEquals("ok", measure("moved", 5, "3").get("verdict").asText());
    JsonNode measured = measure("moved", 5, "1.5");
    assertEquals("unavailable for 2.0 s, expected 1.5 s at most", measured.get("verdict").asText());
    assertEquals(2010, measured.get("outage_ms").asDouble());
  }

  @Test
  void nothingFailsWhenANodeAnswers() throws Exception {
    addAnswer(9_990, "node1 7");
    addLostAttempt(11_000);
    assertEquals("ok", measure("nothing", 30).get("verdict").asText());
    addAnswer(12_000, "node2 9");
    assertEquals("answered by node2", measure("nothing", 30).get("verdict").asText());
  }

  @Test
  void reportsFencedAndResetNodes() throws Exception {
    addAnswer(9_990, "node1 7");
    addAnswer(12_000, "node2 9");
    Files.writeString(
        runFolder.resolve("power"),
        """
        10000000000 10100000000 lab off node1 ok
        11000000000 11200000000 10.90.0.2 off node1 ok
        11300000000 11400000000 10.90.0.3 off node2 error the switch is jammed
        11500000000 11600000000 watchdog off node3 ok
        11600000000 11700000000 watchdog on node3 ok
        """);
    JsonNode detail = measure("moved", 90).get("detail");
    assertEquals("[[\"node1\",1200]]", detail.get("fenced").toString());
    assertEquals("[[\"node3\",1600]]", detail.get("reset").toString());
  }

  private void addAnswer(long begin, String server) {
    addAttempt(begin, server);
  }

  private void addLostAttempt(long begin) {
    addAttempt(begin, "-");
  }

  /** Adds an attempt that took one millisecond. */
  private void addAttempt(long begin, String answer) {
    answers.append(begin * 1_000_000L).append(' ').append((begin + 1) * 1_000_000L);
    answers.append(' ').append(answer).append('\n');
  }

  private JsonNode measure(String expect, int seconds, String... maxOutage) throws Exception {
    Path answersFile = Files.writeString(runFolder.resolve("answers"), answers);
    Path traceFile = Files.writeString(runFolder.resolve("trace"), "");
    Path powerFile = runFolder.resolve("power");
    if (!Files.exists(powerFile)) {
      Files.writeString(powerFile, "");
    }
    String event = String.valueOf(EVENT_MS * 1_000_000L);
    List<String> arguments =
        new ArrayList<>(List.of(expect, String.valueOf(seconds), event, event, "node1", "7"));
    arguments.addAll(List.of(maxOutage));
    Result result =
        LabProgram.run(
            Map.of(
                "ANSWERS",
                answersFile.toString(),
                "TRACE",
                traceFile.toString(),
                "LAB_RUN",
                runFolder.toString()),
            "bin/measure",
            arguments.toArray(String[]::new));
    assertEquals(0, result.exitCode(), result.output());
    return new ObjectMapper().readTree(result.output());
  }
}
