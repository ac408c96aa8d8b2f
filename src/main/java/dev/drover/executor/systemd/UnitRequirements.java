package dev.drover.executor.systemd;

import dev.drover.executor.RequiredFiles;
import dev.drover.executor.process.ProgramRunner.Program;
import dev.drover.model.plan.ExaminationResult.Defect;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the files that the start of one loaded unit needs, and that this machine lacks. */
final class UnitRequirements {
  /** The properties that this class reads. */
  static final String PROPERTIES =
      "FragmentPath,DropInPaths,ExecStartPre,ExecStart,ExecStartPost,ExecSearchPath,EnvironmentFiles,WorkingDirectory,"
          + "StateDirectory,CacheDirectory,LogsDirectory,ConfigurationDirectory,RootDirectory,RootImage,BindPaths,BindReadOnlyPaths";

  private static final int MAX_UNIT_BYTES = 1 << 20;
  private static final Pattern COMMAND =
      Pattern.compile("path=(.*?) ; argv\\[]=(.*?) ; ignore_errors=(yes|no)");
  private static final Pattern SCRIPT =
      Pattern.compile(
          "(?:\\S*/)?(?:(?:ba|da)?sh|python[\\d.]*|perl|ruby|node|php|java (?:-\\S+ ){0,50}-jar) (/[\\w./@+-]+\\.\\w+)(?: .*)?");
  private static final Pattern ENVIRONMENT_FILE =
      Pattern.compile("(/[^*?\\[]*) \\(ignore_errors=no\\)");

  /** Matches the settings that {@code systemctl show} cannot print. */
  private static final Pattern FILE_SETTING =
      Pattern.compile("\\s*((Condition|Assert|LoadCredential)\\w*)\\s*=\\s*(.*?)\\s*");

  private static final Pattern NEEDS_FILE =
      Pattern.compile(
          "LoadCredential.*|.*(PathExists|PathIsDirectory|DirectoryNotEmpty|FileNotEmpty|FileIsExecutable)");

  /** The parents of the directories that systemd creates for a start. */
  private static final Map<String, String> CREATED_DIRECTORIES =
      Map.of(
          "StateDirectory",
          "/var/lib/",
          "CacheDirectory",
          "/var/cache/",
          "LogsDirectory",
          "/var/log/",
          "ConfigurationDirectory",
          "/etc/");

  private final Map<String, List<String>> properties;

  UnitRequirements(Map<String, List<String>> properties) {
    this.properties = properties;
  }

  String value(String property) {
    return String.join(" ", properties.getOrDefault(property, List.of()));
  }

  List<String> words(String property) {
    return Stream.of(value(property).split(" ", -1))
        // Names with escaped characters are printed in quotes, and escaped once more.
        .map(word -> word.replace("\"", "").replace("\\\\", "\\"))
        .filter(word -> !word.isEmpty())
        .toList();
  }

  /** Whether the unit's processes see another file system than the daemon. */
  boolean hasOwnRoot() {
    return !value("RootDirectory").isEmpty() || !value("RootImage").isEmpty();
  }

  /** Returns the paths at which systemd mounts something for this unit alone. */
  Stream<String> bindTargets() {
    return Stream.of("BindPaths", "BindReadOnlyPaths")
        .flatMap(property -> words(property).stream())
        .map(bind -> bind.split(":", -1))
        .filter(parts -> parts.length > 1)
        .map(parts -> parts[1]);
  }

  /** Whether a start command of the unit names a path after its program. */
  boolean hasArgument(String path) {
    return COMMAND
        .matcher(value("ExecStart"))
        .results()
        .flatMap(UnitRequirements::argumentsOf)
        .anyMatch(path::equals);
  }

  private static Stream<String> argumentsOf(MatchResult command) {
    return Stream.of(command.group(2).split("[ >=;]", -1)).skip(1);
  }

