package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A resource is ordered after the promotion of another, directly or through further resources. Only
 * checks know this.
 *
 * @param resource the resource's name without instance number, or the name of a resource set
 * @param promotable the id of the outermost resource that is promoted first
 */
@InternalFact(from = Stage.VERIFY)
public record AwaitsPromotion(String resource, String promotable) {}
