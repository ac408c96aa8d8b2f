package dev.drover.scheduler.assessment;

import dev.drover.model.Role;
import dev.drover.model.fact.OnFail;
import dev.drover.model.task.TaskName;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Describes a resource on a node according to its history.
 *
 * @param role {@link Role#UNKNOWN} if no result shows it
 * @param response the response that decides the recovery from the failures that have not ended
 * @param overruledResponses the other responses to these failures
 * @param startPending whether a start is in progress
 * @param pendingTask the operation in progress that reports show, or null
 */
public record HistoryState(
    Role role,
    OnFail response,
    Set<OnFail> overruledResponses,
    boolean startPending,
    @Nullable TaskName pendingTask) {}
