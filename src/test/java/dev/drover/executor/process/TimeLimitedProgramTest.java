package dev.drover.executor.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class TimeLimitedProgramTest {
  private static String print(String format, int maxCharacters) throws Exception {
    return TimeLimitedProgram.run(
            List.of("printf", format),
            new byte[0],
            Duration.ofMinutes(1),
            maxCharacters,
            process -> false)
        .output();
  }

  @Test
  void replacesBytesThatAreNotUtf8() throws Exception {
    assertThat(print("Zutritt f\\374r Befugte", 100)).isEqualTo("Zutritt f\ufffdr Befugte");
  }

  @Test
  void limitsCharactersRatherThanBytes() throws Exception {
    assertThat(print("\\342\\202\\254".repeat(5), 3)).isEqualTo("€€€");
  }
}
