package dev.drover.launcher;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.drover.levels.TestLevel;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests {@code packaging/drover.service} with systemd. */
@Tag(TestLevel.REAL)
class UnitFileTest {
  private static final Path UNIT_FILE = Path.of("packaging/drover.service");
  private static final Path SYSTEMD_ANALYZE = Path.of("/usr/bin/systemd-analyze");

  @TempDir Path folder;

  @Test
  void systemdAcceptsTheUnitFile() throws Exception {
    boolean isInstalled = Files.isExecutable(SYSTEMD_ANALYZE);
    if (!isInstalled) {
      System.out.println("the unit file is not verified: no " + SYSTEMD_ANALYZE + " here");
    }
    assumeTrue(isInstalled, "no " + SYSTEMD_ANALYZE);
    // Drover may not be installed on this machine
    Path unit = folder.resolve("drover.service");
    Files.writeString(
        unit,
        Files.readString(UNIT_FILE).replace("ExecStart=/usr/bin/drover", "ExecStart=/bin/true"));
    Process process =
        new ProcessBuilder(SYSTEMD_ANALYZE.toString(), "verify", "--man=no", unit.toString())
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertTrue(process.waitFor(60, TimeUnit.SECONDS), output);
    // systemd-analyze also reports problems of other units
    List<String> unitFileProblems =
        output.lines().filter(line -> line.contains("drover.service")).toList();
    assertEquals(List.of(), unitFileProblems);
  }

  @Test
  void stopTimeoutExceedsTheShutdownTimeout() throws IOException {
    String unit = Files.readString(UNIT_FILE);
    long shutdownTimeout = numberAfter(unit, "--stop-within ");
    long stopTimeout = numberAfter(unit, "TimeoutStopSec=");
    assertTrue(
        stopTimeout > shutdownTimeout,
        stopTimeout + " s is not longer than " + shutdownTimeout + " s");
  }

  @Test
  void containerEnginesStopAfterDrover() throws IOException {
    assertTrue(
        values(UNIT_FILE, "After").containsAll(List.of("docker.service", "containerd.service")));
    assertEquals(
        List.of("drover.service"), values(Path.of("packaging/podman-scope.conf"), "Before"));
  }

  @Test
  void servicesOfAgentsNeitherStopDroverNorInheritFilters() throws IOException {
    assertEquals(List.of("continue"), values(UNIT_FILE, "OOMPolicy"));
    assertEquals(List.of(), values(UNIT_FILE, "LockPersonality"));
  }

  @Test
  void otherUsersCanPassThroughDirectoriesThatAgentsCreate() throws Exception {
    String umask = values(UNIT_FILE, "UMask").get(0);
    Process agent =
        new ProcessBuilder("sh", "-c", "umask " + umask + " && mkdir -p srv/data && touch file")
            .directory(folder.toFile())
            .start();
    assertEquals(0, agent.waitFor());
    assertEquals("rwxr-x--x", permissions("srv"));
    assertEquals("rw-r-----", permissions("file"));
  }

  private String permissions(String file) throws IOException {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(folder.resolve(file)));
  }

  private static List<String> values(Path unit, String key) throws IOException {
    return Files.readAllLines(unit).stream()
        .filter(line -> line.startsWith(key + "="))
        .flatMap(line -> Stream.of(line.substring(key.length() + 1).split(" ")))
        .toList();
  }

  private static long numberAfter(String text, String after) {
    String rest = text.substring(text.indexOf(after) + after.length());
    return Long.parseLong(rest.split("\\D", 2)[0]);
  }
}
