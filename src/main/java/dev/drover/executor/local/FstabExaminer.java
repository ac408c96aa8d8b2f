package dev.drover.executor.local;

import dev.drover.executor.process.ProgramRunner;
import dev.drover.executor.process.ProgramRunner.Program;
import dev.drover.executor.process.ProgramRunner.ProgramResult;
import dev.drover.model.plan.ExaminationResult;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the entries of {@code /etc/fstab} that mount the file system of a resource unasked.
 *
 * <p>It compares the names itself, because a filter makes {@code findmnt} read the device. That can
 * hang, and keeps the device busy while it must be stopped.
 */
final class FstabExaminer {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final Pattern TAG = Pattern.compile("((?:PART)?(?:UUID|LABEL))=\"?([^\"]*)\"?");

  private final ProgramRunner programs;
  private final Path table;
  private final Path devices;

  private record Entry(String source, String target, List<String> options) {
    boolean isAutomatic() {
      return !options.contains("noauto") || options.contains("x-systemd.automount");
    }
  }

  /**
   * Creates an examiner.
   *
   * @param devices {@code /dev}, below which udev links the other names of each device
   */
  FstabExaminer(ProgramRunner programs, Path table, Path devices) {
    this.programs = programs;
    this.table = table;
    this.devices = devices;
  }

  /** Returns a notice for each entry with the same device or directory, and blocks meanwhile. */
  ExaminationResult examine(Map<String, String> parameters) {
    // The agent also accepts the options with which `mount` selects a device.
    Path device =
        resolve(
            parameters
                .getOrDefault("device", "")
                .replaceFirst("^(-U|--uuid)[ =]*", "UUID=")
                .replaceFirst("^(-L|--label)[ =]*", "LABEL="));
    Path directory = Path.of(parameters.getOrDefault("directory", ""));
    ProgramResult result = listEntries();
    // The program exits with 1 for a table without entries.
    if (result.endKind() != ProgramResult.EndKind.EXITED || result.exitCode() > 1) {
      return ExaminationResult.assumed("`findmnt` gives no answer");
    }
    return ExaminationResult.ofNotices(
        result
            .output()
            .lines()
            .map(line -> line.split(" ", -1))
            .filter(fields -> fields.length == 3)
            .map(FstabExaminer::toEntry)
            .filter(Entry::isAutomatic)
            .filter(each ->
                Path.of(each.target).equals(directory) || resolve(each.source).equals(device))
            .map(each -> "%s mounts %s at %s".formatted(table, each.source, each.target))
            .toList());
  }

  private ProgramResult listEntries() {
    List<String> command =
        List.of(
            "/usr/bin/env",
            "findmnt",
            "--fstab",
            "--tab-file=" + table,
            "--raw",
            "--noheadings",
            "--output=SOURCE,TARGET,OPTIONS");
    return programs.resultOf(Program.of(command, TIMEOUT)).join();
  }

  private static Entry toEntry(String[] fields) {
    return new Entry(fields[0], fields[1].replace("\\x20", " "), List.of(fields[2].split(",", -1)));
  }

  /** Returns the same path for all names of a device. The source of a bind mount is not touched. */
  private Path resolve(String source) {
    Matcher tag = TAG.matcher(source);
    Path path =
        tag.matches()
            ? devices
                .resolve("disk/by-" + tag.group(1).toLowerCase(Locale.ROOT))
                .resolve(tag.group(2))
            : Path.of(source);
    try {
      return path.startsWith(devices) ? path.toRealPath() : path;
    } catch (IOException absent) {
      return path;
    }
  }
}
