package dev.drover.executor.systemd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.executor.process.ProgramRunner;
import dev.drover.executor.process.ProgramRunner.ProgramResult;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class UnitJournalTest {
  private final List<List<String>> commands = new ArrayList<>();

  private List<String> read(String unit, @Nullable Instant until, int exitCode, String output) {
    List<String> lines = new ArrayList<>();
    ProgramRunner journalctl =
        (program, whenEnded) -> {
          commands.add(program.command());
          whenEnded.accept(
              new ProgramResult(ProgramResult.EndKind.EXITED, exitCode, output, "", Duration.ZERO));
          return () -> {};
        };
    new UnitJournal(journalctl).read(unit, until, lines::addAll);
    return lines;
  }

  @Test
  void oldestEntryComesFirstAndKeepsTheOrderOfItsLines() {
    assertThat(read("a.service", Instant.ofEpochSecond(50), 0, "last\nfirst\n  one\n  two\n"))
        .containsExactly("first", "  one", "  two", "last");
    assertThat(commands.get(0)).contains("--unit=a.service", "--reverse", "--until=@50");
  }

  @Test
  void linesAreLimitedInNumberAndLength() {
    String output =
        IntStream.range(0, 100)
            .mapToObj(number -> number + "x".repeat(5000))
            .collect(Collectors.joining("\n"));

    List<String> lines = read("a.service", null, 0, output);

    assertThat(lines).hasSize(15).allSatisfy(line -> assertThat(line).hasSize(2000));
    assertThat(lines.get(14)).startsWith("0x");
  }

  @Test
  void patternSelectsNoOtherUnits() {
    assertThat(read("*.service", null, 0, "of another unit")).isEmpty();
    assertThat(commands).isEmpty();
  }

  @Test
  void failedQueryGivesNoLines() {
    assertThat(read("a.service", null, 1, "an error")).isEmpty();
  }
}
