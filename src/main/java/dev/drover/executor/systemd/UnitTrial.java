package dev.drover.executor.systemd;

import dev.drover.executor.ProgramFormat;
import dev.drover.executor.RequiredFiles;
import dev.drover.executor.process.ProgramRunner;
import dev.drover.executor.process.ProgramRunner.Program;
import dev.drover.executor.process.ProgramRunner.ProgramResult;
import dev.drover.executor.process.ProgramRunner.ProgramResult.EndKind;
import dev.drover.model.plan.ExaminationResult;
import dev.drover.model.plan.ExaminationResult.Defect;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Lets systemd and the loader judge a unit. A transient unit gets its accounts and its view of the
 * file system, and asks whether it could enter the directory, run the program and load its
 * libraries. No command of the unit runs. Its methods block.
 *
 * <p>Settings with effects are left out: {@code StateDirectory=} and its relatives change owners,
 * {@code BindPaths=} creates mount points, and {@code WorkingDirectory=} would make systemd mount
 * the disk of that directory, which another node may be using.
 */
final class UnitTrial {
  /** The properties that this class reads. */
  static final String PROPERTIES =
      "SupplementaryGroups,ProtectHome,ProtectSystem,TemporaryFileSystem,MountImages,Environment,AmbientCapabilities,ExecStartEx";

  private static final Duration TIMEOUT = Duration.ofSeconds(5);

  /** Interpreters may be scripts themselves. The kernel has the same limit. */
  private static final int MAX_INTERPRETERS = 4;

  /** Only the system's own loader runs, and never one that a program brings along. */
  private static final Pattern SYSTEM_LOADER =
      Pattern.compile("(/usr)?/lib\\w*/([\\w-]+/)?ld[\\w.-]*\\.so[\\d.]*");

  private static final Pattern WRAPPER = Pattern.compile(".*/((ba|da)?sh|env)");

  private static final Pattern LIBRARY_PATH =
      Pattern.compile("\"(LD_LIBRARY_PATH=[^\"]*)\"|(?:^| )(LD_LIBRARY_PATH=\\S*)");

  /** What the loader of the C library prints; it has no other way to name the library. */
  private static final Pattern LOADER_ERROR =
      Pattern.compile("error while loading shared libraries: ((\\S+): .*)");

  private static final Pattern MISSING_VERSION =
      Pattern.compile(": (\\S+: version \\S+ not found)");
  private static final Pattern TRIED_FILE = Pattern.compile("trying file=(/\\S+)");

  /** Its arguments are a directory, a program, a file to read, a loader, and what that loads. */
  private static final String SCRIPT =
      "test -x \"$1\" || exit 10; test -x \"$2\" || exit 11; test -r \"$3\" || exit 12; "
          + "test -n \"$4\" && test -r \"$5\" || exit 0; cd \"$1\"; \"$4\" --list \"$5\" >/dev/null || "
          + "{ LD_DEBUG=libs \"$4\" --list \"$5\" 2>&1 | tail -n 100; exit 13; }";

  private static final int NO_DIRECTORY = 10;
  private static final int NO_PROGRAM = 11;
  private static final int NO_SCRIPT = 12;
  private static final int NOT_LOADED = 13;

  /** The exit codes of {@code systemd.exec(5)}. */
  private static final int NO_GROUP = 216;

  private static final int NO_USER = 217;

  private final ProgramRunner programs;
  private final UnitRequirements unit;

  UnitTrial(ProgramRunner programs, UnitRequirements unit) {
    this.programs = programs;
    this.unit = unit;
  }

