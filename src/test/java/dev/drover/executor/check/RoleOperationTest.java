package dev.drover.executor.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.executor.AgentCall;
import dev.drover.executor.AgentResult;
import dev.drover.executor.ResourceAgent;
import dev.drover.executor.process.TaskTimer;
import dev.drover.model.AgentId;
import dev.drover.model.RoleCommand;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.Task;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RoleOperationTest implements TaskTimer {
  private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
  private Duration now = Duration.ZERO;

  @Override
  public Duration now() {
    return now;
  }

  @Override
  public void schedule(Duration delay, Runnable task) {
    now = now.plus(delay);
    tasks.add(task);
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # task, exit codes of unit, command and query, output of the query, result, steps
          MONITOR, 0, 0, 0, promoted,   8, monitor QUERY
          MONITOR, 0, 0, 0, unpromoted, 0, monitor QUERY
          MONITOR, 0, 0, 7, unpromoted, 9, monitor QUERY
          MONITOR, 0, 0, 0, '',         9, monitor QUERY
          MONITOR, 1, 0, 0, unpromoted, 9, monitor
          MONITOR, 7, 0, 0, promoted,   7, monitor
          START,   0, 0, 0, unpromoted, 0, start QUERY
          START,   0, 0, 0, promoted,   1, start QUERY stop
          START,   0, 0, 1, '',         1, start QUERY monitor QUERY
          PROMOTE, 0, 0, 0, promoted,   0, monitor PROMOTE QUERY
          PROMOTE, 0, 0, 0, unpromoted, 1, monitor PROMOTE QUERY monitor QUERY
          DEMOTE,  0, 0, 0, unpromoted, 0, monitor DEMOTE QUERY
          DEMOTE,  0, 7, 0, unpromoted, 1, monitor DEMOTE
          DEMOTE,  0, 0, 0, promoted,   1, monitor DEMOTE QUERY monitor QUERY
          DEMOTE,  0, 0, 1, unpromoted, 1, monitor DEMOTE QUERY monitor QUERY
          PROMOTE, 7, 0, 0, unpromoted, 7, monitor
          DEMOTE,  7, 0, 0, unpromoted, 0, monitor
          DEMOTE,  1, 0, 0, unpromoted, 1, monitor
          STOP,    0, 1, 1, '',         0, stop
          """)
  void roleCountsOnlyIfTheQueryConfirmsIt(
      Task task,
      int unit,
      int command,
      int query,
      String output,
      int expected,
      String expectedSteps) {
    List<String> steps = new ArrayList<>();
    ResourceAgent agents =
        (call, whenEnded) -> {
          String step = call.parameters().getOrDefault("command", call.task().text());
          steps.add(step);
          int code = call.parameters().isEmpty() ? unit : step.equals("QUERY") ? query : command;
          return ResourceAgent.completeWithoutRunning(
              new AgentResult(OperationResult.exited(code), output, Duration.ZERO), whenEnded);
        };

    assertThat(run(task, Duration.ofMillis(1200), agents)).containsExactly(expected);
    assertThat(String.join(" ", steps)).isEqualTo(expectedSteps);
  }

  @ParameterizedTest
  @CsvSource({"START, 7", "PROMOTE, 7", "DEMOTE, 0"})
  void waitForTheRoleEndsWhenTheServiceExits(Task task, int expected) {
    Duration exitTime = Duration.ofSeconds(3);
    ResourceAgent agents =
        (call, whenEnded) -> {
          boolean isUnit = call.parameters().isEmpty();
          int code = isUnit && now.compareTo(exitTime) >= 0 ? 7 : 0;
          return ResourceAgent.completeWithoutRunning(
              new AgentResult(OperationResult.exited(code), "busy", Duration.ZERO), whenEnded);
        };

    assertThat(run(task, Duration.ofMinutes(2), agents)).containsExactly(expected);
    assertThat(now).isEqualTo(exitTime);
  }

  @Test
  void startWaitsForAServiceThatAppearsLate() {
    ResourceAgent agents =
        (call, whenEnded) -> {
          boolean isMissing = call.task() != Task.START && now.toSeconds() < 3;
          String role = now.toSeconds() < 3 ? "" : "unpromoted";
          return ResourceAgent.completeWithoutRunning(
              new AgentResult(OperationResult.exited(isMissing ? 7 : 0), role, Duration.ZERO),
              whenEnded);
        };

    assertThat(run(Task.START, Duration.ofMinutes(2), agents)).containsExactly(0);
  }

  /** Runs an operation to its end, and returns the exit codes that it has reported. */
  private List<Integer> run(Task task, Duration timeout, ResourceAgent agents) {
    Map<String, String> options =
        Stream.of(RoleCommand.values())
            .collect(Collectors.toMap(RoleCommand::option, RoleCommand::name));
    AgentCall call =
        new AgentCall(
            AgentId.parse("compose:signer"),
            "signer",
            task,
            Duration.ZERO,
            timeout,
            Map.of(),
            options);
    List<Integer> results = new ArrayList<>();

    new RoleOperation(agents, this, call, end -> results.add(end.operationResult().exitCode()))
        .start();
    while (!tasks.isEmpty()) {
      tasks.remove().run();
    }
    return results;
  }

  @ParameterizedTest
  @CsvSource({"7, 7, it exited", "0, 1, the role query failed"})
  void failedQueryIsReportedOnlyIfTheServiceStillRuns(int unitAfter, int expected, String reason) {
    ArrayDeque<Integer> exitCodes = new ArrayDeque<>(List.of(0, 1, unitAfter));
    ResourceAgent agents =
        (call, whenEnded) ->
            ResourceAgent.completeWithoutRunning(
                AgentResult.completed(exitCodes.remove(), "", Duration.ZERO), whenEnded);
    AgentCall monitor =
        new AgentCall(
            AgentId.parse("systemd:signer"),
            "signer",
            Task.MONITOR,
            Duration.ofSeconds(10),
            Duration.ofSeconds(20),
            Map.of(),
            Map.of(RoleCommand.QUERY.option(), "role"));
    List<OperationResult> results = new ArrayList<>();

    new RoleOperation(agents, this, monitor, end -> results.add(end.operationResult())).start();
    while (!tasks.isEmpty()) {
      tasks.remove().run();
    }

    assertThat(results).extracting(OperationResult::exitCode).containsExactly(expected);
    assertThat(results.get(0).reason()).startsWith(reason);
  }
}
