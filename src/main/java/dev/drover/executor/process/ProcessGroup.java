package dev.drover.executor.process;

import dev.drover.executor.process.ProgramRunner.Program;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Starts a program in its own session, and sends signals to all its processes. */
public final class ProcessGroup {
  /** The rest of the message is translated if a program's variables ask for that. */
  private static final String START_FAILURE = "setsid: ";

  private static final long SIGNAL_TIMEOUT_SECONDS = 5;

  /**
   * Starts a program that the kernel treats like any other when memory runs out. The program does
   * this itself, before it can start a service that would inherit the daemon's score.
   */
  private static final List<String> RESET_OOM_SCORE = createResetCommand();

  private ProcessGroup() {}

  /**
   * Starts a program. A process that the JVM starts does not lead a group, so {@code setsid} does
   * not fork. The program keeps its process ID, which is also the ID of the group.
   */
  static Process launch(Program program, boolean keepsPriority) throws IOException {
    List<String> command = new ArrayList<>(RESET_OOM_SCORE);
    if (!keepsPriority) {
      command.addAll(DaemonPriority.resetCommand());
    }
    command.addAll(List.of("setsid", "--wait"));
    command.addAll(program.command());
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().clear();
    builder.environment().putAll(SiteVariables.OF_THIS_PROCESS.values());
    builder.environment().putAll(program.environment());
    // A daemon must not keep a file system busy.
    builder.directory(new File("/"));
    return builder.start();
  }

  /** Returns nothing if systemd gave this process no score of its own. */
  private static List<String> createResetCommand() {
    String score;
    try {
      score = Files.readString(Path.of("/proc/self/oom_score_adj")).strip();
    } catch (IOException e) {
      return List.of();
    }
    Path program = Path.of("/usr/bin/choom");
    if (score.equals("0")) {
      return List.of();
    }
    // Everybody may raise a score. The shell also starts the program if it may not lower it, but
    // loses environment variables such as `OCF_RESKEY_my-option`.
    return score.startsWith("-") && Files.isExecutable(program)
        ? List.of(program.toString(), "-n", "0", "--")
        : List.of(
            "/bin/sh",
            "-c",
            "{ echo 0 >/proc/self/oom_score_adj; } 2>/dev/null; exec \"$@\"",
            "sh");
  }

  /** Checks whether the exit code and the error output mean that the program did not start. */
  static boolean hasFailedToStart(int exitCode, String errorOutput) {
    return (exitCode == 126 || exitCode == 127) && errorOutput.startsWith(START_FAILURE);
  }

  /**
   * Sends a signal, such as {@code TERM}, to all processes of the group, even if the first one has
   * ended.
   */
  static void sendSignal(Process process, String signalName) throws InterruptedException {
    if (!signalGroup(process.pid(), signalName)) {
      // The program has just started and has no group yet, or all processes have exited.
      if (signalName.equals("KILL")) {
        process.destroyForcibly();
      } else {
        process.destroy();
      }
    }
  }

  /** Sends a signal to all processes of a group, and returns false if it has none. */
  public static boolean signalGroup(long group, String signalName) throws InterruptedException {
    // The JDK can signal single processes only. `kill` is built into each shell, but may be
    // missing as a program.
    ProcessBuilder killCommand =
        new ProcessBuilder(
                "/bin/sh",
                "-c",
                "kill -s \"$1\" -- \"-$2\"",
                "kill",
                signalName,
                Long.toString(group))
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.DISCARD);
    try {
      Process killProgram = killCommand.start();
      return killProgram.waitFor(SIGNAL_TIMEOUT_SECONDS, TimeUnit.SECONDS)
          && killProgram.exitValue() == 0;
    } catch (IOException e) {
      return false;
    }
  }
}
