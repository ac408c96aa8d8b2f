package dev.drover.executor;

import dev.drover.model.plan.ExaminationResult.Defect;
import dev.drover.model.plan.ExaminationResult.MissingFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds out whether the files that a service needs are there. Blocks if a file system hangs. */
public final class RequiredFiles {
  private static final int MAX_LINKS = 20;
  private static final int MAX_NAMED_PATHS = 20;
  private static final Pattern ABSOLUTE_PATH =
      Pattern.compile("(?<![\\w/.])(/[\\w.@+-]{1,255}){1,30}");

  /** Sockets and process ids of a service that does not run. */
  private static final List<String> RUNTIME_DIRECTORIES = List.of("/run", "/var/run");

  private RequiredFiles() {}

  /**
   * Examines a file or directory.
   *
   * @param purpose names the file in a sentence, such as {@code the program}
   */
  public static Optional<Defect> examine(String purpose, Path file) {
    // A daemon without privileges cannot tell in every directory.
    return Files.notExists(file)
        ? Optional.of(
            new Defect(
                "%s `%s` does not exist".formatted(purpose, file),
                List.of(missingAt(List.of(file))),
                false))
        : Optional.empty();
  }

  /** Examines a program, and its interpreter if it is a script. */
  public static Optional<Defect> examineProgram(String purpose, Path file) {
    if (Files.exists(file) && !(Files.isRegularFile(file) && Files.isExecutable(file))) {
      return Optional.of(Defect.of("%s `%s` is not executable".formatted(purpose, file)));
    }
    return examine(purpose, file).or(() -> examineContent(purpose, file));
  }

  private static Optional<Defect> examineContent(String purpose, Path file) {
    ProgramFormat format = ProgramFormat.of(file);
    if (format instanceof ProgramFormat.Broken broken) {
      return Optional.of(Defect.of("%s `%s` %s".formatted(purpose, file, broken.reason())));
    }
    if (format instanceof ProgramFormat.Linked linked) {
      return examine("the loader", linked.loader());
    }
    if (format instanceof ProgramFormat.Script script
        && script.firstLine().get(0).startsWith("/")) {
      Path interpreter = Path.of(script.firstLine().get(0));
      return ProgramFormat.of(interpreter) instanceof ProgramFormat.Script
          ? Optional.empty()
          : examineProgram("the interpreter", interpreter);
    }
    return Optional.empty();
  }

  /** Examines an agent. Unlike systemd, Drover lets the shell run a text without {@code #!}. */
  public static Optional<Defect> examineAgent(Path file) {
    return Files.isExecutable(file) && ProgramFormat.of(file).equals(ProgramFormat.PLAIN_TEXT)
        ? Optional.empty()
        : examineProgram("the agent", file);
  }

  /**
   * Returns the files in another program's error output that do not exist, except volatile ones.
   */
  public static List<MissingFile> findMissingIn(String text) {
    return ABSOLUTE_PATH
        .matcher(text)
        .results()
        .limit(MAX_NAMED_PATHS)
        // A path may end a sentence.
        .map(found -> Path.of(found.group().replaceFirst("\\.$", "")))
        .filter(path -> RUNTIME_DIRECTORIES.stream().noneMatch(path::startsWith))
        .filter(Files::notExists)
        .map(path -> missingAt(List.of(path)))
        .distinct()
        .toList();
  }

  /** Describes a file that could be at any of some paths. */
  public static MissingFile missingAt(List<Path> paths) {
    return new MissingFile(paths.stream().flatMap(path -> withLinkTargets(path).stream()).toList());
  }

  /** Returns a path and those to which it leads, even if the last one does not exist. */
  private static List<String> withLinkTargets(Path path) {
    return Stream.iterate(
            Optional.of(path),
            Optional::isPresent,
            each -> each.flatMap(RequiredFiles::followFirstLink))
        .limit(MAX_LINKS)
        .flatMap(Optional::stream)
        .map(each -> each.normalize().toString())
        .toList();
  }

  private static Optional<Path> followFirstLink(Path path) {
    Path start = Path.of("/");
    for (Path name : path) {
      start = start.resolve(name);
      if (Files.isSymbolicLink(start)) {
        try {
          return Optional.of(
              start
                  .resolveSibling(Files.readSymbolicLink(start))
                  .resolve(start.relativize(path))
                  .normalize());
        } catch (IOException removed) {
          return Optional.empty();
        }
      }
    }
    return Optional.empty();
  }
}
