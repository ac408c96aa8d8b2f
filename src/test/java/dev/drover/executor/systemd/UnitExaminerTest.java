package dev.drover.executor.systemd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.executor.process.ProgramRunner;
import dev.drover.executor.process.ProgramRunner.ProgramResult;
import dev.drover.executor.process.ProgramRunner.ProgramResult.EndKind;
import dev.drover.model.plan.ExaminationResult.Defect;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Examines real files for units as {@code systemctl show} describes them. */
class UnitExaminerTest {
  @TempDir Path folder;

  /** In the properties, {@code ~} is the test's directory, and {@code [COMMAND]} a command. */
  private List<Defect> examine(String unit, String dependency) {
    ProgramRunner systemctl =
        (program, whenEnded) -> {
          String properties =
              program.command().contains("app.service")
                  ? "Id=app.service & " + unit
                  : "Id=other.service & " + dependency;
          String output =
              (properties.contains("LoadState") ? properties : properties + " & LoadState=loaded")
                  .replaceAll(
                      "\\[(([^ \\]]+).*?)]", "{ path=$2 ; argv[]=$1 ; ignore_errors=no ; pid=0 }")
                  .replace(" & ", "\n")
                  .replace("~", folder.toString());
          whenEnded.accept(new ProgramResult(EndKind.EXITED, 0, output, "", Duration.ZERO));
          return () -> {};
        };
    return new UnitExaminer(systemctl).examine("app.service").defects();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      LoadState=masked | `app.service` is masked
      LoadState=not-found | `app.service` does not exist
      LoadState=bad-setting | cannot load
      FragmentPath=~/removed | the unit file
      ExecStart=[~/app --token abc] | app` does not exist
      ExecStartPre=[~] | is not executable
      ExecStart=[no-such-program] | is not installed
      ExecStart=[/bin/sh ~/run.sh] | run.sh` does not exist
      EnvironmentFiles=~/key (ignore_errors=no) | the environment file
      WorkingDirectory=~/data | the working directory
      Requires=other.service | `other.service` is masked
      """)
  void findsDefect(String unit, String reason) {
    assertThat(examine(unit, "LoadState=masked"))
        .map(Defect::reason)
        .singleElement()
        .asString()
        .contains(reason)
        .doesNotContain("--token");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
      ExecStart=[sh -c true] | ''
      EnvironmentFiles=~/key (ignore_errors=yes) | ''
      EnvironmentFiles=/run/app/key (ignore_errors=no) | ''
      WorkingDirectory=/var/lib/no-such-app & StateDirectory=no-such-app | ''
      ExecStartPre=[/bin/cp /bin/true ~/app] & ExecStart=[~/app] | ''
      ExecStart=[~/app] & RootDirectory=/srv/jail | ''
      ExecStart=[~/bin/app] & BindPaths=/opt:~/bin:rbind | ''
      ExecStart=[~/disk/app] & Requires=other.service | Where=~/disk
      EnvironmentFiles=~/key (ignore_errors=no) & Wants=other.service | ExecStart=[/bin/touch ~/key]
      Wants=other.service | LoadState=masked
      """)
  void acceptsWhatAStartProvidesOrDoesNotNeed(String unit, String dependency) {
    assertThat(examine(unit, dependency)).isEmpty();
  }

  @Test
  void readsConditionsFromTheFilesOfTheUnit() throws IOException {
    Files.writeString(
        folder.resolve("unit"),
        "ConditionPathExists=/no/a\nAssertPathExists=!/no/b\nLoadCredential=key:/no/c\n");
    Files.writeString(
        folder.resolve("drop-in"), "ConditionPathExists=\nAssertFileNotEmpty=/no/d\n");
    assertThat(examine("FragmentPath=~/unit & DropInPaths=~/drop-in", ""))
        .flatMap(Defect::missingPaths)
        .containsExactlyInAnyOrder("/no/c", "/no/d");
  }

  @Test
  void namesTheDiskBehindALink() throws IOException {
    Files.createSymbolicLink(folder.resolve("etc"), Path.of("disk/etc"));
    assertThat(examine("WorkingDirectory=~/etc/app", ""))
        .flatMap(Defect::missingPaths)
        .contains(folder + "/disk/etc/app");
  }

  @Test
  void requiredUnitMayBeSkipped() throws IOException {
    Files.writeString(folder.resolve("unit"), "ConditionPathExists=/no/a\n");
    assertThat(examine("Requires=other.service", "FragmentPath=~/unit")).isEmpty();
  }
}
