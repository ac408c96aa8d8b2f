package dev.drover.executor.compose;

import dev.drover.executor.AgentCall;
import dev.drover.executor.AgentResult;
import dev.drover.executor.ResourceAgent.RunningCall;
import dev.drover.executor.process.ProgramRunner;
import dev.drover.executor.process.ProgramRunner.ProgramResult;
import dev.drover.model.status.OcfExitCode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Runs the commands of one operation in sequence, within its timeout. Each callback must either run
 * another command or finish the operation. A timeout or cancellation finishes it without callback.
 */
final class ComposeOperation implements RunningCall {
  private final ContainerEngine engine;
  private final Path engineProgram;
  private final ComposeProject project;
  private final AgentCall call;
  private final Consumer<AgentResult> whenEnded;
  private final long startNanos = System.nanoTime();
  private final Queue<ProgramRunner.RunningProgram> programs = new ConcurrentLinkedQueue<>();
  private volatile boolean cancelled;

  ComposeOperation(
      ContainerEngine engine,
      Path engineProgram,
      ComposeProject project,
      AgentCall call,
      Consumer<AgentResult> whenEnded) {
    this.engine = engine;
    this.engineProgram = engineProgram;
    this.project = project;
    this.call = call;
    this.whenEnded = whenEnded;
  }

  ContainerEngine engine() {
    return engine;
  }

  ComposeProject project() {
    return project;
  }

  /** Returns the command that calls docker or podman with some arguments. */
  List<String> engineCommand(String... arguments) {
    return concat(List.of(engineProgram.toString()), List.of(arguments));
  }

  static List<String> concat(List<String> first, List<String> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }

  /**
   * Runs a command.
   *
   * @param whenSucceeded receives the output
   * @param whenFailed receives the reason if the command exits with an error
   */
  void run(List<String> command, Consumer<String> whenSucceeded, Consumer<String> whenFailed) {
    Duration timeout = remaining().toMillis() > 0 ? remaining() : Duration.ofMillis(1);
    programs.add(
        engine.run(
            Path.of(command.get(0)),
            command.subList(1, command.size()),
            timeout,
            result -> {
              if (result.endKind() != ProgramResult.EndKind.EXITED) {
                finish(AgentResult.fromProgramResult(call, result));
              } else if (result.exitCode() != 0) {
                whenFailed.accept(describeFailure(result, command));
              } else {
                whenSucceeded.accept(result.output());
              }
            }));
    if (cancelled) {
      cancel();
    }
  }

  /**
   * Runs a command. The result stays incomplete if a timeout or cancellation ends the operation.
   */
  CompletableFuture<String> run(List<String> command) {
    CompletableFuture<String> output = new CompletableFuture<>();
    run(command, output::complete, reason -> output.completeExceptionally(new IOException(reason)));
    return output;
  }

  /** Runs a command whose effect is checked afterwards, so that its exit code does not matter. */
  void attempt(List<String> command, Runnable next) {
    run(command, output -> next.run(), reason -> next.run());
  }

  @Override
  public void cancel() {
    cancelled = true;
    // Has no effect on commands that have completed.
    programs.forEach(ProgramRunner.RunningProgram::cancel);
  }

  void finish(AgentResult result) {
    whenEnded.accept(result);
  }

  void finish(int exitCode) {
    finish(AgentResult.completed(exitCode, "", elapsed()));
  }

  /** Reports that no container runs. A reason tells a crash from the regular end of a job. */
  void finishAsNotRunning(String reason) {
    finish(AgentResult.completed(OcfExitCode.NOT_RUNNING, reason, elapsed()));
  }

  void fail(String reason) {
    finish(AgentResult.completed(OcfExitCode.GENERIC_ERROR, reason, elapsed()));
  }

  void finishAsNotInstalled(String reason) {
    finish(AgentResult.notInstalled(reason));
  }

  boolean isTimeoutImplied() {
    return call.isTimeoutImplied();
  }

  Duration remaining() {
    return call.timeout().minus(elapsed());
  }

  private Duration elapsed() {
    return Duration.ofNanos(System.nanoTime() - startNanos);
  }

  /** Reports the last line, which is the error. The lines before it describe the progress. */
  private static String describeFailure(ProgramResult result, List<String> command) {
    String lastLine =
        result.errorOutput().lines().filter(line -> !line.isBlank()).reduce("", (a, line) -> line);
    return "`%s` failed with exit code %d: %s"
        .formatted(String.join(" ", command), result.exitCode(), lastLine.strip());
  }
}
