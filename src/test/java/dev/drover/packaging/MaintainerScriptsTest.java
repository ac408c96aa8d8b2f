package dev.drover.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.executor.process.TimeLimitedProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests when the Debian package starts the daemon. The scripts run in the order of Debian Policy,
 * chapter 6, below a temporary root and with stand-ins for all programs that change the system.
 */
class MaintainerScriptsTest {
  private static final String STAND_INS =
      """
      systemctl() { [ "$2" != is-active ] || [ -e "$ROOT/active" ]; }
      deb_systemd_invoke() { echo "$1"; }
      deb_systemd_helper() { :; }
      getent() { :; }
      useradd() { :; }
      env() { :; }
      """;

  @TempDir private Path root;

  @BeforeEach
  void bootSystemd() throws IOException {
    Files.createDirectories(root.resolve("run/systemd/system"));
  }

  @Test
  void firstInstallationStartsTheDaemon() throws Exception {
    assertEquals("start", run("preinst", "install") + run("postinst", "configure", ""));
  }

  @Test
  void installationAfterARemovalStartsTheDaemon() throws Exception {
    assertEquals("stop", run("prerm", "remove") + run("postrm", "remove"));
    assertEquals("start", run("preinst", "install", "1", "2") + run("postinst", "configure", "1"));
  }

  @Test
  void upgradeRestartsOnlyARunningDaemon() throws Exception {
    run("preinst", "install");
    run("postinst", "configure", "");
    assertEquals("", run("preinst", "upgrade", "1", "2") + run("postinst", "configure", "1"));
    Files.createFile(root.resolve("active"));
    assertEquals(
        "restart", run("preinst", "upgrade", "2", "3") + run("postinst", "configure", "2"));
  }

  /** Runs a script, and returns what it asked systemd to do with the service. */
  private String run(String name, String... arguments) throws Exception {
    String script =
        Files.readString(Path.of("packaging/debian", name))
            .replaceAll(" /(run|var|etc)/", " \"\\$ROOT\"/$1/")
            .replace("deb-systemd-", "deb_systemd_")
            .replace("drover.service >/dev/null", "drover.service");
    String prefix = "ROOT='%s'\nset -- '%s'\n".formatted(root, String.join("' '", arguments));
    TimeLimitedProgram.Result result =
        TimeLimitedProgram.run(
            List.of("sh", "-c", prefix + STAND_INS + script), new byte[0], Duration.ofMinutes(1));
    assertEquals(0, result.exitCode(), result.output());
    return result.output();
  }
}
