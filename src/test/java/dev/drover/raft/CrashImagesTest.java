package dev.drover.raft;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.levels.TestLevel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Runs each {@link CrashScene} in a process whose file operations are announced. Needs gcc. */
@Tag(TestLevel.SLOW)
class CrashImagesTest {
  private static final Path REPORTS = Path.of("target", "crash-images");

  @TempDir Path root;

  @ParameterizedTest
  @EnumSource
  void memberKeepsItsAcknowledgedEntriesAndRejoinsFromEachImage(CrashScene.Kind kind)
      throws Exception {
    Files.createDirectories(REPORTS);
    Path library = root.resolve("announce-operations.so");
    run(
        "gcc",
        new ProcessBuilder(
            "gcc",
            "-shared",
            "-fPIC",
            "-Wall",
            "-o",
            library.toString(),
            "src/test/storage/announce-operations.c",
            "-ldl"));
    run(kind.name(), command(kind, library));
  }

  private ProcessBuilder command(CrashScene.Kind kind, Path library) throws IOException {
    Path folder = Files.createDirectory(root.resolve(kind.name())).toRealPath();
    ProcessBuilder command =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-Xmx1g",
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            CrashScene.class.getName(),
            kind.name(),
            folder.toString());
    command.environment().put("LD_PRELOAD", library.toString());
    command.environment().put("WATCHED_FOLDER", folder.resolve("a").toString());
    command.environment().put("RECORDER_SOCKET", folder.resolve("socket").toString());
    return command;
  }

  private static void run(String name, ProcessBuilder command) throws Exception {
    Process process =
        command.redirectErrorStream(true).redirectOutput(REPORTS.resolve(name).toFile()).start();
    boolean succeeded = process.waitFor(20, TimeUnit.MINUTES) && process.exitValue() == 0;
    process.destroyForcibly();
    assertThat(succeeded).as("%s:%n%s", name, Files.readString(REPORTS.resolve(name))).isTrue();
  }
}
