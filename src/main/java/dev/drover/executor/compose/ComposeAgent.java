package dev.drover.executor.compose;

import dev.drover.executor.AgentCall;
import dev.drover.executor.AgentResult;
import dev.drover.executor.ResourceAgent;
import dev.drover.executor.container.ContainerProcesses;
import dev.drover.executor.container.ProgramLaunch;
import dev.drover.executor.container.ServiceQueries;
import dev.drover.executor.process.ProgramRunner;
import dev.drover.executor.tools.AgentTools;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.task.Task;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Runs Compose projects as resources. {@code docs/services.md} describes the parameters.
 *
 * <p>{@code monitor} and {@code status} give exit code 0 if every service has healthy containers, 7
 * if no container is active, and else 1 with the containers that have a problem. A start without
 * the file, and a start or probe without the engine or Compose, gives exit code 5 with status 7
 * (not installed).
 *
 * <p>Monitors and stops also work without Compose or the file. If the engine fails as well, such as
 * docker without its daemon, the project counts as stopped if no container of that engine has a
 * process on this machine. So a node is not fenced for lacking a program.
 */
public final class ComposeAgent implements ResourceAgent {
  /** The directories in which most machines have container engines. */
  public static final List<Path> DEFAULT_FOLDERS =
      Stream.of("/usr/local/sbin", "/usr/local/bin", "/usr/sbin", "/usr/bin", "/sbin", "/bin")
          .map(Path::of)
          .toList();

  private static final Duration QUERY_TIMEOUT = Duration.ofSeconds(10);

  private final ContainerEngine engine;
  private final Path stateFolder;
  private final Predicate<String> hasContainerProcess;

  /**
   * Creates an agent for the engines on this machine.
   *
   * @param directories the absolute paths in which engines are searched
   */
  public ComposeAgent(List<Path> folders, ProgramRunner programRunner) {
    this(folders, programRunner, AgentTools.STATE_FOLDER, ContainerProcesses::exist);
  }

  /**
   * Creates an agent.
   *
   * @param stateFolder the directory for {@link ServiceClaim claims}
   * @param hasContainerProcess checks whether any container of an engine has a process
   */
  ComposeAgent(
      List<Path> folders,
      ProgramRunner programRunner,
      Path stateFolder,
      Predicate<String> hasContainerProcess) {
    this.engine = new ContainerEngine(folders, programRunner);
    this.stateFolder = stateFolder;
    this.hasContainerProcess = hasContainerProcess;
  }

  @Override
  public RunningCall start(AgentCall call, Consumer<AgentResult> whenEnded) {
    ComposeProject project;
    try {
      project = ComposeProject.fromParameters(call);
    } catch (IllegalArgumentException e) {
      return ResourceAgent.completeWithoutRunning(
          AgentResult.notConfigured("`%s`: %s".formatted(call.agent(), e.getMessage())), whenEnded);
    }
    Path program = engine.findProgram(project.runtime());
    if (program == null) {
      if (call.task() == Task.STOP && !hasContainerProcess.test(project.runtime())) {
        return ResourceAgent.completeWithoutRunning(
            AgentResult.completed(OcfExitCode.OK, "", Duration.ZERO), whenEnded);
      }
      return ResourceAgent.completeWithoutRunning(
          AgentResult.notInstalled(
              "the program `%s` is not in %s"
                  .formatted(project.runtime(), engine.searchedFolders())),
          whenEnded);
    }
    ComposeOperation operation = new ComposeOperation(engine, program, project, call, whenEnded);
    ServiceClaim claim = new ServiceClaim(stateFolder, project, call.resource());
    boolean isProbe = call.interval().isZero();
    switch (call.task().known()) {
      case START -> {
        if (!project.isInstalled()) {
          return ResourceAgent.completeWithoutRunning(
              AgentResult.notInstalled("`%s` does not exist".formatted(project.requiredPath())),
              whenEnded);
        }
        ComposeProgram.find(
            operation,
            compose -> {
              claim.record();
              new ProjectStart(project, compose, operation).run();
            },
            operation::finishAsNotInstalled);
      }
      case STOP ->
          new ProjectStop(
                  project,
                  claim,
                  operation,
                  whenEngineFails(project, operation, reason -> operation.finish(OcfExitCode.OK)))
              .run();
      case MONITOR, STATUS ->
          ComposeContainer.list(
              operation,
              containers -> check(project, claim, containers, isProbe, operation),
              whenEngineFails(
                  project,
                  operation,
                  reason -> operation.finishAsNotRunning(isProbe ? "" : reason)));
      default -> {
        return ResourceAgent.completeWithoutRunning(
            AgentResult.notSupported("Compose projects do not support `%s`".formatted(call.task())),
            whenEnded);
      }
    }
    return operation;
  }

