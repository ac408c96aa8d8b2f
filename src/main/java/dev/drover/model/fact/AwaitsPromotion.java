package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A resource is ordered after the promotion of another, directly or through further resources.
 *
 * @param resource the resource's base name, or the name of a resource set
 * @param promotable the id of the outermost resource that is promoted first
 */
@InternalFact(from = Stage.VERIFY)
public record AwaitsPromotion(String resource, String promotable) {}
