package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A primitive is down for a reason that {@code why} knows.
 *
 * @param name its name
 * @param root the outermost resource that contains it
 * @param position its place in the order of all primitives
 * @param reason the reason, as a clause
 */
@InternalFact(from = Stage.DIAGNOSE)
public record DiagnosedOutage(String name, String root, int position, String reason) {}
