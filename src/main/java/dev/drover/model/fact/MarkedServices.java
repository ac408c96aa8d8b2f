package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;
import java.util.List;

/**
 * Says that fencing is disabled, and that services are marked as safe to run twice.
 *
 * @param unmarked the services without a valid mark
 * @param permitsTakeover whether all have one, and the cluster has only two members as nodes
 */
@InputFact(from = Stage.SCORE)
public record MarkedServices(List<String> unmarked, boolean permitsTakeover) {}
