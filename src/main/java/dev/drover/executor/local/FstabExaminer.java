package dev.drover.executor.local;

import dev.drover.executor.process.ProgramRunner;
import dev.drover.executor.process.ProgramRunner.Program;
import dev.drover.executor.process.ProgramRunner.ProgramResult;
import dev.drover.model.plan.ExaminationResult;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Finds the entries of {@code /etc/fstab} that mount the file system of a resource unasked. */
final class FstabExaminer {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  private final ProgramRunner programs;
  private final Path table;

  FstabExaminer(ProgramRunner programs, Path table) {
    this.programs = programs;
    this.table = table;
  }

  /** Returns a notice for each entry with the same device or directory, and blocks meanwhile. */
  ExaminationResult examine(Map<String, String> parameters) {
    // The agent also accepts the options with which `mount` selects a device.
    String device =
        parameters
            .getOrDefault("device", "")
            .replaceFirst("^(-U|--uuid)[ =]*", "UUID=")
            .replaceFirst("^(-L|--label)[ =]*", "LABEL=");
    List<String> entries = new ArrayList<>();
    for (String filter :
        List.of("--source=" + device, "--mountpoint=" + parameters.getOrDefault("directory", ""))) {
      ProgramResult result = list(filter);
      if (result.endKind() != ProgramResult.EndKind.EXITED) {
        return ExaminationResult.assumed("`findmnt` gives no answer");
      }
      entries.addAll(result.output().lines().toList());
    }
    return ExaminationResult.ofNotices(
        entries.stream()
            .distinct()
            .map(entry -> entry.split(" ", -1))
            .filter(fields -> fields.length == 3 && isAutomatic(List.of(fields[2].split(",", -1))))
            .map(fields -> "%s mounts %s at %s".formatted(table, fields[0], fields[1]))
            .toList());
  }

  /** The program also finds a device that the table names in another way, such as by its UUID. */
  private ProgramResult list(String filter) {
    List<String> command =
        List.of(
            "/usr/bin/env",
            "findmnt",
            "--fstab",
            "--tab-file=" + table,
            "--raw",
            "--noheadings",
            "--output=SOURCE,TARGET,OPTIONS",
            filter);
    return programs.resultOf(Program.of(command, TIMEOUT)).join();
  }

  private static boolean isAutomatic(List<String> options) {
    return !options.contains("noauto") || options.contains("x-systemd.automount");
  }
}
