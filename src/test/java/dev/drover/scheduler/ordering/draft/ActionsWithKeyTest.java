package dev.drover.scheduler.ordering.draft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;

import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.task.TaskName;
import dev.drover.scheduler.ordering.ParametersWithTimeouts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ActionsWithKeyTest {
  private final ActionsWithKey starts = new ActionsWithKey("web_start_0");
  private final List<ActionDraft> timeoutRequests = new ArrayList<>();

  @Test
  void findsActionAmongNodesWithSameHashBit() {
    // more than 64 nodes, so some share a bit
    List<ActionDraft> actionDrafts = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      assertNull(starts.findOrAssign("n" + i));
      actionDrafts.add(addAction("start", "n" + i));
    }
    for (int i = 0; i < 100; i++) {
      assertSame(actionDrafts.get(i), starts.findOrAssign("n" + i));
    }
    assertNull(starts.findOrAssign("elsewhere"));
  }

  @Test
  void actionWithoutNodeIsAssignedToFirstNode() {
    ActionDraft actionDraft = addAction("start", null);
    assertSame(actionDraft, starts.findOrAssign("n1"));
    assertSame(actionDraft, starts.findOrAssign("n1"));
    assertNull(starts.findOrAssign("n2"));
  }

  @Test
  void timeoutsAreComputedOncePerTask() {
    ActionDraft first = addAction("start", "n1");
    ActionDraft second = addAction("start", "n2");
    ParametersWithTimeouts parametersWithTimeouts = new ParametersWithTimeouts(this::timeoutsOf);
    assertEquals(Map.of("timeout", "start"), parametersWithTimeouts.of(first));
    assertSame(
        parametersWithTimeouts.of(first),
        parametersWithTimeouts.of(second),
        "equal parameters share one map");
    assertEquals(List.of(first), timeoutRequests);

    ActionDraft third = addAction("cancel", "n3");
    third.putParameter("operation", "start");
    assertEquals(
        Map.of("operation", "start", "timeout", "cancel"), parametersWithTimeouts.of(third));
    assertEquals(List.of(first, third), timeoutRequests);
  }

  private Map<String, String> timeoutsOf(ActionDraft actionDraft) {
    timeoutRequests.add(actionDraft);
    return Map.of("timeout", actionDraft.task.text());
  }

  private ActionDraft addAction(String task, String node) {
    ActionDraft actionDraft =
        new ActionDraft(1, ExecutorKind.RESOURCE, starts, null, TaskName.of(task), 0, node);
    starts.add(actionDraft);
    return actionDraft;
  }
}
