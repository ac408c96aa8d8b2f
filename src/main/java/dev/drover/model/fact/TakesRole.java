package dev.drover.model.fact;

import dev.drover.model.Role;
import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * The transition starts or promotes a resource. A live migration does not count. A clone or bundle
 * has this fact only if none of its instances keeps the role meanwhile.
 *
 * @param resource the primitive, group, clone or bundle
 * @param role {@code STARTED} or {@code PROMOTED}
 */
@ConcludedFact(from = Stage.ORDER, until = Stage.EXECUTE)
public record TakesRole(String resource, Role role) {}
