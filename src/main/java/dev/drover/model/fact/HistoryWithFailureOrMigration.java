package dev.drover.model.fact;

import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * The history of a resource on a node contains a failure or a live migration. Rules about these
 * need not read other histories.
 *
 * @param historyId the id of the history, such as {@code web@node1}
 * @param resource the resource's id
 * @param node the node's id
 * @param active whether the resource is active there
 * @param historyPosition as in {@link HistorySummary}
 */
@InternalFact(from = Stage.ASSESS)
public record HistoryWithFailureOrMigration(
    String historyId,
    @InstanceId String resource,
    String node,
    boolean active,
    int historyPosition) {}
