package dev.drover.format.cib;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Finds the inputs of Pacemaker's scheduler cases. */
public final class ConformanceCases {
  private static final Path INPUTS = Path.of("../shared/conformance/inputs");

  private ConformanceCases() {}

  /** Returns all inputs, or skips the test if there are no cases beside the project. */
  public static List<Path> inputs() throws IOException {
    assumeTrue(Files.isDirectory(INPUTS), "there are no cases in " + INPUTS);
    try (Stream<Path> files = Files.list(INPUTS)) {
      return files.filter(Files::isRegularFile).sorted().toList();
    }
  }
}
