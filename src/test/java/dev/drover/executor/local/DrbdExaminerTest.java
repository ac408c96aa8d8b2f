package dev.drover.executor.local;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.executor.process.LocalProgramRunner;
import dev.drover.executor.process.LocalProgramRunner.ProcessLimits;
import dev.drover.executor.process.ProgramRunner;
import dev.drover.executor.process.ProgramRunner.ProgramResult;
import dev.drover.executor.process.ProgramRunner.ProgramResult.EndKind;
import dev.drover.model.plan.ExaminationResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Examines what {@code drbdadm dump-xml all} of drbd-utils 9.22 prints for DRBD 8.4 and 9. */
class DrbdExaminerTest {
  private static ExaminationResult examineDump(String version, String resource) throws IOException {
    return examine(
        0, Files.readString(Path.of("src/test/resources/drbd-dumps", version + ".xml")), resource);
  }

  private static ExaminationResult examine(int exitCode, String output, String resource) {
    ProgramRunner drbdadm =
        (program, whenEnded) -> {
          whenEnded.accept(new ProgramResult(EndKind.EXITED, exitCode, output, "", Duration.ZERO));
          return () -> {};
        };
    return new DrbdExaminer(drbdadm).examine(Map.of("drbd_resource", resource));
  }

  @ParameterizedTest
  @CsvSource({
    "8.4, plain, `fencing resource-and-stonith` and the handler `fence-peer`",
    "8.4, resource-only, `fencing resource-and-stonith`",
    "9, overridden, `fencing resource-and-stonith`"
  })
  void missingSettingIsReported(String version, String resource, String missing)
      throws IOException {
    assertThat(examineDump(version, resource))
        .isEqualTo(
            ExaminationResult.ofNotices(
                List.of("the DRBD resource `%s` lacks %s".formatted(resource, missing))));
  }

  @ParameterizedTest
  @CsvSource({"8.4, complete", "8.4, absent", "9, inherited", "9, quorum"})
  void resourceThatCannotLoseWritesPasses(String version, String resource) throws IOException {
    assertThat(examineDump(version, resource)).isEqualTo(ExaminationResult.PASSED);
  }

  @Test
  void nodeWithoutDrbdPasses() {
    try (LocalProgramRunner runner = new LocalProgramRunner(ProcessLimits.defaults(1))) {
      assertThat(new DrbdExaminer(new NothingInstalled(runner)).examine(Map.of()))
          .isEqualTo(ExaminationResult.PASSED);
    }
  }

  @Test
  void invalidConfigurationIsNotJudged() {
    assertThat(examine(10, "", "r0").assumption()).contains("drbdadm");
  }
}
