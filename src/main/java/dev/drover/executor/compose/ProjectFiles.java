package dev.drover.executor.compose;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The files from which Compose may read a project. */
record ProjectFiles(ComposeProject project) {
  private static final List<String> DEFAULT_NAMES =
      List.of("compose.yaml", "compose.yml", "docker-compose.yaml", "docker-compose.yml");

  /** Returns those of which one must exist. */
  List<Path> main() {
    Path path = project.requiredPath();
    return project.file() == null
        ? DEFAULT_NAMES.stream().map(path::resolve).toList()
        : List.of(path);
  }

  /** Returns these, the files that override them, and that of the variables. */
  List<Path> all() {
    Stream<Path> overrides =
        project.file() == null
            ? DEFAULT_NAMES.stream()
                .map(name -> project.requiredPath().resolve(name.replace(".", ".override.")))
            : Stream.empty();
    Path variables = main().get(0).resolveSibling(".env");
    return Stream.of(main().stream(), overrides, Stream.of(variables))
        .flatMap(files -> files)
        .toList();
  }

  /**
   * Returns values that change with the project, or with the programs in some directories. The time
   * of a directory changes when a file in it is added or removed.
   */
  List<Long> modificationTimes(List<Path> programFolders) {
    return Stream.of(all(), List.of(main().get(0).resolveSibling(".")), programFolders)
        .flatMap(List::stream)
        .map(path -> path.toFile().lastModified())
        .toList();
  }
}
