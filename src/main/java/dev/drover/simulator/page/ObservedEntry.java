package dev.drover.simulator.page;

import dev.drover.model.task.TaskName;
import dev.drover.simulator.page.Timeline.Occurrence;
import dev.drover.simulator.page.Timeline.OccurrenceKind;
import org.jspecify.annotations.Nullable;

/**
 * An event or action of a real cluster, before the reason of its decision is known.
 *
 * @param occurrence its reason is what the event adds to that of the decision
 * @param task null unless a decision may explain it
 * @param mark that of its decision; null if it has none
 */
record ObservedEntry(Occurrence occurrence, @Nullable TaskName task, @Nullable String mark) {
  /** Creates an entry that no decision explains. */
  ObservedEntry(Occurrence occurrence) {
    this(occurrence, null, null);
  }

  /** Creates an occurrence without a reason, which has not failed and is no routine. */
  static Occurrence describe(
      OccurrenceKind kind,
      long from,
      long to,
      @Nullable String node,
      @Nullable String service,
      String text) {
    return new Occurrence(0, from, to, kind, node, service, text, null, false, false, null);
  }
}
