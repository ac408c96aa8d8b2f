package dev.drover.executor.systemd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.executor.process.LocalProgramRunner;
import dev.drover.executor.process.LocalProgramRunner.ProcessLimits;
import dev.drover.executor.process.ProgramRunner;
import dev.drover.executor.process.ProgramRunner.Program;
import dev.drover.executor.process.ProgramRunner.ProgramResult;
import dev.drover.executor.process.ProgramRunner.ProgramResult.EndKind;
import dev.drover.model.plan.ExaminationResult.Defect;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Examines real files for units as {@code systemctl show} describes them. */
class UnitExaminerTest {
  @TempDir Path folder;

  /** The commands by which systemd was asked to try something. */
  private final List<List<String>> trials = new ArrayList<>();

  /** Runs the command of a transient unit with the real shell and loader, but as this user. */
  private static ProgramRunner.RunningProgram runWithoutSystemd(
      Program program, Consumer<ProgramResult> whenEnded) {
    List<String> command =
        program.command().stream()
            .dropWhile(word -> !word.equals("--"))
            .skip(1)
            .map(word -> word.replace("$$", "$"))
            .toList();
    try (LocalProgramRunner runner = new LocalProgramRunner(ProcessLimits.defaults(1))) {
      whenEnded.accept(runner.resultOf(Program.of(command, Duration.ofMinutes(1))).join());
    }
    return () -> {};
  }

  private void writeProgram(String content) throws IOException {
    Path program = Files.writeString(folder.resolve("app"), content, StandardCharsets.ISO_8859_1);
    Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwx------"));
  }

  private static String realProgram() throws IOException {
    return Files.readString(Path.of("/bin/mkdir"), StandardCharsets.ISO_8859_1);
  }

  /** In the properties, {@code ~} is the test's directory, and {@code [COMMAND]} a command. */
  private List<Defect> examine(String unit, String dependency) {
    return examine(unit, dependency, null);
  }

  private List<Defect> examine(String unit, String dependency, @Nullable String watermark) {
    ProgramRunner systemctl =
        (program, whenEnded) -> {
          if (program.command().get(0).endsWith("systemd-run")) {
            trials.add(program.command());
            return runWithoutSystemd(program, whenEnded);
          }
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
    return new UnitExaminer(systemctl).examine("app.service", watermark).defects();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ExecStartPre=[/bin/true --keys x]                                        | true
          ExecStartPre=[/bin/echo /bin/true]                                       | true
          ExecStartPre=[/bin/echo /bin/true2]                                      | false
          ExecStartPost=[/bin/true]                                                | false
          """)
  void signerMustRunItsWatermarkBeforeItStarts(String unit, boolean isProtected) {
    assertThat(examine(unit, "", "/bin/true"))
        .map(Defect::reason)
        .hasSize(isProtected ? 0 : 1)
        .allMatch(reason -> reason.contains("can start without its watermark"));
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
          ReadWritePaths=/usr ~/data -~/optional | in `ReadWritePaths=`, the path
          BindReadOnlyPaths=~/keys:/etc/keys:rbind | keys` does not exist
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
          ReadWritePaths=-~/data /run/app | ''
          ReadWritePaths=/var/lib/no-such-app/db & StateDirectory=no-such-app | ''
          ReadWritePaths=~/data & ExecStartPre=[/bin/mkdir -p ~/data] | ''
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

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          '' | is empty
          echo started | is neither a program nor a script
          '#!/bin/sh<CR><LF>' | has Windows line endings
          '#!/usr/bin/env sh<CR><LF>' | has Windows line endings
          '#!/no/python<LF>' | the interpreter `/no/python` does not exist
          '#!/usr/bin/env no-such-python<LF>' | the interpreter `no-such-python` of
          """)
  void findsAFileThatTheKernelWouldNotRun(String content, String reason) throws IOException {
    writeProgram(content.replace("<CR>", "\r").replace("<LF>", "\n"));
    assertThat(examine("ExecStart=[~/app]", ""))
        .map(Defect::reason)
        .singleElement()
        .asString()
        .contains(reason);
  }

  @Test
  void findsAProgramThatWasCopiedOnlyInPart() throws IOException {
    writeProgram(realProgram().substring(0, 5000));
    assertThat(examine("ExecStart=[~/app]", "").toString()).contains("is incomplete");
  }

  @Test
  void loaderNamesAMissingLibraryAndItsPlaces() throws IOException {
    writeProgram(realProgram().replace("libc.so.6", "libq.so.6"));
    List<Defect> defects = examine("ExecStart=[~/app]", "");
    assertThat(defects.toString()).contains("cannot be loaded (libq.so.6: cannot open");
    assertThat(defects).flatMap(Defect::missingPaths).contains("/usr/lib/libq.so.6");
  }

  @Test
  void loaderNamesAMissingVersionOfALibrary() throws IOException {
    writeProgram(realProgram().replace("GLIBC_2.3", "GLIBC_9.3"));
    assertThat(examine("ExecStart=[~/app]", "").toString())
        .contains("cannot be loaded", "GLIBC_9.3");
  }

  @Test
  void trialRunsNoCommandOfTheUnitAndPassesNothingWithAnEffect() throws IOException {
    writeProgram(realProgram());

    List<Defect> defects =
        examine(
            "ExecStartPre=[/bin/mkdir ~/before] & ExecStart=[~/app ~/started] & WorkingDirectory=~"
                + " & StateDirectory=app & Environment=TOKEN=secret LD_LIBRARY_PATH=/opt/lib",
            "");

    assertThat(defects).isEmpty();
    assertThat(folder.toFile().list()).containsExactly("app");
    assertThat(trials)
        .singleElement()
        .asString()
        .contains("LD_LIBRARY_PATH=/opt/lib")
        .doesNotContain("secret", "StateDirectory", "WorkingDirectory");
  }
}
