package dev.drover.executor.systemd;

import dev.drover.executor.ProgramFormat;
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
          + "StateDirectory,CacheDirectory,LogsDirectory,ConfigurationDirectory,RootDirectory,RootImage,BindPaths,BindReadOnlyPaths,"
          + "ReadWritePaths,ReadOnlyPaths,InaccessiblePaths,ExecPaths,NoExecPaths";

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

  /** systemd refuses a start if a path in one of these is missing, unless it begins with `-`. */
  private static final List<String> MOUNTED_PATHS =
      List.of("ReadWritePaths", "ReadOnlyPaths", "InaccessiblePaths", "ExecPaths", "NoExecPaths");

  private static final List<String> BOUND_PATHS = List.of("BindPaths", "BindReadOnlyPaths");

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
    return BOUND_PATHS.stream()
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

  /** Whether a command that must succeed names a program, at the latest the main command. */
  boolean startsOnlyWith(String program) {
    return COMMAND
        .matcher(value("ExecStartPre") + value("ExecStart"))
        .results()
        .filter(command -> command.group(3).equals("no"))
        .anyMatch(command -> (" " + command.group(2) + " ").contains(" " + program + " "));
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
      MOUNTED_PATHS.forEach(property -> defects.addAll(examinePaths(property)));
    }
    BOUND_PATHS.forEach(property -> defects.addAll(examinePaths(property)));
    return defects;
  }

  private List<Defect> examinePaths(String property) {
    // systemd does not quote a path with a space, whose further words then lack the first slash.
    return Stream.of(value(property).split(" (?=[-+]*/)", -1))
        .map(word -> BOUND_PATHS.contains(property) ? word.split(":", -1)[0] : word)
        .filter(path -> path.matches("/[^\"\\\\]*") && !isPrepared(path))
        .flatMap(path ->
            RequiredFiles.examine("in `%s=`, the path".formatted(property), Path.of(path)).stream())
        .toList();
  }

  /** Whether a start may create a path or change its owner, before it runs the main program. */
  boolean isPrepared(String path) {
    boolean isNamedByCommand =
        COMMAND
            .matcher(value("ExecStartPre"))
            .results()
            .flatMap(UnitRequirements::argumentsOf)
            .anyMatch(word -> word.startsWith("/") && overlap(Path.of(word), Path.of(path)));
    return isNamedByCommand
        || createdDirectories().anyMatch(created -> overlap(created, Path.of(path)));
  }

  private static boolean overlap(Path one, Path other) {
    return one.startsWith(other) || other.startsWith(one);
  }

  private Stream<Path> createdDirectories() {
    return CREATED_DIRECTORIES.entrySet().stream()
        .flatMap(parent ->
            words(parent.getKey()).stream().map(name -> Path.of(parent.getValue(), name)));
  }

  /** Returns the files from which the unit gets variables. */
  List<String> environmentFiles() {
    return properties.getOrDefault("EnvironmentFiles", List.of()).stream()
        .map(line -> line.replaceFirst(" \\(ignore_errors=\\w+\\)$", ""))
        .filter(file -> file.startsWith("/"))
        .toList();
  }

  /**
   * Returns the program of the first {@code ExecStart=}, if that must succeed and has no defect.
   */
  Optional<Path> findMainProgram() {
    return findMainCommand()
        .map(command -> command.group(1))
        .flatMap(
            program -> program.startsWith("/") ? Optional.of(Path.of(program)) : search(program))
        .filter(program -> RequiredFiles.examineProgram("the program", program).isEmpty());
  }

  /** Returns the script that the main program gets, if that is a known interpreter. */
  Optional<Path> findMainScript() {
    return findMainCommand()
        .map(command -> SCRIPT.matcher(command.group(2)))
        .filter(Matcher::matches)
        .map(script -> Path.of(script.group(1)));
  }

  private Optional<MatchResult> findMainCommand() {
    return COMMAND
        .matcher(value("ExecStart"))
        .results()
        .findFirst()
        .filter(command -> command.group(3).equals("no"));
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
      return RequiredFiles.examineProgram("the program", Path.of(program))
          .or(() -> examineSearchedInterpreter(Path.of(program)));
    }
    return !value("ExecSearchPath").isEmpty() || search(program).isPresent()
        ? Optional.empty()
        : Optional.of(Defect.of("the program `%s` is not installed".formatted(program)));
  }

  /** Looks for the interpreter of {@code #!/usr/bin/env NAME}, unless the unit may set a path. */
  private Optional<Defect> examineSearchedInterpreter(Path program) {
    boolean maySetPath =
        !value("ExecSearchPath").isEmpty()
            || !environmentFiles().isEmpty()
            || words("Environment").stream().anyMatch(variable -> variable.startsWith("PATH="));
    if (maySetPath || !(ProgramFormat.of(program) instanceof ProgramFormat.Script script)) {
      return Optional.empty();
    }
    List<String> words = script.firstLine();
    boolean isSearched =
        words.size() == 2 && words.get(0).endsWith("/env") && words.get(1).matches("\\w[\\w.-]*");
    return isSearched && search(words.get(1)).isEmpty()
        ? Optional.of(
            Defect.of(
                "the interpreter `%s` of `%s` is not installed".formatted(words.get(1), program)))
        : Optional.empty();
  }

  private Optional<Path> search(String program) {
    return Stream.of(Program.PATH.split(":", -1))
        .filter(folder -> value("ExecSearchPath").isEmpty())
        .map(folder -> Path.of(folder, program))
        .filter(Files::isExecutable)
        .findFirst();
  }

  private static Optional<Defect> examineScript(String arguments) {
    Matcher script = SCRIPT.matcher(arguments);
    return script.matches()
        ? RequiredFiles.examine("the program", Path.of(script.group(1)))
        : Optional.empty();
  }

  private Optional<Defect> examineWorkingDirectory() {
    String directory = value("WorkingDirectory");
    boolean isCreated = createdDirectories().anyMatch(created -> created.startsWith(directory));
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
