package dev.drover.daemon.execution;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.controller.ControllerFixture;
import dev.drover.executor.AgentCall;
import dev.drover.executor.AgentResult;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.status.OperationResult;
import dev.drover.protocol.LeaderToken;
import dev.drover.protocol.OperationAssignment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImpliedTimeoutsTest {
  private final CompletableFuture<Duration> advice = new CompletableFuture<>();
  private final List<AgentCall> calls = new ArrayList<>();
  private final List<AgentResult> results = new ArrayList<>();
  private final ImpliedTimeouts timeouts =
      new ImpliedTimeouts(
          (call, whenEnded) -> {
            calls.add(call);
            return () -> {};
          },
          call -> advice);

  private static OperationAssignment startOf(String operations) throws Exception {
    String file =
        "{nodes: [a], options: {fencing-enabled: false}, resources: [{primitive: web, agent: 'systemd:web', operations: %s}]}";
    ControllerFixture fixture =
        new ControllerFixture(
            ClusterFileReader.read(file.formatted(operations), "cluster.yaml"),
            new LeaderToken(1, 1, 0));
    fixture.startNodes("a");
    fixture.finishOperationsExcept("start web a");
    return fixture.controller.pendingOperations().get(0);
  }

  @ParameterizedTest
  @CsvSource({"{}, 190, 190", "{}, 5, 20", "{start: {timeout: 20s}}, 190, 20"})
  void adviceExtendsOnlyAnImpliedTimeout(String operations, long advised, long expected)
      throws Exception {
    OperationAssignment start = startOf(operations);

    timeouts.start(ResourceOperationQueue.toAgentCall(start), results::add);
    advice.complete(Duration.ofSeconds(advised));

    assertThat(calls).extracting(AgentCall::timeout).containsExactly(Duration.ofSeconds(expected));
    assertThat(timeouts.applyTo(start).call().timeoutMs()).isEqualTo(expected * 1000);
  }

  @Test
  void callThatIsCancelledBeforeTheAdviceNeverRuns() throws Exception {
    timeouts.start(ResourceOperationQueue.toAgentCall(startOf("{}")), results::add).cancel();
    advice.complete(Duration.ZERO);

    assertThat(calls).isEmpty();
    assertThat(results)
        .extracting(result -> result.operationResult().status())
        .containsExactly(OperationResult.CANCELLED);
  }
}
