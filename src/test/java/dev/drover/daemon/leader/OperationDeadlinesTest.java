package dev.drover.daemon.leader;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.controller.ControllerFixture;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.protocol.LeaderToken;
import dev.drover.protocol.OperationAssignment;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class OperationDeadlinesTest {
  private static final Instant START = Instant.EPOCH;

  private final OperationDeadlines deadlines = new OperationDeadlines();
  private final OperationAssignment start = startOfWeb();

  private OperationDeadlines.Outcome checkAt(int seconds) {
    return deadlines.check(
        List.of(start), OperationDeadlines.MAX_SILENCE, START.plusSeconds(seconds));
  }

  /** Returns a start with a timeout of 20 s. */
  private static OperationAssignment startOfWeb() {
    ControllerFixture fixture =
        new ControllerFixture(
            assertDoesNotThrow(() ->
                ClusterFileReader.read(
                    "{nodes: [a], options: {fencing-enabled: false}, resources: [{primitive: web, agent: 'ocf:test:service'}]}",
                    "cluster.yaml")),
            new LeaderToken(1, 1, 0));
    fixture.startNodes("a");
    fixture.finishOperationsExcept("start web a");
    return fixture.controller.pendingOperations().get(0);
  }

  @Test
  void asksTheNodeAfterGrowingPauses() {
    assertEquals(
        List.of(3, 9, 21, 41),
        IntStream.rangeClosed(0, 50)
            .filter(second -> !checkAt(second).nodesToAsk().isEmpty())
            .boxed()
            .toList());
  }

  @Test
  void operationIsOverdueAfterItsTimeout() {
    checkAt(0);

    assertEquals(List.of(), deadlines.overdue(START.plusSeconds(30)));
    assertEquals(List.of(start), deadlines.overdue(START.plusSeconds(31)));
    deadlines.check(List.of(), OperationDeadlines.MAX_SILENCE, START.plusSeconds(32));
    assertEquals(List.of(), deadlines.overdue(START.plusSeconds(32)));
  }

  @Test
  void overdueOperationExpiresOnlyIfItsNodeIsSilent() {
    checkAt(0);
    deadlines.reported("a", List.of(), START.plusSeconds(50));

    assertEquals(List.of(), checkAt(110).expired());
    assertEquals(List.of(start), checkAt(111).expired());
  }

  @Test
  void deadlineFollowsTheTimeoutThatTheNodeReports() {
    checkAt(0);
    OperationAssignment onNode =
        new OperationAssignment(
            start.token(), start.number(), start.operation(), start.call().withTimeoutMs(190_000));
    deadlines.reported("a", List.of(onNode), START.plusSeconds(3));

    assertEquals(List.of(), deadlines.overdue(START.plusSeconds(200)));
    assertEquals(List.of(), checkAt(200).expired());
    assertEquals(List.of(start), checkAt(201).expired());
  }
}
