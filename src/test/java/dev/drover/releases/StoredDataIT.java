package dev.drover.releases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.levels.TestLevel;
import dev.drover.transport.TestPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Opens the data directories, backups and recordings that releases have written, with real daemons
 * and the real launcher. {@code src/test/releases/stored-data} does the work.
 */
@Isolated
@Tag(TestLevel.REAL)
class StoredDataIT {
  private static final Path DATA = Path.of("src/test/releases/data");
  private static final int JOBS = 2;
  private static final int PORTS_PER_JOB = 2;
  private static final int MAX_MINUTES = 20;

  static List<String> releases() throws IOException {
    try (Stream<Path> folders = Files.list(DATA)) {
      return folders.map(folder -> folder.getFileName().toString()).sorted().toList();
    }
  }

  @ParameterizedTest
  @MethodSource("releases")
  void dataOpensAndLeadsToTheSameActions(String release, @TempDir Path folder) throws Exception {
    Path output = folder.resolve("output");
    Process check =
        new ProcessBuilder(
                "src/test/releases/stored-data",
                "check",
                DATA.toString(),
                release,
                "--jobs=" + JOBS,
                "--port=" + TestPorts.reserve(JOBS * PORTS_PER_JOB))
            .redirectErrorStream(true)
            .redirectOutput(output.toFile())
            .start();
    try {
      boolean hasEnded = check.waitFor(MAX_MINUTES, TimeUnit.MINUTES);

      assertThat(hasEnded && check.exitValue() == 0).as(Files.readString(output)).isTrue();
    } finally {
      check.descendants().forEach(ProcessHandle::destroyForcibly);
      check.destroyForcibly();
    }
  }
}
