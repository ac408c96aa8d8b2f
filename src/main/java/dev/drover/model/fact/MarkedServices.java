package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;
import java.util.List;

/**
 * Fencing is disabled, and at least one service is marked as safe to run twice.
 *
 * @param unmarked the services that are not validly marked as safe to run twice
 * @param permitsTakeover whether all services are marked, and the cluster's only nodes are two
 *     members
 */
@InputFact(from = Stage.SCORE)
public record MarkedServices(List<String> unmarked, boolean permitsTakeover) {}
