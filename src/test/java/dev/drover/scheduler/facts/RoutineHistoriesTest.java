package dev.drover.scheduler.facts;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.model.Role;
import dev.drover.model.fact.OperationResultCodes;
import dev.drover.model.fact.RecordedResult;
import dev.drover.model.fact.RoleAfterOutcome;
import dev.drover.model.fact.RoleAfterResult.Clears;
import dev.drover.model.status.OperationRecord;
import dev.drover.model.task.Task;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests which histories are evaluated as a whole, and which by single results. */
class RoutineHistoriesTest {
  private static final RoleAfterOutcome NOT_RUNNING =
      new RoleAfterOutcome(new OperationResultCodes("probe", 0, 7, 7), Role.STOPPED, Clears.ALL);

  @Test
  void createsNoResultFactsForRoutineHistories() {
    DecisionInput decisionInput =
        TwoNodeHistories.of(List.of(probe(7, "vm_last_0")), List.of(probe(7, "vm_last_0")));
    assertEquals(List.of(NOT_RUNNING.outcome()), decisionInput.readHistories(List.of()));
    assertEquals(List.of(), recordedResults(decisionInput, List.of(NOT_RUNNING)));
    assertTrue(decisionInput.histories().stream().allMatch(decisionInput::isRoutine));
  }

  @Test
  void createsResultFactsForOutcomesWithoutEffect() {
    DecisionInput decisionInput =
        TwoNodeHistories.of(List.of(probe(7, "vm_last_0")), List.of(probe(7, "vm_last_0")));
    decisionInput.readHistories(List.of());
    assertEquals(2, recordedResults(decisionInput, List.of()).size());
    assertFalse(decisionInput.isRoutine(decisionInput.histories().get(0)));
  }

  @Test
  void createsResultFactsIfTheResourceFailedOnAnyNode() {
    DecisionInput decisionInput =
        TwoNodeHistories.of(List.of(probe(7, "vm_last_0")), List.of(probe(1, "vm_last_0")));
    decisionInput.readHistories(List.of());
    assertEquals(2, recordedResults(decisionInput, List.of(NOT_RUNNING)).size());
  }

  @Test
  void createsResultFactsForALastFailureRecord() {
    DecisionInput decisionInput =
        TwoNodeHistories.of(List.of(probe(7, "vm_last_failure_0")), List.of(probe(7, "vm_last_0")));
    decisionInput.readHistories(List.of());
    assertEquals(
        List.of(true, false),
        recordedResults(decisionInput, List.of(NOT_RUNNING)).stream()
            .map(RecordedResult::lastFailure)
            .toList());
  }

  private static List<RecordedResult> recordedResults(
      DecisionInput decisionInput, List<RoleAfterOutcome> effects) {
    return decisionInput.resourceFacts(effects).stream()
        .filter(RecordedResult.class::isInstance)
        .map(RecordedResult.class::cast)
        .toList();
  }

  private static OperationRecord probe(int rc, String id) {
    return new OperationRecord(
        id, "vm_monitor_0", Task.MONITOR, 0, 1, 0, rc, 7, "", 0, 1, "", null, null, Map.of());
  }
}
