package dev.drover.executor.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.executor.process.LocalProgramRunner;
import dev.drover.executor.process.LocalProgramRunner.ProcessLimits;
import dev.drover.model.plan.ExaminationResult;
import dev.drover.model.plan.ExaminationResult.Defect;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Examines tables of file systems with the real {@code findmnt}. */
class FstabExaminerTest {
  @TempDir Path folder;

  private ExaminationResult examine(String entry, String device) throws IOException {
    Path table = Files.writeString(folder.resolve("fstab"), "proc /proc proc defaults\n" + entry);
    try (LocalProgramRunner runner = new LocalProgramRunner(ProcessLimits.defaults(1))) {
      return new FstabExaminer(runner, table, folder)
          .examine(Map.of("device", device, "directory", "/srv/data"));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          /dev/sdz1 /srv/data ext4 defaults 0 2 | /dev/sdz1 | /dev/sdz1 at /srv/data
          /dev/sdz1 /mnt ext4 nofail,_netdev 0 0 | /dev/sdz1 | /dev/sdz1 at /mnt
          UUID=ab12 /srv/data/ ext4 defaults 0 2 | /dev/sdz1 | UUID=ab12 at /srv/data/
          UUID=ab12 /mnt ext4 defaults 0 2 | -U ab12 | UUID=ab12 at /mnt
          /dev/sdz1 /mnt ext4 noauto,x-systemd.automount 0 0 | /dev/sdz1 | /dev/sdz1 at /mnt
          """)
  void entryForTheDeviceOrTheDirectoryIsReportedOnce(String entry, String device, String mount)
      throws IOException {
    assertThat(examine(entry, device).defects())
        .map(Defect::reason)
        .containsExactly(folder.resolve("fstab") + " mounts " + mount);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "/dev/sdz1 /srv/data ext4 noauto 0 0",
        "#/dev/sdz1 /srv/data ext4 defaults 0 2",
        "/dev/sdz2 /srv ext4 defaults 0 2"
      })
  void otherEntriesPass(String entry) throws IOException {
    assertThat(examine(entry, "/dev/sdz1")).isEqualTo(ExaminationResult.PASSED);
  }

  @Test
  void deviceIsRecognizedUnderAnotherName() throws IOException {
    Path device = Files.createFile(folder.resolve("sdz1"));
    Files.createSymbolicLink(
        Files.createDirectories(folder.resolve("disk/by-uuid")).resolve("ab12"), device);

    assertThat(examine("UUID=ab12 /mnt ext4 defaults 0 2", device.toString()).defects()).hasSize(1);
    assertThat(examine("UUID=cd34 /mnt ext4 defaults 0 2", device.toString()).defects()).isEmpty();
  }

  @Test
  void tableDoesNotPassWithoutTheProgram() {
    try (LocalProgramRunner runner = new LocalProgramRunner(ProcessLimits.defaults(1))) {
      var examiner = new FstabExaminer(new NothingInstalled(runner), folder, folder);
      assertThat(examiner.examine(Map.of()).assumption()).contains("findmnt");
    }
  }

  @Test
  void entryWithoutOptionsIsMountedAtBoot() throws IOException {
    assertThat(examine("/dev/sdz1 /srv/data ext4", "/dev/sdz1").defects()).hasSize(1);
  }
}
