package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.Story;
import dev.drover.daemon.simulation.Violation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the stories of known faults as expected failures. */
class OpenStoriesTest {
  private static final Pattern EXPECTATION = Pattern.compile("(?m)^# expected (\\S+): (.+)$");

  static List<Path> stories() throws IOException {
    try (Stream<Path> files = Files.list(Path.of("src/test/simulation/open"))) {
      return files.filter(file -> file.toString().endsWith(".txt")).sorted().toList();
    }
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("stories")
  void storyStillShowsItsFault(Path file) throws IOException {
    String text = Files.readString(file);
    Optional<Violation> violation = Story.parse(text).run(line -> {});

    assertThat(violation)
        .withFailMessage(
            "%s passes. If its fault is fixed, move it to regressions/NAME.story; otherwise repair its steps.",
            file)
        .isPresent();
    Matcher expected = EXPECTATION.matcher(text);
    assertThat(expected.find())
        .withFailMessage(
            "%s needs a line `# expected GUARANTEE: TEXT` for `%s`",
            file, violation.get().getMessage())
        .isTrue();
    assertThat(violation.get())
        .as(file.toString())
        .hasMessageStartingWith(expected.group(1) + " at ")
        .hasMessageContaining(expected.group(2));
  }
}
