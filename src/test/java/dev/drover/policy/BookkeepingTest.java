package dev.drover.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.model.plan.Action;
import dev.drover.model.task.Task;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests where histories are deleted and monitors cancelled, which scenarios cannot expect. */
class BookkeepingTest {
  @ParameterizedTest
  @CsvSource({
    "recorded/another-agent-on-a-lost-remote-node, far",
    "recorded/removed-monitor-on-a-fenced-node, b"
  })
  void nodeThatIsFencedIsAskedForNothing(String scenario, String node) {
    assertThat(actionsOf(run(scenario).decisions().get(0)))
        .filteredOn(action -> node.equals(action.node()) && !action.isWithoutEffect())
        .extracting(Action::task)
        .containsExactly(Task.FENCE);
  }

  @Test
  void historyThatInstancesShareIsDeletedOncePerNode() {
    assertThat(actionsOf(run("recorded/another-agent-in-a-clone").decisions().get(0)))
        .filteredOn(action -> action.task() == Task.DELETE)
        .extracting(Action::node)
        .containsExactlyInAnyOrder("a", "b");
  }

  @Test
  void removedResourceLeavesNoHistory() {
    List<ScenarioRun.RecordedDecision> decisions = run("maintenance/removed-resource").decisions();
    assertThat(decisions.get(decisions.size() - 1).state().status().nodes())
        .flatExtracting(node -> node.history())
        .extracting(history -> history.resource())
        .containsOnly("web");
  }

  private static ScenarioRun run(String scenario) {
    return ScenarioRun.run(
        ScenarioRun.FOLDER.resolve(scenario + ".yaml"),
        ShippedRules.scheduler(ShippedRules.rules()));
  }

  private static List<Action> actionsOf(ScenarioRun.RecordedDecision recorded) {
    return recorded.decision().transition().actions().stream().filter(Action::isInGraph).toList();
  }
}
