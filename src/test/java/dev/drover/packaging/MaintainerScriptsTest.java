package dev.drover.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.executor.process.TimeLimitedProgram;
import dev.drover.executor.systemd.UnitGuards;
import dev.drover.levels.TestLevel;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests when the packages start and stop the daemon, and what they remove. The scripts run in the
 * order of dpkg or rpm, below a temporary root and with stand-ins for all programs that change the
 * system.
 */
@Tag(TestLevel.REAL)
class MaintainerScriptsTest {
  private static final String STAND_INS =
      """
      systemctl() {
        for word; do
          case $word in
            is-active) [ -e "$ROOT/active" ] || return ;;
            start | restart) [ ! -e "$ROOT/broken" ] || return; echo "$word" ;;
            stop | enable | disable) echo "$word" ;;
          esac
        done
      }
      deb_systemd_invoke() { echo "$1"; }
      deb_systemd_helper() { :; }
      getent() { :; }
      useradd() { :; }
      env() { :; }
      """;

  private static final List<String> DATA = List.of("etc/drover", "var/lib/drover");

  private static final String GUARD = "etc/systemd/system/peer.service.d/" + UnitGuards.FILE_NAME;

  @TempDir private Path root;
  private String purgeData = "";

  @BeforeEach
  void bootSystemd() throws IOException {
    Files.createDirectories(root.resolve("run/systemd/system"));
  }

  @Test
  void firstInstallationStartsTheDaemon() throws Exception {
    assertEquals(
        "start", run("debian/preinst", "install") + run("debian/postinst", "configure", ""));
  }

  @Test
  void installationAfterARemovalStartsTheDaemon() throws Exception {
    assertEquals("stop", run("debian/prerm", "remove") + run("debian/postrm", "remove"));
    assertEquals(
        "start",
        run("debian/preinst", "install", "1", "2") + run("debian/postinst", "configure", "1"));
  }

  @Test
  void upgradeRestartsOnlyARunningDaemon() throws Exception {
    run("debian/preinst", "install");
    run("debian/postinst", "configure", "");
    assertEquals(
        "", run("debian/preinst", "upgrade", "1", "2") + run("debian/postinst", "configure", "1"));
    Files.createFile(root.resolve("active"));
    assertEquals(
        "restart",
        run("debian/preinst", "upgrade", "2", "3") + run("debian/postinst", "configure", "2"));
  }

  @Test
  void rpmInstallationEnablesAndStartsTheDaemon() throws Exception {
    assertThat(installRpm()).containsExactly("enable", "start");
  }

  @Test
  void rpmInstallationIntoAnImageStartsNothing() throws Exception {
    Files.delete(root.resolve("run/systemd/system"));
    assertThat(installRpm()).containsExactly("enable");
  }

  @Test
  void rpmInstallationOnlyWarnsIfTheDaemonFails() throws Exception {
    Files.createFile(root.resolve("broken"));
    assertThat(installRpm()).contains("warning: the Drover daemon failed to start");
  }

  @Test
  void rpmUpgradeRestartsOnlyARunningDaemonAndRemovesNothing() throws Exception {
    installRpm();
    createData();
    purgeData = "yes";
    assertThat(upgradeRpm()).isEmpty();
    Files.createFile(root.resolve("active"));
    assertThat(upgradeRpm()).containsExactly("restart");
    assertThat(DATA).allMatch(this::exists);
  }

  @Test
  void rpmRemovalStopsTheDaemonAndKeepsData() throws Exception {
    installRpm();
    createData();
    assertThat(runRpm("preun 0", "postun 0")).containsExactly("stop", "disable");
    assertThat(DATA).allMatch(this::exists);
    assertThat(root.resolve("var/cache/drover")).doesNotExist();
  }

  @ParameterizedTest
  @CsvSource({"debian/postrm, purge", "rpm/postun, 0"})
  void dataIsRemovedOnlyOnRequest(String script, String argument) throws Exception {
    createData();
    run(script, argument);
    assertThat(DATA).allMatch(this::exists);
    purgeData = "yes";
    run(script, argument);
    assertThat(DATA).noneMatch(this::exists);
  }

