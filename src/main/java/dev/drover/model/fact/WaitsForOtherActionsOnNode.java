package dev.drover.model.fact;

import dev.drover.model.FormerName;

/**
 * A task starts on a node only after all other actions there have completed.
 *
 * @param task the task, such as {@code do_shutdown}
 */
@FormerName("ComesLast")
public record WaitsForOtherActionsOnNode(String task) {}
