package dev.drover.daemon.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class SavedStoryTest {
  private static final String ONE_NODE = "seed 1, members 1, workers 0\n";
  private static final List<String> TRACE =
      List.of(
          "1.000 n1: boots",
          "2.000 story: 2s restart n1",
          "3.000 n1: stop web",
          "8.000 n1: stop db",
          "9.000 n2: start web");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          "n2: * web"                      | true
          "web * n2"                       | false
          "boots"                          | false
          "stop web"; "start web"          | true
          "start web"; "stop web"          | false
          "start web"; "start web"         | false
          "stop"; "start" within 1s        | true
          "stop web"; "start" within 5.9s  | false
          """)
  void marksAreReachedInOrderAfterTheFirstStep(String lines, boolean isReached) {
    List<Mark> marks =
        Stream.of(lines.split("; ")).map(line -> Mark.parse("reaches " + line)).toList();

    assertThat(Mark.findMissed(marks, TRACE).isEmpty()).isEqualTo(isReached);
  }

  @Test
  void markThatMatchesEverythingIsRejected() {
    assertThatThrownBy(() -> Mark.parse("reaches \"*\"")).hasMessageContaining("every event");
  }

  @Test
  void droppedStepsAndMissedMarkAreProblems() {
    String steps =
        """
        20s on "agent: stop web" show-status subject
        20s on fencing restart n1
        21s standby n1 for 5s
        22s wipe-disk n1
        reaches "n1: agent: stop web"
        reaches "show-status subject (n1)" within 0s
        reaches "agent: promote"
        """;

    assertThat(new SavedStory(ONE_NODE + steps).run().problems())
        .containsExactly(
            "the step `22s wipe-disk n1` was dropped, because the other members could not replace that log",
            "the step `20s on fencing restart n1` was dropped, because its trigger did not occur",
            "the mark `reaches \"agent: promote\"` was missed");
  }

  @Test
  void reseedingLeavesAStoryWithAViolationUnchanged(@TempDir Path directory) throws IOException {
    String text = ONE_NODE + "1s expect-running n1 web\n";
    Path file = Files.writeString(directory.resolve("violation.story"), text);

    int exitCode =
        new CommandLine(new Reseed())
            .setOut(new PrintWriter(Writer.nullWriter()))
            .execute(file.toString());

    assertThat(exitCode).isEqualTo(1);
    assertThat(file).hasContent(text);
  }
}