  /** Tries the first command of {@code ExecStart=}, if its program exists. */
  ExaminationResult run() {
    Path program = unit.findMainProgram().orElse(null);
    if (program == null) {
      return unit.value("ExecStart").contains("ignore_errors=yes")
          ? ExaminationResult.assumed("its command may fail, so its libraries are not tried")
          : ExaminationResult.PASSED;
    }
    if (unit.hasOwnRoot()
        || Stream.of("BindPaths", "BindReadOnlyPaths", "TemporaryFileSystem", "MountImages")
            .anyMatch(property -> !unit.value(property).isEmpty())) {
      return ExaminationResult.assumed("it has mounts of its own, so its libraries are not tried");
    }
    Path directory = findDirectory();
    Path script = findScript(program);
    List<String> command = new ArrayList<>(systemdRun());
    Stream.concat(
            Stream.of("/bin/sh", "-c", SCRIPT, "sh", directory, program, script),
            findLoader(program).stream())
        .map(word -> word.toString().replace("$", "$$"))
        .forEach(command::add);
    ProgramResult result = programs.resultOf(Program.of(command, TIMEOUT)).join();
    return switch (result.endKind() == EndKind.EXITED ? result.exitCode() : -1) {
      case 0 -> judgeVersions(program, result);
      case NO_DIRECTORY -> denied("enter the working directory", directory);
      case NO_PROGRAM -> denied("run the program", program);
      case NO_SCRIPT -> denied("read the program", script);
      case NOT_LOADED -> judgeLibraries(program, result);
      case NO_GROUP, NO_USER ->
          ExaminationResult.failed(
              "systemd does not find one of the accounts `%s`"
                  .formatted(
                      String.join(
                          " ",
                          Stream.of("User", "Group", "SupplementaryGroups")
                              .flatMap(property -> unit.words(property).stream())
                              .toList())));
      default -> ExaminationResult.assumed("systemd could not try its accounts and libraries");
    };
  }

  private List<String> systemdRun() {
    List<String> settings =
        new ArrayList<>(
            List.of(
                "Description=Drover's examination of " + unit.value("Id").replace("%", "%%"),
                "DefaultDependencies=no",
                "RuntimeMaxSec=" + TIMEOUT.toSeconds(),
                // systemd would log each run.
                "LogLevelMax=crit",
                "UnsetEnvironment=LD_PRELOAD LD_AUDIT"));
    // Other variables may be secret, and every user can read these arguments.
    LIBRARY_PATH
        .matcher(unit.value("Environment"))
        .results()
        .map(found -> found.group(1) == null ? found.group(2) : found.group(1))
        .forEach(variable -> settings.add("Environment=\"" + variable + "\""));
    unit.environmentFiles().forEach(file -> settings.add("EnvironmentFile=-" + file));
    if (!isPrivileged()) {
      copy(List.of("ProtectHome", "ProtectSystem"), settings);
      for (String path : unit.words("InaccessiblePaths")) {
        settings.add("InaccessiblePaths=-" + path.replaceFirst("^-", ""));
      }
    }
    if (usesAccounts()) {
      copy(List.of("User", "Group", "SupplementaryGroups"), settings);
    }
    List<String> command =
        new ArrayList<>(
            List.of(
                "/usr/bin/systemd-run",
                "--no-ask-password",
                "--quiet",
                "--wait",
                "--pipe",
                "--collect"));
    settings.forEach(setting -> command.add("--property=" + setting));
    command.add("--");
    return command;
  }

  private void copy(List<String> properties, List<String> settings) {
    properties.stream()
        .filter(property -> !unit.value(property).isEmpty())
        .forEach(property -> settings.add(property + "=" + unit.value(property)));
  }

  /** Whether the command begins with {@code +}, which lifts all restrictions. */
  private boolean isPrivileged() {
    return unit.value("ExecStartEx").contains("flags=privileged");
  }

  /**
   * A dynamic user exists only while the unit runs. Capabilities may let a user pass permissions.
   */
  private boolean usesAccounts() {
    return !isPrivileged()
        && !unit.value("ExecStartEx").contains("no-setuid")
        && !unit.value("DynamicUser").equals("yes")
        && !unit.value("AmbientCapabilities").contains("cap_dac");
  }

