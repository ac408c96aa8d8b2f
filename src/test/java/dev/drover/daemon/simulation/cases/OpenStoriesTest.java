package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.SavedStory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the stories of known faults as expected failures. */
class OpenStoriesTest {
  static List<Path> stories() throws IOException {
    return SavedStory.filesIn("open");
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("stories")
  void storyStillShowsItsFault(Path file) throws IOException {
    SavedStory story = SavedStory.read(file);

    assertThat(story.hasKnownFault())
        .withFailMessage("%s needs a line `# expected GUARANTEE: TEXT`", file)
        .isTrue();
    assertThat(story.run().problems())
        .as(
            "If the fault is fixed, move the story to regressions; otherwise try `src/test/simulation/run reseed %s`",
            file)
        .isEmpty();
  }
}
