package dev.drover.executor.compose;

import dev.drover.executor.AgentCall;
import dev.drover.executor.process.ProgramRunner;
import dev.drover.format.ComposeFile;
import dev.drover.format.ComposeFile.HostPath;
import dev.drover.format.DurableFiles;
import dev.drover.model.plan.ExaminationResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.regex.Matcher;

/**
 * Finds the mounts of a project that depend on {@code ~}, {@code HOME} or {@code PWD}. Compose has
 * none of them when Drover runs it, so it mounts other paths than in an operator's shell.
 */
public final class MountExaminer {
  private static final String OWN_HOME = System.getProperty("user.home");
  private static final int MAX_PARENT_STEPS = 8;

  private static final ExaminationResult UNREADABLE =
      ExaminationResult.assumed("Compose cannot read the project");

  private record Known(List<Long> modificationTimes, Instant expiry, ExaminationResult result) {}

  private final List<Path> folders;
  private final InstantSource monotonicClock;
  private final Map<ComposeProject, Known> known = new ConcurrentHashMap<>();

  /** Creates an examiner that searches some directories for the engines. */
  public MountExaminer(List<Path> folders, InstantSource monotonicClock) {
    this.folders = folders;
    this.monotonicClock = monotonicClock;
  }

  /**
   * Returns a notice for each such mount, and blocks meanwhile.
   *
   * @param isRequested whether an operator waits for the result, so that no earlier one counts
   */
  public ExaminationResult examine(AgentCall call, ProgramRunner programs, boolean isRequested) {
    ComposeProject project;
    try {
      project = ComposeProject.fromParameters(call);
    } catch (IllegalArgumentException reportedByOperations) {
      return UNREADABLE;
    }
    ContainerEngine engine = new ContainerEngine(folders, programs);
    Path program = engine.findProgram(project.runtime());
    if (program == null) {
      return UNREADABLE;
    }
    Instant now = monotonicClock.instant();
    known.values().removeIf(each -> each.expiry.isBefore(now));
    List<Long> times = new ProjectFiles(project).modificationTimes(folders);
    Known last = known.get(project);
    if (!isRequested && last != null && last.modificationTimes.equals(times)) {
      return last.result;
    }
    Function<List<String>, Optional<ComposeFile>> read =
        wrapper -> {
          CompletableFuture<Optional<ComposeFile>> file = new CompletableFuture<>();
          ProjectQueries.readFile(
              new ComposeOperation(
                  engine, program, project, call, end -> file.complete(Optional.empty())),
              wrapper,
              file::complete);
          return file.join();
        };
    ExaminationResult result = examineInOtherHome(project, read);
    if (result.assumption().isEmpty()) {
      known.put(project, new Known(times, now.plus(ComposeExaminer.VALIDITY), result));
    }
    return result;
  }

  /** A path depends on these values if a directory that only they name appears in it. */
  private static ExaminationResult examineInOtherHome(
      ComposeProject project, Function<List<String>, Optional<ComposeFile>> read) {
    Path home;
    Optional<ComposeFile> marked;
    try {
      home = Files.createTempDirectory("drover-home-");
      marked = read.apply(wrapperFor(Files.createDirectories(nestedIn(home))));
      DurableFiles.deleteWithoutSync(home);
    } catch (IOException unwritable) {
      return ExaminationResult.assumed("the daemon cannot use a temporary directory");
    }
    if (marked.isEmpty()) {
      return UNREADABLE;
    }
    String mark = String.valueOf(home.getFileName());
    // podman-compose expands the tilde only when it creates a container.
    List<HostPath> dependent =
        marked.get().hostPaths(project.services()).stream()
            .filter(each -> each.path().contains(mark) || each.path().startsWith("~"))
            .toList();
    if (dependent.isEmpty()) {
      return ExaminationResult.PASSED;
    }
    List<HostPath> used =
        read.apply(List.of()).map(file -> file.hostPaths(project.services())).orElse(List.of());
    MountLines lines = new MountLines(new ProjectFiles(project).all());
    return ExaminationResult.ofNotices(
        dependent.stream()
            .map(each ->
                "%s (%s)"
                    .formatted(
                        describe(each, used), lines.locate(each.owner(), restOf(each, mark))))
            .toList());
  }

  /** Compose 1 resolves each {@code ..} in a path, which must not remove the directory's name. */
  private static Path nestedIn(Path directory) {
    return directory.resolve((directory.getFileName() + "/").repeat(MAX_PARENT_STEPS));
  }

  /** Compose itself may be installed in the real home directory. */
  private static List<String> wrapperFor(Path home) {
    return List.of(
        "/usr/bin/env",
        "--chdir=" + home,
        "HOME=" + home,
        "PWD=" + home,
        "DOCKER_CONFIG=" + OWN_HOME + "/.docker",
        "PYTHONUSERBASE=" + OWN_HOME + "/.local");
  }

  private static String restOf(HostPath mount, String mark) {
    String path = mount.path();
    return path.startsWith("~")
        ? path.substring(1)
        : path.substring(path.lastIndexOf(mark) + mark.length());
  }

  private static String describe(HostPath mount, List<HostPath> used) {
    String path =
        used.stream()
            .filter(mount::isSameMount)
            .map(each -> each.path().replaceFirst("^~(?=/|$)", Matcher.quoteReplacement(OWN_HOME)))
            .map(each -> Path.of(each).normalize().toString())
            .findFirst()
            .orElse("no valid path");
    String target = mount.target().isEmpty() ? "" : " at " + mount.target();
    return "the %s `%s` mounts %s%s".formatted(mount.section(), mount.owner(), path, target);
  }
}
