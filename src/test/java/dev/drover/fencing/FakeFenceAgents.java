package dev.drover.fencing;

import dev.drover.executor.process.ProgramRunner.ProgramResult.EndKind;
import dev.drover.fencing.agent.FenceAgent;
import dev.drover.fencing.agent.FenceAgent.FenceAgentCall;
import dev.drover.fencing.agent.FenceAgent.FenceAgentResult;
import dev.drover.fencing.agent.FenceAgentMetadataCache.FenceAgentMetadataReader;
import dev.drover.format.xml.AgentMetadata;
import dev.drover.format.xml.InvalidMetadataException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Fence agents whose behaviour a test sets. They record their calls and use a manual timer. */
public final class FakeFenceAgents implements FenceAgent, FenceAgentMetadataReader {
  /** The delay and the result of a call. */
  public record Answer(Duration delay, EndKind endKind, int exitCode, String output) {}

  /** An agent that does not end before its timeout. */
  public static final Answer NEVER_ENDS = new Answer(Duration.ofDays(1), EndKind.EXITED, 0, "");

  public static final Answer FAILURE = failure("no power switch there");

  private final ManualTimer timer;
  private final Map<String, Deque<Answer>> answersByCall = new HashMap<>();
  private final Map<String, AgentMetadata> metadata = new HashMap<>();
  private final List<String> calls = new ArrayList<>();
  private final List<CompletableFuture<FenceAgentResult>> results = new ArrayList<>();

  FakeFenceAgents(ManualTimer timer) {
    this.timer = timer;
  }

  public static Answer failure(String reason) {
    return new Answer(Duration.ZERO, EndKind.EXITED, 1, reason);
  }

  public static Answer outputOf(String text) {
    return new Answer(Duration.ZERO, EndKind.EXITED, 0, text);
  }

  public static Answer successAfter(int seconds) {
    return new Answer(Duration.ofSeconds(seconds), EndKind.EXITED, 0, "");
  }

  /** Sets the answers to the next calls. The last answer is repeated. */
  public FakeFenceAgents setAnswers(String agentAndAction, Answer... nextAnswers) {
    answersByCall.put(agentAndAction, new ArrayDeque<>(List.of(nextAnswers)));
    return this;
  }

  /**
   * Adds an agent with these actions. {@code on*} means that unfencing is required, and {@code
   * on@*} that it runs on the target.
   */
  public FakeFenceAgents addAgent(String agent, String parameter, String... actions) {
    metadata.put(
        agent,
        new AgentMetadata(
            "",
            "",
            "",
            List.of(
                new AgentMetadata.Parameter(
                    parameter, Set.of(), "string", null, null, List.of(), "")),
            List.of(actions).stream()
                .map(each ->
                    new AgentMetadata.Action(
                        each.replaceAll("[@*]", ""),
                        Map.of(
                            "automatic",
                            String.valueOf(each.endsWith("*")),
                            "on_target",
                            String.valueOf(each.contains("@")))))
                .toList()));
    return this;
  }

  /** Removes an agent. */
  void removeAgent(String agent) {
    metadata.remove(agent);
  }

  /** Returns the second, agent, action and port of each call, except for metadata. */
  public List<String> calls() {
    return List.copyOf(calls);
  }

  /** Returns how many calls were cancelled before their end. */
  long cancelledCalls() {
    return results.stream().filter(CompletableFuture::isCancelled).count();
  }

  @Override
  public CompletableFuture<FenceAgentResult> run(FenceAgentCall call) {
    if (!call.actionName().equals("metadata")) {
      String port = call.parameters().getOrDefault("port", "-");
      calls.add(
          timer.now().toSeconds() + " " + call.agent() + " " + call.actionName() + " " + port);
    }
    Answer answer = nextAnswer(call.agent() + " " + call.actionName());
    boolean isTooLate = answer.delay().compareTo(call.timeout()) > 0;
    Duration duration = isTooLate ? call.timeout() : answer.delay();
    FenceAgentResult result =
        isTooLate
            ? new FenceAgentResult(EndKind.TIMED_OUT, -1, "killed", "", duration)
            : new FenceAgentResult(
                answer.endKind(),
                answer.exitCode(),
                answer.exitCode() == 0 ? "" : answer.output(),
                answer.output(),
                duration);
    CompletableFuture<FenceAgentResult> pendingResult = new CompletableFuture<>();
    results.add(pendingResult);
    if (duration.isZero()) {
      pendingResult.complete(result);
    } else {
      timer.schedule(duration, () -> pendingResult.complete(result));
    }
    return pendingResult;
  }

  private Answer nextAnswer(String key) {
    Deque<Answer> agentAnswers =
        answersByCall.getOrDefault(key, new ArrayDeque<>(List.of(outputOf(""))));
    return agentAnswers.size() > 1 ? agentAnswers.remove() : agentAnswers.element();
  }

  @Override
  public AgentMetadata read(String agent, String text) throws InvalidMetadataException {
    AgentMetadata agentMetadata = metadata.get(agent);
    if (agentMetadata == null) {
      throw new InvalidMetadataException("`" + agent + "` is not installed");
    }
    return agentMetadata;
  }
}