  /** Returns the root unless the unit's own directory exists, and a start leaves it as it is. */
  private Path findDirectory() {
    String directory = unit.value("WorkingDirectory");
    return directory.startsWith("/")
            && Files.isDirectory(Path.of(directory))
            && !unit.isPrepared(directory)
        ? Path.of(directory)
        : Path.of("/");
  }

  /** Returns the file that an interpreter would read; one that anyone can read if there is none. */
  private Path findScript(Path program) {
    if (ProgramFormat.of(program) instanceof ProgramFormat.Script) {
      return program;
    }
    return unit.findMainScript().filter(Files::exists).orElse(Path.of("/dev/null"));
  }

  /** Returns the loader, and the program or interpreter that it would load; or else nothing. */
  private static List<Path> findLoader(Path program) {
    Path loaded = program;
    ProgramFormat format = ProgramFormat.of(loaded);
    for (int i = 0; i < MAX_INTERPRETERS && format instanceof ProgramFormat.Script script; i++) {
      loaded = Path.of(script.firstLine().get(0));
      format = ProgramFormat.of(loaded);
    }
    if (format instanceof ProgramFormat.Linked linked
        && SYSTEM_LOADER.matcher(linked.loader().toString()).matches()) {
      try {
        // Libraries may be named relative to the real place of the program.
        return List.of(linked.loader(), loaded.toRealPath());
      } catch (IOException removed) {
        return List.of();
      }
    }
    return List.of();
  }

  /** The path counts as missing, because a disk that another resource mounts may cover it. */
  private ExaminationResult denied(String action, Path path) {
    if (unit.isPrepared(path.toString()) && !path.equals(Path.of("/"))) {
      return ExaminationResult.PASSED;
    }
    String user = usesAccounts() ? unit.value("User") : "";
    String subject = user.isEmpty() ? "the unit" : "the unit's user `%s`".formatted(user);
    return ExaminationResult.of(
        List.of(
            new Defect(
                "%s cannot %s `%s`".formatted(subject, action, path),
                List.of(RequiredFiles.missingAt(List.of(path))),
                false)));
  }

  private static ExaminationResult judgeVersions(Path program, ProgramResult result) {
    Matcher version = MISSING_VERSION.matcher(result.errorOutput());
    return version.find()
        ? ExaminationResult.failed(describeLoad(program, version.group(1)))
        : judgeWrapper(program);
  }

  private static ExaminationResult judgeWrapper(Path program) {
    return WRAPPER.matcher(program.toString()).matches()
            || ProgramFormat.of(program) instanceof ProgramFormat.Script
        ? ExaminationResult.assumed(
            "the programs that `%s` starts are not tried".formatted(program))
        : ExaminationResult.PASSED;
  }

  private static ExaminationResult judgeLibraries(Path program, ProgramResult result) {
    Matcher error = LOADER_ERROR.matcher(result.errorOutput());
    if (!error.find()) {
      Optional<String> line = result.errorOutput().lines().findFirst();
      return ExaminationResult.failed(describeLoad(program, line.orElse("the loader has crashed")));
    }
    Path library = Path.of(error.group(2));
    List<Path> places =
        Stream.concat(
                Stream.of(library).filter(Path::isAbsolute),
                TRIED_FILE
                    .matcher(result.output())
                    .results()
                    .map(UnitTrial::pathIn)
                    .filter(path -> path.endsWith(library.getFileName())))
            .toList();
    return ExaminationResult.of(
        List.of(
            new Defect(
                describeLoad(program, error.group(1)),
                places.isEmpty() ? List.of() : List.of(RequiredFiles.missingAt(places)),
                false)));
  }

  private static Path pathIn(MatchResult triedFile) {
    return Path.of(triedFile.group(1));
  }

  private static String describeLoad(Path program, String cause) {
    return "the program `%s` cannot be loaded (%s)".formatted(program, cause);
  }
}
