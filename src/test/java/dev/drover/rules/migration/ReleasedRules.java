package dev.drover.rules.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Unpacks the rules of the releases, which only the history of the project has. */
final class ReleasedRules {
  private static final String FIND_COMMIT =
      """
      . src/test/releases/releases.sh
      commit=$(printf '%s\\n' "${releases[@]}" | sed -n "s/^$0=//p")
      """;

  private static final Map<String, Path> FOLDERS = new ConcurrentHashMap<>();

  private ReleasedRules() {}

  /** Returns the rules of a version. Skips the test if the checkout does not have its commit. */
  static Path folder(String version) {
    return FOLDERS.computeIfAbsent(version, ReleasedRules::unpack);
  }

  private static Path unpack(String version) {
    try {
      assertThat(run("test -n \"$commit\"", version, "")).as("%s is a release", version).isTrue();
      assumeTrue(
          run("git cat-file -e \"$commit:rules\"", version, ""),
          "needs the commit of release " + version + ", which this checkout does not have");
      Path folder = Files.createTempDirectory(Path.of("target"), "rules-" + version + "-");
      String script = "git archive \"$commit:rules\" | tar -x -C \"$1\"";
      assertThat(run(script, version, folder.toString())).as(script).isTrue();
      return folder;
    } catch (IOException failure) {
      throw new UncheckedIOException(failure);
    }
  }

  private static boolean run(String script, String version, String folder) throws IOException {
    return new ProcessBuilder("bash", "-o", "pipefail", "-c", FIND_COMMIT + script, version, folder)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .start()
            .onExit()
            .join()
            .exitValue()
        == 0;
  }
}
