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
import dev.drover.transport.http.ResponseBody;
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

  /** The result of a call that has succeeded, but whose response is too large to be read. */
  static final OperationResult TOO_LARGE =
      new OperationResult(
          OperationResult.DONE,
          0,
          "the response exceeds %d MiB, so it gives no value"
              .formatted(ResponseBody.MAX_BYTES >> 20));

  private final ProgramRunner programs;
  private final EndpointClient endpoints;

  public RequestAgent(ProgramRunner programs, EndpointClient endpoints) {
    this.programs = programs;
    this.endpoints = endpoints;
  }

  /** Returns a call of this agent, with settings as in a check. */
  public static AgentCall call(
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
      return runCommand(call, command, whenEnded);
    }
    CheckSecrets secrets = CheckSecrets.read(call.parameters());
    if (secrets.problem() != null) {
      return ResourceAgent.completeWithoutRunning(
          AgentResult.error(secrets.problem(), Duration.ZERO), whenEnded);
    }
    CheckConfig check = new CheckConfig(call.resource(), secrets.settings());
    return endpoints.send(check, outcome -> whenEnded.accept(toResult(outcome, secrets)))::run;
  }

  private RunningCall runCommand(AgentCall call, String command, Consumer<AgentResult> whenEnded) {
    // All users can read arguments, but not the environment.
    List<String> shell = List.of("/bin/sh", "-ec", "eval \"$DROVER_COMMAND\"");
    Map<String, String> environment = Map.of("PATH", Program.PATH, "DROVER_COMMAND", command);
    ResponseBody body = new ResponseBody(new CheckConfig(call.resource(), call.parameters()));
    return programs.start(
            new Program(shell, environment, "", call.timeout(), body::add),
            end ->
                whenEnded.accept(toResult(AgentResult.fromProgramResult(call, end), body, command)))
        ::cancel;
  }

  private static AgentResult toResult(AgentResult end, ResponseBody body, String command) {
    String errors =
        end.errorOutput().isEmpty() ? "" : Secrets.ofCommand(command).maskText(end.errorOutput());
    return body.isTooLarge() && findProblem(end) == null
        ? end.withResult(TOO_LARGE).withOutput("", errors)
        : end.withOutput(body.text(), errors);
  }

  private static AgentResult toResult(EndpointClient.Outcome outcome, CheckSecrets secrets) {
    if (outcome.isTooLarge()) {
      return new AgentResult(TOO_LARGE, "", Duration.ZERO);
    }
    String problem = outcome.problem();
    return problem == null
        ? AgentResult.completed(0, "", Duration.ZERO).withOutput(outcome.body(), outcome.detail())
        : AgentResult.error(problem, Duration.ZERO)
            .withOutput(outcome.body(), secrets.mask(outcome.detail()));
  }

  /** Returns why a call has failed; null if it has succeeded. */
  public static @Nullable String findProblem(AgentResult result) {
    OperationResult end = result.operationResult();
    if (end.status() != OperationResult.DONE) {
      return end.status() == OperationResult.TIMEOUT ? "timed out" : end.reason();
    }
    return end.exitCode() == 0 ? null : "exit code " + end.exitCode();
  }
}
