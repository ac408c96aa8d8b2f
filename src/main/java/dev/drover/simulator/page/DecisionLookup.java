package dev.drover.simulator.page;

import dev.drover.model.plan.Decision;
import dev.drover.model.task.TaskName;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Port: finds the recorded decision behind an action of a real cluster. */
@FunctionalInterface
public interface DecisionLookup {
  /** Finds none. */
  DecisionLookup NONE = action -> Optional.empty();

  /**
   * An action that was carried out.
   *
   * @param mark that of its decision; null for a fencing by the survivor of a pair
   * @param service null for a fencing
   * @param time when it ended, in milliseconds since 1970
   */
  record ActionQuery(
      @Nullable String mark, String node, @Nullable String service, TaskName task, long time) {}

  /**
   * The decision behind an action.
   *
   * @param id such as {@code n1-42}
   * @param time in milliseconds since 1970
   * @param changes what it has planned
   * @param subject the resource, instance or node of the action, as {@code drover why} knows it
   * @param reason why it has the action; null unless it was replayed
   * @param replayed null unless a page is to contain its explanation
   */
  record RecordedDecision(
      String id,
      long time,
      List<String> changes,
      String subject,
      @Nullable String reason,
      @Nullable Decision replayed) {}

  /** Returns the decision; empty if no recording has it. */
  Optional<RecordedDecision> find(ActionQuery action);
}