  @ParameterizedTest
  @CsvSource({"debian/postrm, remove", "rpm/postun, 0"})
  void removalWarnsOfAFirewallZoneThatUsesTheService(String script, String argument)
      throws Exception {
    Path zones = Files.createDirectories(root.resolve("etc/firewalld/zones"));
    Files.writeString(zones.resolve("home.xml"), "<zone><service name=\"ssh\"/></zone>");
    Files.writeString(zones.resolve("public.xml"), "<zone><service name=\"drover\"/></zone>");
    assertThat(run(script, argument))
        .contains("public.xml uses the service `drover`")
        .doesNotContain("home.xml");
  }

  @ParameterizedTest
  @CsvSource({"debian/postrm, remove", "rpm/postun, 0"})
  void removalLiftsOnlyTheStartGuards(String script, String argument) throws Exception {
    createGuard();
    Files.createFile(root.resolve(GUARD).resolveSibling("override.conf"));

    run(script, argument);

    assertThat(exists(GUARD)).isFalse();
    assertThat(root.resolve(GUARD).resolveSibling("override.conf")).exists();
  }

  @ParameterizedTest
  @CsvSource({"debian/postrm, upgrade", "rpm/postun, 1"})
  void startGuardsOutlastAnUpgrade(String script, String argument) throws Exception {
    createGuard();

    run(script, argument);

    assertThat(exists(GUARD)).isTrue();
  }

  /** During an upgrade, the scripts of release 0.7.0 remove the guards unless they find it. */
  @Test
  void unitDeclaresTheStartGuards() throws IOException {
    assertThat(Files.readAllLines(Path.of("packaging/drover.service")))
        .contains("X-DroverStartGuards=yes");
  }

  private void createGuard() throws IOException {
    Files.createDirectories(root.resolve(GUARD).getParent());
    Files.createFile(root.resolve(GUARD));
  }

  private void createData() throws IOException {
    for (String folder : DATA) {
      Files.createDirectories(root.resolve(folder));
    }
  }

  private boolean exists(String path) {
    return Files.exists(root.resolve(path));
  }

  private List<String> installRpm() throws Exception {
    return runRpm("pre 1", "post 1", "posttrans 1");
  }

  /** Before version 4.18, rpm passes 1 to {@code posttrans} after an upgrade, too. */
  private List<String> upgradeRpm() throws Exception {
    return runRpm("pre 2", "post 2", "preun 1", "postun 1", "posttrans 1");
  }

  /** Runs scripts of the RPM, each given as its name and argument, and returns all their lines. */
  private List<String> runRpm(String... calls) throws Exception {
    List<String> lines = new ArrayList<>();
    for (String call : calls) {
      String[] words = call.split(" ", 2);
      run("rpm/" + words[0], words[1]).lines().forEach(lines::add);
    }
    return lines;
  }

  /** Returns a script below {@code packaging} with the shared functions, as the build makes it. */
  static String readScript(String name) throws IOException {
    return Files.readString(Path.of("packaging", name))
        .replace("@FUNCTIONS@", Files.readString(Path.of("packaging/maintainer-functions.sh")));
  }

  /** Runs a script, and returns what it asked systemd to do with the service. */
  private String run(String name, String... arguments) throws Exception {
    String script =
        readScript(name)
            .replaceAll(" /(run|var|etc|usr/lib/systemd)/", " \"\\$ROOT\"/$1/")
            .replace("deb-systemd-", "deb_systemd_")
            .replace("drover.service >/dev/null", "drover.service");
    String prefix =
        "ROOT='%s' DROVER_PURGE_DATA=%s\nset -- '%s'\n"
            .formatted(root, purgeData, String.join("' '", arguments));
    TimeLimitedProgram.Result result =
        TimeLimitedProgram.run(
            List.of("sh", "-c", prefix + STAND_INS + script), new byte[0], Duration.ofMinutes(1));
    assertEquals(0, result.exitCode(), result.output());
    return result.output();
  }
}
