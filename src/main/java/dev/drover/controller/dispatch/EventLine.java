package dev.drover.controller.dispatch;

import dev.drover.controller.transition.FencingActionDetails;
import dev.drover.executor.AgentResult;
import dev.drover.explanation.reason.Sentences;
import dev.drover.model.AgentId;
import dev.drover.model.config.Configuration;
import dev.drover.model.plan.Action;
import dev.drover.model.signer.HandoverWait;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationResult;
import dev.drover.model.status.Refusal;
import dev.drover.model.task.Task;
import dev.drover.protocol.FencingAssignment;
import dev.drover.protocol.LeaderToken;
import dev.drover.state.EventFact;
import dev.drover.state.OperationHistoryWriter;
import dev.drover.state.PlannedOperation;
import java.time.Instant;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Describes an event of the cluster in one line.
 *
 * @param isProblem whether an operator should look at it
 * @param decision the decision that the event belongs to; null if it belongs to none
 * @param requested the operation whose assignment this line reports; null for other events
 * @param author the operator whose command this line reports; null for other events
 * @param fact what the event means for a timeline
 */
public record EventLine(
    String text,
    boolean isProblem,
    @Nullable LeaderToken decision,
    @Nullable PlannedOperation requested,
    @Nullable String author,
    EventFact fact) {
  private static final long LATE_MS = 10_000;

  /** Creates the line of an event other than the assignment of an operation. */
  public EventLine(String text, boolean isProblem, @Nullable LeaderToken decision) {
    this(text, isProblem, decision, null, null, EventFact.NONE);
  }

  /** Returns the same line with its meaning for a timeline. */
  public EventLine with(EventFact newFact) {
    String mark = decision == null ? null : decision.logText();
    return new EventLine(text, isProblem, decision, requested, author, newFact.withDecision(mark));
  }

  /** Returns the same line as that of an event which changes a node. */
  public EventLine about(String node, EventFact.Kind kind) {
    return with(EventFact.ofNode(kind, node));
  }

  /** Returns the same line with the time of an operation whose result is recorded much later. */
  public EventLine withEndIfLate(Instant now) {
    Long end = fact.to();
    if (end == null || now.toEpochMilli() - end < LATE_MS) {
      return this;
    }
    String late = "%s; it ended at %s".formatted(text, Instant.ofEpochMilli(end));
    return new EventLine(late, isProblem, decision, requested, author, fact);
  }

  /** Creates the line of an event that belongs to no decision. */
  public static EventLine info(String text) {
    return new EventLine(text, false, null);
  }

  /** Creates the line of an operator's command. */
  public static EventLine command(String author, String text) {
    return new EventLine(text, false, null, null, author, EventFact.NONE);
  }

  /** Creates the line of a problem that belongs to no decision. */
  public static EventLine problem(String text) {
    return new EventLine(text, true, null);
  }

  /** Returns the line for the log, which ends with the decision. */
  public String logText() {
    return decision == null ? text : text + " " + decision.logText();
  }

  /** Describes an operation that was assigned to its node. */
  public static EventLine operationRequested(
      PlannedOperation operation, @Nullable String reason, LeaderToken decision) {
    return new EventLine(
        subject(operation) + " requested" + details(inPlainWords(reason)),
        false,
        decision,
        operation,
        null,
        EventFact.NONE);
  }

  /** Describes an operation that the safety gate keeps from starting on a node. */
  public static EventLine operationRefused(
      String node, Refusal refusal, Configuration configuration) {
    if (refusal.lacksEligibility(node, configuration)) {
      return problem(
          "%s on %s: %s refused by the safety gate (the node is not eligible)"
              .formatted(refusal.resource(), node, refusal.task()));
    }
    if (refusal.awaitsHandover()) {
      return problem(
          "%s on %s: %s refused by the safety gate (its handover is not complete)"
              .formatted(refusal.resource(), node, refusal.task()));
    }
    return problem(
        "%s on %s: %s refused by the safety gate (it may be %s on %s)"
            .formatted(
                refusal.resource(),
                node,
                refusal.task(),
                refusal.task() == Task.PROMOTE ? "promoted" : "active",
                String.join(", ", refusal.holders())));
  }

  /** Describes the beginning of a signer's wait for a block. */
  public static EventLine handoverAwaited(HandoverWait wait) {
    return info(
        "%s on %s: waits for a block made after %s (handover)"
            .formatted(wait.resource(), wait.node(), wait.awaitedTime()));
  }

  /**
   * Describes the start of a unit by something outside the cluster.
   *
   * @param owner the node on which the cluster runs the unit; null if there is none
   */
  public static EventLine foreignStart(PlannedOperation probe, @Nullable String owner) {
    return problem(
        "%s on %s: started outside the cluster%s"
            .formatted(
                probe.entry().resource(),
                probe.node(),
                owner == null ? "" : " (it already runs on %s)".formatted(owner)));
  }

  /** Describes the result of an operation that belongs to a decision. */
  public static EventLine operationFinished(
      PlannedOperation operation, OperationResult result, LeaderToken decision) {
    if (isOfTimer(operation) && result.exitCode() == OcfExitCode.DEGRADED) {
      String text =
          "%s on %s: job failed%s"
              .formatted(operation.entry().resource(), operation.node(), details(result.reason()));
      return new EventLine(text, true, decision);
    }
    return new EventLine(
        operationFinished(operation, result), isFailure(operation, result), decision);
  }

  private static boolean isOfTimer(PlannedOperation operation) {
    AgentId agent = operation.entry().agent();
    return agent != null && agent.isTimer();
  }

  /**
   * Whether an operation has failed, and was neither cancelled nor a probe of a running resource.
   */
  public static boolean isFailure(PlannedOperation operation, OperationResult result) {
    return !operation.isExpectedResult(result)
        && result.status() != OperationResult.CANCELLED
        && !hasFoundRunning(operation, result);
  }

  private static boolean hasFoundRunning(PlannedOperation operation, OperationResult result) {
    return operation.entry().expectedRc() == OcfExitCode.NOT_RUNNING
        && AgentResult.isRunning(result);
  }

  private static String operationFinished(PlannedOperation operation, OperationResult result) {
    String subject = subject(operation);
    if (operation.isExpectedResult(result)) {
      if (isOfTimer(operation) && operation.entry().task() == Task.STOP) {
        // The reason says what has become of the job.
        return subject + " succeeded" + details(result.reason());
      }
      boolean isDegraded = result.exitCode() != operation.entry().expectedRc();
      return subject + " succeeded" + (isDegraded ? resultDetails(operation, result) : "");
    }
    return switch (result.status()) {
      case OperationResult.TIMEOUT -> subject + " timed out" + details(result.reason());
      case OperationResult.CANCELLED -> subject + " cancelled" + details(result.reason());
      default ->
          hasFoundRunning(operation, result)
              ? subject + " found the resource running"
              : subject + " failed" + resultDetails(operation, result);
    };
  }

  private static String resultDetails(PlannedOperation operation, OperationResult result) {
    int code = result.exitCode();
    String explanation =
        code == OcfExitCode.OK
            ? "expected " + operation.entry().expectedRc()
            : OcfExitCode.meaning(code).map(text -> text.toLowerCase(Locale.ROOT)).orElse("");
    return details("exit " + code, result.reason().isEmpty() ? explanation : result.reason());
  }

  public static String fencingRequested(FencingAssignment fencing, @Nullable String reason) {
    return subject(fencing) + " requested" + details(fencing.action(), inPlainWords(reason));
  }

  private static @Nullable String inPlainWords(@Nullable String reason) {
    return reason == null ? null : Sentences.ofReported(reason);
  }

  public static String fencingFinished(
      FencingAssignment fencing, boolean succeeded, String reason) {
    return subject(fencing)
        + (succeeded ? " succeeded" : " failed")
        + details(fencing.action(), reason);
  }

  public static String clusterActionFinished(Action action) {
    String subject =
        action.resource() == null
            ? String.valueOf(action.node())
            : action.resource() + " on " + action.node();
    return switch (action.task().known()) {
      case CLEAR_FAIL_COUNT -> subject + ": fail count cleared" + details(action.reason());
      case DELETE_HISTORY -> subject + ": operation history deleted" + details(action.reason());
      case SHUT_DOWN -> {
        String leftRunning = String.join(", ", action.resourcesLeftRunning());
        yield subject
            + ": shutdown allowed"
            + details(leftRunning.isEmpty() ? "" : leftRunning + " left running", action.reason());
      }
      default -> subject + ": " + action.task() + details(action.reason());
    };
  }

  /** Names an operation, such as {@code db on alpha: start}. */
  public static String subject(PlannedOperation operation) {
    OperationHistoryWriter.HistoryEntry entry = operation.entry();
    boolean isProbe = entry.task() == Task.MONITOR && entry.intervalMs() == 0;
    return "%s on %s: %s"
        .formatted(entry.resource(), operation.node(), isProbe ? Task.PROBE : entry.task());
  }

  /** Names a fencing, such as {@code alpha: fencing}. */
  public static String subject(FencingAssignment fencing) {
    return fencing.target() + ": " + FencingActionDetails.nameOf(fencing.action());
  }

  private static String details(@Nullable String... details) {
    String text =
        Stream.of(details)
            .filter(Objects::nonNull)
            .filter(detail -> !detail.isEmpty())
            .collect(Collectors.joining(", "));
    return text.isEmpty() ? "" : " (" + text + ")";
  }
}
