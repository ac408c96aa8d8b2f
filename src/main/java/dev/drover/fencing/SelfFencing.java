package dev.drover.fencing;

import dev.drover.devices.FenceAgentAction;
import dev.drover.executor.process.ProgramRunner;
import dev.drover.executor.process.ProgramRunner.Program;
import dev.drover.executor.process.ProgramRunner.ProgramResult;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Reboots or powers off this machine at once, without stopping any service. It asks the kernel
 * first, and runs a command if this fails.
 */
public final class SelfFencing {
  /** The file that triggers SysRq actions of the Linux kernel. */
  public static final Path SYSRQ = Path.of("/proc/sysrq-trigger");

  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Map<FenceAgentAction, Byte> SYSRQ_KEYS =
      Map.of(FenceAgentAction.REBOOT, (byte) 'b', FenceAgentAction.OFF, (byte) 'o');

  private final Path sysrqFile;
  private final Map<FenceAgentAction, List<String>> commands;
  private final ProgramRunner programRunner;

  /**
   * Creates an instance without any effect on the machine.
   *
   * @param sysrqFile {@link #SYSRQ} except in tests
   * @param commands the commands for {@code reboot} and {@code off}, each with an absolute path and
   *     its arguments
   */
  public SelfFencing(
      Path sysrqFile, Map<FenceAgentAction, List<String>> commands, ProgramRunner programRunner) {
    this.sysrqFile = sysrqFile;
    this.commands = Map.copyOf(commands);
    this.programRunner = programRunner;
  }

  /**
   * The result, which can be read only until the machine stops.
   *
   * @param hasStarted whether the reboot or power-off has begun
   * @param reason what was done, or why nothing was possible
   */
  public record Result(boolean hasStarted, String reason) {}

  /**
   * Reboots or powers off this machine. The future never fails.
   *
   * @param action {@code reboot} or {@code off}
   */
  public CompletableFuture<Result> run(FenceAgentAction action) {
    Byte key = SYSRQ_KEYS.get(action);
    if (key == null) {
      return CompletableFuture.completedFuture(
          new Result(
              false,
              "a node cannot run `%s` on itself: expected `reboot` or `off`"
                  .formatted(action.apiName())));
    }
    try (FileChannel kernel = FileChannel.open(sysrqFile, StandardOpenOption.WRITE)) {
      kernel.write(ByteBuffer.wrap(new byte[] {key}));
      return CompletableFuture.completedFuture(new Result(true, "requested from the kernel"));
    } catch (IOException e) {
      return runCommand(action, "`" + sysrqFile + "` cannot be written: " + e.getMessage());
    }
  }

  private CompletableFuture<Result> runCommand(FenceAgentAction action, String kernelProblem) {
    List<String> command = commands.getOrDefault(action, List.of());
    if (command.isEmpty()) {
      return CompletableFuture.completedFuture(
          new Result(false, kernelProblem + "; no command is configured for it"));
    }
    return programRunner
        .resultOf(Program.of(command, TIMEOUT))
        .thenApply(end -> commandResult(command.get(0), kernelProblem, end));
  }

  private static Result commandResult(
      String program, String kernelProblem, ProgramResult programResult) {
    if (programResult.endKind() == ProgramResult.EndKind.EXITED && programResult.exitCode() == 0) {
      return new Result(true, kernelProblem + "; `" + program + "` was run");
    }
    String end =
        programResult.endKind() == ProgramResult.EndKind.EXITED
            ? "exit code " + programResult.exitCode()
            : programResult.endKind().name().toLowerCase(Locale.ROOT).replace('_', ' ');
    return new Result(
        false,
        "%s; `%s` failed (%s): %s"
            .formatted(kernelProblem, program, end, programResult.errorOutput().strip()));
  }
}
