package dev.drover.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.model.status.OperationResult;
import dev.drover.protocol.LeaderToken;
import dev.drover.protocol.NodeReport;
import dev.drover.protocol.OperationAssignment;
import dev.drover.protocol.OperationReport;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A new daemon reports that a promotion has succeeded, in its first report or after it. */
class ResumedPromotionTest {
  private ControllerFixture cluster;
  private OperationAssignment pending;

  @BeforeEach
  void beginPromotion() throws Exception {
    cluster = new ControllerFixture("scenarios/interruptions/cluster.yaml");
    report("a-1", List.of(), List.of());
    cluster.startNodes("b", "c");
    cluster.controller.changeStatus(
        status -> status.node("a").attributes().put("master-db", "10"),
        "score",
        ControllerFixture.NOW);
    cluster.finishOperationsExcept("promote db a");
    pending = cluster.lastAssignment("promote db a");
    cluster.pendingOperations.clear();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void pendingPromotionCounts(boolean hasEnded) {
    resume(pending, hasEnded);

    assertThat(cluster.events)
        .contains("address on a: start succeeded")
        .doesNotContain("db on a: stop succeeded");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void earlierPromotionDoesNotCountForThePendingOne(boolean hasEnded) {
    resume(
        new OperationAssignment(pending.token(), 1, pending.operation(), pending.call()), hasEnded);

    assertStopPrecedesPromotion();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void earlierPromotionWithTheSameNumberDoesNotCount(boolean hasEnded) {
    resume(pending.withToken(new LeaderToken(1, 1, pending.token().decision() - 1)), hasEnded);

    assertStopPrecedesPromotion();
  }

  private void assertStopPrecedesPromotion() {
    assertThat(cluster.events.stream().takeWhile(line -> !line.endsWith("promote succeeded")))
        .contains("db on a: stop succeeded");
  }

  private void resume(OperationAssignment promotion, boolean hasEnded) {
    OperationReport success = new OperationReport(1, false, promotion, OperationResult.exited(0));
    if (hasEnded) {
      report("a-2", List.of(), List.of(success));
    } else {
      report("a-2", List.of(promotion), List.of());
      cluster.sendResult(false, promotion, success.result());
    }
    cluster.finishOperations();
  }

  private void report(
      String daemon, List<OperationAssignment> running, List<OperationReport> results) {
    cluster.controller.nodeReported(
        new NodeReport("a", daemon, running, List.of()).with("boot", results),
        ControllerFixture.NOW);
  }
}
