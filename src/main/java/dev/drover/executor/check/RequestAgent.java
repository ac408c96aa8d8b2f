package dev.drover.executor.check;

import dev.drover.executor.AgentCall;
import dev.drover.executor.AgentResult;
import dev.drover.executor.ResourceAgent;
import dev.drover.executor.process.ProgramRunner;
import dev.drover.executor.process.ProgramRunner.Program;
import dev.drover.model.AgentId;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.config.Secrets;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.TaskName;
import dev.drover.transport.http.EndpointClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs one HTTP request, TCP connection or shell command. The response is the result's output, and
 * the details of a request are its error output.
 */
public final class RequestAgent implements ResourceAgent {
  public static final AgentId ID = new AgentId("check", null, "request");

  private final ProgramRunner programs;
  private final EndpointClient endpoints;

  public RequestAgent(ProgramRunner programs, EndpointClient endpoints) {
    this.programs = programs;
    this.endpoints = endpoints;
  }

  /** Returns a call of this agent, with settings as in a check. */
  static AgentCall call(
      String name, TaskName task, Duration timeout, Map<String, String> settings) {
    return new AgentCall(ID, name, task, Duration.ZERO, timeout, settings, Map.of());
  }

  @Override
  public RunningCall start(AgentCall call, Consumer<AgentResult> whenEnded) {
    String command = call.parameters().get("command");
    if (!call.agent().equals(ID)) {
      AgentResult refusal = AgentResult.notSupported("only a daemon runs checks");
      return ResourceAgent.completeWithoutRunning(refusal, whenEnded);
    } else if (command != null) {
      // All users can read arguments, but not the environment.
      List<String> shell = List.of("/bin/sh", "-ec", "eval \"$DROVER_COMMAND\"");
      Map<String, String> environment = Map.of("PATH", Program.PATH, "DROVER_COMMAND", command);
      Program program = new Program(shell, environment, "", call.timeout());
      return programs.start(
              program,
              end ->
                  whenEnded.accept(
                      maskArguments(AgentResult.fromProgramResult(call, end), command)))
          ::cancel;
    }
    CheckSecrets secrets = CheckSecrets.read(call.parameters());
    if (secrets.problem() != null) {
      return ResourceAgent.completeWithoutRunning(
          AgentResult.error(secrets.problem(), Duration.ZERO), whenEnded);
    }
    CheckConfig check = new CheckConfig(call.resource(), secrets.settings());
    return endpoints.send(check, outcome -> whenEnded.accept(toResult(outcome, secrets)))::run;
  }

  private static AgentResult maskArguments(AgentResult result, String command) {
    return result.errorOutput().isEmpty()
        ? result
        : result.withOutput(
            result.output(), Secrets.ofCommand(command).maskText(result.errorOutput()));
  }

  private static AgentResult toResult(EndpointClient.Outcome outcome, CheckSecrets secrets) {
    String problem = outcome.problem();
    return problem == null
        ? AgentResult.completed(0, "", Duration.ZERO).withOutput(outcome.body(), outcome.detail())
        : AgentResult.error(problem, Duration.ZERO)
            .withOutput(outcome.body(), secrets.mask(outcome.detail()));
  }

  /** Returns why a call has failed; null if it has succeeded. */
  static @Nullable String findProblem(AgentResult result) {
    OperationResult end = result.operationResult();
    if (end.status() != OperationResult.DONE) {
      return end.status() == OperationResult.TIMEOUT ? "timed out" : end.reason();
    }
    return end.exitCode() == 0 ? null : "exit code " + end.exitCode();
  }
}
