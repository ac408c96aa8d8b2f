package dev.drover.executor.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.model.PacemakerState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how a node finds Pacemaker among its processes and units. */
class PacemakerDetectorTest {
  @TempDir private Path folder;

  private PacemakerDetector detector;

  @BeforeEach
  void createDetector() {
    detector =
        new PacemakerDetector(
            folder.resolve("proc"), List.of(folder.resolve("etc"), folder.resolve("lib")));
  }

  private PacemakerState detect() {
    return detector.detect();
  }

  private List<PacemakerState> detect(int scans) {
    return Stream.generate(this::detect).limit(scans).toList();
  }

  private void nameProcess(int pid, String name) throws IOException {
    Files.writeString(file("proc/" + pid + "/comm"), name + "\n");
    Files.writeString(file("proc/" + pid + "/status"), "State:\tS\nUid:\t0\t0\n");
  }

  @Test
  void followsNewProcessesAndDaemonsInEveryScan() throws IOException {
    nameProcess(7, "sh");
    detect(12);
    nameProcess(8, "(corosync)");
    assertThat(detect(3)).containsOnly(PacemakerState.STOPPED);
    nameProcess(8, "corosync");
    nameProcess(9, "pacemakerd");
    assertThat(detect(45)).containsOnly(PacemakerState.RUNNING);
    Files.delete(file("proc/8/comm"));
    assertThat(detect()).isEqualTo(PacemakerState.RUNNING);
    Files.delete(file("proc/9/comm"));
    assertThat(detect()).isEqualTo(PacemakerState.STOPPED);
  }

  @Test
  void ignoresTheVersionQueryOfAnAgent() throws IOException {
    nameProcess(7, "pacemakerd");
    Files.writeString(file("proc/7/cmdline"), "/bin/sh\0agents/bin/pacemakerd\0-$\0");
    assertThat(detect()).isEqualTo(PacemakerState.STOPPED);
    Files.writeString(file("proc/7/cmdline"), "/usr/sbin/pacemakerd\0");
    assertThat(detect()).isEqualTo(PacemakerState.RUNNING);
  }

  @Test
  void readsOldProcessesOnlyNowAndThen() throws IOException {
    nameProcess(7, "sh");
    detect(12);
    nameProcess(7, "corosync");
    assertThat(detect(30)).startsWith(PacemakerState.STOPPED).endsWith(PacemakerState.RUNNING);
  }

  private Path file(String name) throws IOException {
    Files.createDirectories(folder.resolve(name).getParent());
    return folder.resolve(name);
  }

  @ParameterizedTest
  @CsvSource({
    "pacemakerd, S, 0, 7, RUNNING",
    "corosync, S, 0, 7, RUNNING",
    "pacemaker-remot, S, 0, 7, RUNNING",
    "pacemaker-execd, R, 0, 7, RUNNING",
    "corosync, S, 1000, 7, STOPPED",
    "corosync-qnetd, S, 0, 7, STOPPED",
    "pacemakerd, Z, 0, 7, STOPPED",
    "pacemakerd, S, 0, 7 1, STOPPED"
  })
  void findsOnlyLivingDaemonsOfRootOutsideContainers(
      String name, String state, int user, String ids, PacemakerState expected) throws IOException {
    Files.writeString(file("proc/7/comm"), name + "\n");
    Files.writeString(
        file("proc/7/status"),
        "State:\t%s (x)\nUid:\t%d\t0\nNSpid:\t%s\n".formatted(state, user, ids));
    Files.createDirectories(file("proc/8"));
    assertThat(detect()).isEqualTo(expected);
  }

  @Test
  void needsAMaskForEachInstalledUnit() throws IOException {
    assertThat(detect()).isEqualTo(PacemakerState.STOPPED);
    Files.writeString(file("lib/pacemaker.service"), "[Unit]");
    Files.writeString(file("lib/corosync.service"), "[Unit]");
    Files.createSymbolicLink(file("etc/pacemaker.service"), Path.of("/dev/null"));
    assertThat(detect()).isEqualTo(PacemakerState.UNMASKED);
    Files.createSymbolicLink(file("etc/corosync.service"), Path.of("/dev/null"));
    assertThat(detect()).isEqualTo(PacemakerState.STOPPED);
  }
}
