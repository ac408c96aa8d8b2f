package dev.drover.daemon.simulation.reverts;

import dev.drover.executor.process.TimeLimitedProgram;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/** A patch that removes one fix from the Java sources, and names the test that must then fail. */
record Revert(String patch, RegressionCase test) {
  private static final Path DIRECTORY = Path.of("src/test/reverts");

  static List<Path> files() throws IOException {
    try (Stream<Path> files = Files.list(DIRECTORY)) {
      return files.sorted().toList();
    }
  }

  static Revert read(Path file) throws IOException {
    String patch = Files.readString(file);
    List<String> tests = valuesAfter("Fails: ", patch);
    if (tests.size() != 1) {
      throw new IOException(
          "%s names %d tests, expected one line `Fails: STORY` or `Fails: CLASS#METHOD`"
              .formatted(file, tests.size()));
    }
    return new Revert(patch, new RegressionCase(tests.get(0)));
  }

  private static List<String> valuesAfter(String prefix, String patch) {
    return patch
        .lines()
        .filter(line -> line.startsWith(prefix))
        .map(line -> line.substring(prefix.length()))
        .toList();
  }

  /**
   * Compiles patched copies of the sources into a directory; returns false if that is impossible.
   */
  boolean compileInto(Path directory) throws Exception {
    List<String> arguments =
        new ArrayList<>(
            List.of("-proc:none", "-parameters", "-encoding", "UTF-8", "-d", directory.toString()));
    for (String source : valuesAfter("+++ b/", patch)) {
      if (!Files.exists(Path.of(source))) {
        return false;
      }
      Path copy = directory.resolve(source);
      Files.createDirectories(copy.getParent());
      Files.copy(Path.of(source), copy);
      arguments.add(copy.toString());
    }
    List<String> apply = List.of("patch", "--force", "--strip=1", "--directory=" + directory);
    return TimeLimitedProgram.run(
                    apply, patch.getBytes(StandardCharsets.UTF_8), Duration.ofMinutes(1))
                .exitCode()
            == 0
        && ToolProvider.getSystemJavaCompiler()
                .run(null, null, null, arguments.toArray(String[]::new))
            == 0;
  }
}
