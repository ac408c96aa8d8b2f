package dev.drover.format;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ChangeMarksTest {
  @Test
  void marksOnlyTheLinesThatDiffer() {
    assertThat(ChangeMarks.of("a\nb\nc\nd\ne\n", "a\nx\nc\ne\nf\n"))
        .isEqualTo("  a\n- b\n+ x\n  c\n- d\n  e\n+ f\n");
  }

  @Test
  void widerColumnIsNoChange() {
    assertThat(ChangeMarks.of("start web  a\n", "start web     a\nstart mailer  b\n"))
        .isEqualTo("  start web     a\n+ start mailer  b\n");
  }

  @Test
  void bothTextsCanBeReadFromTheMarks() {
    SplittableRandom random = new SplittableRandom(1);
    // The last texts are too long for a full comparison.
    for (int length : new int[] {0, 1, 2, 5, 20, 100, 3000}) {
      String earlier = randomText(random, length);
      String present = randomText(random, length + 1);
      String marked = ChangeMarks.of(earlier, present);
      assertThat(without('+', marked)).isEqualTo(earlier);
      assertThat(without('-', marked)).isEqualTo(present);
    }
  }

  private static String randomText(SplittableRandom random, int lines) {
    return IntStream.range(0, lines)
        .mapToObj(line -> "line " + random.nextInt(4) + "\n")
        .collect(Collectors.joining());
  }

  private static String without(char mark, String marked) {
    return marked
        .lines()
        .filter(line -> line.charAt(0) != mark)
        .map(line -> line.substring(2) + "\n")
        .collect(Collectors.joining());
  }
}
