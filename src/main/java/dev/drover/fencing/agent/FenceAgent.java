package dev.drover.fencing.agent;

import dev.drover.executor.process.ProgramRunner.ProgramResult.EndKind;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Port: calls a fence agent.
 *
 * <p>{@code run} returns at once and throws no exception. The future completes with exactly one
 * result, on any thread, and never fails. An agent that exceeds its timeout is killed before.
 * Cancelling the future kills the agent.
 */
@FunctionalInterface
public interface FenceAgent {
  /** Calls an agent. */
  CompletableFuture<FenceAgentResult> run(FenceAgentCall call);

  /**
   * A call of a fence agent, with action, parameters and timeout.
   *
   * @param agent the name of the program, such as {@code fence_ipmilan}
   * @param actionName the value of the parameter {@code action}
   * @param parameters all other parameters, which may contain passwords
   * @param timeout more than zero
   */
  record FenceAgentCall(
      String agent, String actionName, Map<String, String> parameters, Duration timeout) {
    /** Omits the values of the parameters, which may be passwords. */
    @Override
    public String toString() {
      return agent + " " + actionName + " " + parameters.keySet();
    }
  }

  /**
   * The result of a fence agent call.
   *
   * @param exitCode −1 if the agent did not exit by itself
   * @param reason the agent's error message with passwords masked; empty if it succeeded
   * @param output the unchanged standard output, such as metadata or a list of nodes
   */
  public record FenceAgentResult(
      EndKind endKind, int exitCode, String reason, String output, Duration duration) {
    /** The exit code of a status if the node's power is off. */
    private static final int STATUS_OFF = 2;

    /** Creates the result of a call that did not run. */
    public static FenceAgentResult notStarted(String reason) {
      return new FenceAgentResult(EndKind.NOT_STARTED, -1, reason, "", Duration.ZERO);
    }

    /** Whether the agent carried out the action. */
    public boolean hasSucceeded() {
      return endKind == EndKind.EXITED && exitCode == 0;
    }

    /** Whether the agent reported a power status, either on or off. */
    public boolean isStatusKnown() {
      return hasSucceeded() || isStatusOff();
    }

    /** Whether the agent reported that the power is off, if the action was {@code status}. */
    public boolean isStatusOff() {
      return endKind == EndKind.EXITED && exitCode == STATUS_OFF;
    }

    /** Omits the output, which may contain passwords. */
    @Override
    public String toString() {
      return hasSucceeded() ? "succeeded" : endKind + " " + exitCode + ": " + reason;
    }
  }
}
