package dev.drover.scheduler.judge;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A step of a scenario, after which the cluster settles.
 *
 * @param event null for the first step, in which the cluster starts
 * @param interruptedActions the actions during which the leader changes, such as {@code stop a on
 *     n1}
 */
record Step(@Nullable Event event, List<String> interruptedActions) {
  static final Step START = new Step(null, List.of());
}