  List<Defect> findDefects() {
    List<Defect> defects = new ArrayList<>();
    if (!value("FragmentPath").isEmpty()) {
      RequiredFiles.examine("the unit file", Path.of(value("FragmentPath")))
          .ifPresent(defects::add);
    }
    for (String line : properties.getOrDefault("EnvironmentFiles", List.of())) {
      Matcher file = ENVIRONMENT_FILE.matcher(line);
      if (file.matches()) {
        RequiredFiles.examine("the environment file", Path.of(file.group(1)))
            .ifPresent(defects::add);
      }
    }
    readFileSettings()
        .forEach(file -> RequiredFiles.examine("the required file", file).ifPresent(defects::add));
    if (!hasOwnRoot()) {
      defects.addAll(examineCommands());
      examineWorkingDirectory().ifPresent(defects::add);
    }
    return defects;
  }

  private List<Defect> examineCommands() {
    List<Defect> defects = new ArrayList<>();
    Set<String> earlierArguments = new HashSet<>();
    String commands = value("ExecStartPre") + value("ExecStart") + value("ExecStartPost");
    for (MatchResult command : COMMAND.matcher(commands).results().toList()) {
      if (command.group(3).equals("no")) {
        examineProgram(command.group(1))
            .or(() -> examineScript(command.group(2)))
            // An earlier command may create the file that it names.
            .filter(defect -> Collections.disjoint(defect.missingPaths(), earlierArguments))
            .ifPresent(defects::add);
      }
      argumentsOf(command).forEach(earlierArguments::add);
    }
    return defects;
  }

  private Optional<Defect> examineProgram(String program) {
    if (program.startsWith("/")) {
      return RequiredFiles.examineProgram("the program", Path.of(program));
    }
    boolean isFound =
        !value("ExecSearchPath").isEmpty()
            || Stream.of(Program.PATH.split(":", -1))
                .anyMatch(folder -> Files.isExecutable(Path.of(folder, program)));
    return isFound
        ? Optional.empty()
        : Optional.of(Defect.of("the program `%s` is not installed".formatted(program)));
  }

  private static Optional<Defect> examineScript(String arguments) {
    Matcher script = SCRIPT.matcher(arguments);
    return script.matches()
        ? RequiredFiles.examine("the program", Path.of(script.group(1)))
        : Optional.empty();
  }

  private Optional<Defect> examineWorkingDirectory() {
    String directory = value("WorkingDirectory");
    boolean isCreated =
        CREATED_DIRECTORIES.entrySet().stream()
            .anyMatch(
                parent ->
                    words(parent.getKey()).stream()
                        .anyMatch(name -> Path.of(parent.getValue(), name).startsWith(directory)));
    return directory.startsWith("/") && !isCreated
        ? RequiredFiles.examine("the working directory", Path.of(directory))
        : Optional.empty();
  }

  /** Returns the plain paths of conditions, assertions and credentials. */
  private List<Path> readFileSettings() {
    Map<String, List<Path>> byFamily = new TreeMap<>();
    for (Matcher setting : readSettings()) {
      List<Path> files = byFamily.computeIfAbsent(setting.group(2), first -> new ArrayList<>());
      String path = setting.group(3).replaceFirst("^[\\w.-]+:", "");
      if (setting.group(3).isEmpty()) {
        files.clear();
      } else if (NEEDS_FILE.matcher(setting.group(1)).matches() && path.matches("/[^%\\\\]*")) {
        files.add(Path.of(path));
      }
    }
    return byFamily.values().stream().flatMap(List::stream).toList();
  }

  boolean hasCondition() {
    return readSettings().stream().anyMatch(setting -> setting.group(2).equals("Condition"));
  }

  private List<Matcher> readSettings() {
    return Stream.concat(Stream.of(value("FragmentPath")), words("DropInPaths").stream())
        .flatMap(file -> readLines(Path.of(file)).stream())
        .map(FILE_SETTING::matcher)
        .filter(Matcher::matches)
        .toList();
  }

  private static List<String> readLines(Path file) {
    try {
      return Files.isRegularFile(file) && Files.size(file) <= MAX_UNIT_BYTES
          ? Files.readAllLines(file)
          : List.of();
    } catch (IOException unreadable) {
      return List.of();
    }
  }
}
