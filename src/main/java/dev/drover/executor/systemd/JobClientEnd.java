package dev.drover.executor.systemd;

import dev.drover.executor.container.ContainerClient;
import dev.drover.executor.container.ContainerClient.Named;
import dev.drover.executor.container.ContainerProcesses;
import java.util.Set;

/** How the clients of {@link JobContainers} have ended, and what that proves without the engine. */
enum JobClientEnd {
  /** The run has succeeded, or its end was confirmed before. */
  COMPLETED,
  /** A client has passed on the exit code of its container, or could not be run. */
  EXITED,
  /** A client has exited after a request to end. */
  ASKED,
  /** A client has exited by itself, but may have lost its engine. */
  DOUBTFUL,
  /** A client was killed, or it is unknown how a run has ended. */
  UNEXPLAINED;

  /** What the present operation has done to the job. */
  enum Intervention {
    NONE,
    STOPPED,
    KILLED
  }

  /** The results of a unit whose processes have not ended by themselves. */
  private static final Set<String> FORCED_RESULTS =
      Set.of("timeout", "signal", "core-dump", "watchdog", "oom-kill");

  /** The exit code with which a client reports an error of its own or of the engine. */
  private static final int ENGINE_ERROR = 125;

  /** Programs add the number of the signal that has terminated them to this exit code. */
  private static final int SIGNAL_BASE = 128;

  private static final int TERMINATED = SIGNAL_BASE + 15;

  /** Judges a job that does not work any more. */
  static JobClientEnd of(ServiceState job, UnitRun run, Intervention intervention) {
    if (run.isStopped()) {
      return COMPLETED;
    }
    if (intervention == Intervention.KILLED
        || !job.status().isFailed()
        || FORCED_RESULTS.contains(job.text("Result"))) {
      return UNEXPLAINED;
    }
    if (job.hasMainCommandNotRun()) {
      return EXITED;
    }
    int code = job.mainExitCode().orElse(ENGINE_ERROR);
    if (code == ENGINE_ERROR || (code > SIGNAL_BASE && code != TERMINATED)) {
      return DOUBTFUL;
    }
    return code == TERMINATED || intervention == Intervention.STOPPED ? ASKED : EXITED;
  }

  /**
   * Checks whether the engine is asked about a client. The weaker the suspicion, the more certain
   * it must be that the answer is about no other program's container.
   */
  boolean asksAbout(ContainerClient client) {
    return switch (this) {
      case COMPLETED -> client.selector() instanceof Named;
      case EXITED -> client.isIdentified();
      case ASKED -> client.isIdentified() || !client.forwardsSignals();
      case DOUBTFUL, UNEXPLAINED -> true;
    };
  }

  /**
   * Checks whether a container may still run unless its engine says otherwise. A job also fails
   * because its engine is down, which must not get a node fenced on which no container runs.
   */
  boolean needsAnswer() {
    return switch (this) {
      case COMPLETED, EXITED -> false;
      case ASKED, DOUBTFUL -> ContainerProcesses.exist("docker");
      case UNEXPLAINED -> true;
    };
  }

  /** As {@link #needsAnswer}, for a script, whose own end says little about that of its clients. */
  boolean needsAnswerOfScript() {
    return (this == ASKED || this == UNEXPLAINED) && ContainerProcesses.exist("docker");
  }
}
