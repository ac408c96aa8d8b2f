package dev.drover.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.levels.TestLevel;
import java.io.PrintWriter;
import java.io.StringWriter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs tests as users wrote them for release 0.2.0, with its steps, keys and reasons. */
@Tag(TestLevel.SWEEPS)
class TestsOfSecondReleaseTest {
  @Test
  void allStillPass() {
    StringWriter output = new StringWriter();
    PrintWriter writer = new PrintWriter(output);
    int exitCode = Drover.run(writer, writer, "test", "src/test/resources/formats/tests-2");
    assertEquals(0, exitCode, output::toString);
    assertTrue(output.toString().contains("\n27 scenarios passed"), output::toString);
  }
}
