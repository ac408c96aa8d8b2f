package dev.drover.executor.compose;

import dev.drover.executor.AgentCall;
import dev.drover.executor.AgentResult;
import dev.drover.executor.RequiredFiles;
import dev.drover.executor.process.ProgramRunner;
import dev.drover.model.plan.ExaminationResult.Defect;
import dev.drover.model.plan.ExaminationResult.MissingFile;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

/** Finds out whether this machine has a valid Compose project, without starting a container. */
public final class ComposeExaminer {
  /** Compose is slow to start, so it reads an unchanged, valid project only this often. */
  static final Duration VALIDITY = Duration.ofMinutes(30);

  private record Validation(List<Long> modificationTimes, Instant expiry) {}

  private final List<Path> folders;
  private final InstantSource monotonicClock;
  private final Map<ComposeProject, Validation> validated = new ConcurrentHashMap<>();

  /** Creates an examiner that searches some directories for the engines. */
  public ComposeExaminer(List<Path> folders, InstantSource monotonicClock) {
    this.folders = folders;
    this.monotonicClock = monotonicClock;
  }

  /**
   * Examines the project of a call, and blocks meanwhile.
   *
   * @param isRequested whether an operator waits for the result, so that no earlier one counts
   */
  public Optional<Defect> examine(AgentCall call, ProgramRunner programs, boolean isRequested) {
    ComposeProject project;
    try {
      project = ComposeProject.fromParameters(call);
    } catch (IllegalArgumentException invalid) {
      return Optional.of(Defect.of(String.valueOf(invalid.getMessage())));
    }
    ContainerEngine engine = new ContainerEngine(folders, programs);
    Path program = engine.findProgram(project.runtime());
    if (program == null) {
      return Optional.of(
          Defect.of("the program `%s` is not installed".formatted(project.runtime())));
    } else if (!project.isInstalled()) {
      return RequiredFiles.examine("the Compose project", project.requiredPath());
    }
    Instant now = monotonicClock.instant();
    validated.values().removeIf(each -> each.expiry.isBefore(now));
    List<Long> times = new ProjectFiles(project).modificationTimes(folders);
    Validation last = validated.get(project);
    if (!isRequested && last != null && last.modificationTimes.equals(times)) {
      return Optional.empty();
    }
    validated.remove(project);
    CompletableFuture<AgentResult> end = new CompletableFuture<>();
    validate(new ComposeOperation(engine, program, project, call, end::complete));
    OperationResult result = end.join().operationResult();
    if (result.exitCode() == OcfExitCode.OK) {
      validated.put(project, new Validation(times, now.plus(VALIDITY)));
      return Optional.empty();
    }

    List<Path> files = new ProjectFiles(project).main();
    // A directory without any of them may be the mount point of a disk.
    List<MissingFile> missing =
        files.stream().allMatch(Files::notExists)
            ? List.of(RequiredFiles.missingAt(files))
            : RequiredFiles.findMissingIn(end.join().errorOutput());
    return Optional.of(new Defect(result.reason(), missing, false));
  }

  private static void validate(ComposeOperation operation) {
    ComposeProgram.find(
        operation,
        compose -> {
          List<String> command = compose.command(operation.project(), "config");
          // The error output is not shown, because it quotes the values of variables.
          AgentResult failure =
              AgentResult.error("`%s` fails".formatted(String.join(" ", command)), Duration.ZERO);
          operation.run(
              command,
              output -> operation.finish(OcfExitCode.OK),
              errors -> operation.finish(failure.withOutput("", errors)));
        },
        operation::finishAsNotInstalled);
  }
}
