package dev.drover.format.cib;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Finds the inputs of Pacemaker's scheduler cases, in the same directory as {@code .ci/run}. */
public final class ConformanceCases {
  private static final String VARIABLE = "DROVER_PACEMAKER_CASES";
  private static final Path DEFAULT_INPUTS = Path.of("../shared/conformance/inputs");

  private ConformanceCases() {}

  /** Returns all inputs. Skips the test if no directory is set, and the default one is missing. */
  public static List<Path> inputs() throws IOException {
    String directory = System.getenv(VARIABLE);
    if (directory != null && !directory.isEmpty()) {
      return filesIn(Path.of(directory, "inputs"));
    }
    assumeTrue(
        Files.isDirectory(DEFAULT_INPUTS),
        "there are no cases in " + DEFAULT_INPUTS + ", and " + VARIABLE + " is not set");
    return filesIn(DEFAULT_INPUTS);
  }

  private static List<Path> filesIn(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.filter(Files::isRegularFile).sorted().toList();
    }
  }
}
