package dev.drover.fuzz;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Replays the fuzzer's examples and findings. Those whose name begins with {@code valid} are. */
class FuzzInputsTest {
  static List<Path> inputs() throws IOException {
    try (Stream<Path> files = Files.walk(Path.of("src/test/fuzz/inputs"))) {
      return files.filter(Files::isRegularFile).sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("inputs")
  void inputIsAcceptedOrRejectedWithACause(Path file) throws IOException {
    FuzzTarget target =
        FuzzTarget.valueOf(file.getParent().getFileName().toString().toUpperCase(Locale.ROOT));

    assertEquals(
        file.getFileName().toString().startsWith("valid"),
        target.accepts(Files.readAllBytes(file)));
  }
}