  /**
   * Checks whether a monitor would find a resource active, without changing anything. The engine is
   * asked only if it runs a container, because a question could start it through its socket.
   *
   * @return false if that is unknown
   */
  public CompletableFuture<Boolean> isActive(AgentCall call) {
    return query(
        call,
        false,
        (operation, answer) -> {
          ComposeProject project = operation.project();
          if (!hasContainerProcess.test(project.runtime())) {
            answer.accept(false);
            return;
          }
          ServiceClaim claim = new ServiceClaim(stateFolder, project, call.resource());
          ComposeContainer.list(
              operation,
              containers -> answer.accept(isActive(project, claim, containers)),
              operation::fail);
        });
  }

  /** Returns the time that the containers of a project may take to stop; empty if unknown. */
  public CompletableFuture<Optional<Duration>> findStopTime(AgentCall call) {
    return query(
        call,
        Optional.empty(),
        (operation, answer) ->
            ComposeContainer.list(
                operation,
                containers ->
                    GracePeriods.find(
                        operation,
                        containers,
                        found -> answer.accept(found.map(GracePeriods::total))),
                operation::fail));
  }

  /** See {@link ServiceQueries#findContainers}. */
  public CompletableFuture<List<String>> findContainers(AgentCall call) {
    return query(call, List.of(), ProjectQueries::findContainers);
  }

  /** See {@link ServiceQueries#findLaunches}. */
  public CompletableFuture<List<ProgramLaunch>> findLaunches(AgentCall call) {
    return query(call, List.of(), ProjectQueries::findLaunches);
  }

  /** See {@link ServiceQueries#findRestartPolicies}. */
  public CompletableFuture<Optional<List<String>>> findRestartPolicies(AgentCall call) {
    return query(call, Optional.empty(), ProjectQueries::findRestartPolicies);
  }

  /** Runs commands that only read, and gives a default if one of them fails. */
  private <T> CompletableFuture<T> query(
      AgentCall call, T ifUnknown, BiConsumer<ComposeOperation, Consumer<T>> commands) {
    CompletableFuture<T> answer = new CompletableFuture<>();
    ComposeProject project;
    try {
      project = ComposeProject.fromParameters(call);
    } catch (IllegalArgumentException reportedByOperations) {
      return CompletableFuture.completedFuture(ifUnknown);
    }
    Path program = engine.findProgram(project.runtime());
    if (program == null) {
      return CompletableFuture.completedFuture(ifUnknown);
    }
    AgentCall brief = call.withTimeout(QUERY_TIMEOUT);
    commands.accept(
        new ComposeOperation(
            engine, program, project, brief, failure -> answer.complete(ifUnknown)),
        answer::complete);
    return answer;
  }

  private static boolean isActive(
      ComposeProject project, ServiceClaim claim, List<ComposeContainer> containers) {
    // If the services have exited, their dependencies may still need a stop.
    List<String> ownServices = claim.isProjectShared(containers) ? project.services() : List.of();
    return !ProjectHealth.containersOf(project.services(), containers).isEmpty()
        && ProjectHealth.containersOf(ownServices, containers).stream()
            .anyMatch(ComposeContainer::isActive);
  }

  private Consumer<String> whenEngineFails(
      ComposeProject project, ComposeOperation operation, Consumer<String> ifStopped) {
    return reason -> {
      if (hasContainerProcess.test(project.runtime())) {
        operation.fail(reason);
      } else {
        ifStopped.accept(reason);
      }
    };
  }

  private static void check(
      ComposeProject project,
      ServiceClaim claim,
      List<ComposeContainer> containers,
      boolean isProbe,
      ComposeOperation operation) {
    if (isActive(project, claim, containers)) {
      claim.record();
      ProjectHealth.findServices(
          operation, services -> ProjectHealth.report(services, containers, operation));
      return;
    }
    claim.release();
    if (isProbe) {
      ComposeProgram.find(
          operation,
          compose -> operation.finish(OcfExitCode.NOT_RUNNING),
          operation::finishAsNotInstalled);
    } else {
      operation.finishAsNotRunning(ProjectHealth.describeCrashes(project.services(), containers));
    }
  }
}
