package dev.drover.model.fact;

import dev.drover.model.Role;
import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * Because of a configured colocation, the dependent may have {@code dependentRole} only if the
 * primary can take {@code primaryRole}. With the built-in rules, only colocations with the score
 * {@code INFINITY} give this fact.
 *
 * @param dependent the resource that is placed relative to the primary
 * @param dependentRole {@code STARTED} or {@code PROMOTED}
 * @param primary the resource relative to which the dependent is placed
 * @param primaryRole {@code STARTED} or {@code PROMOTED}
 * @param nodeAttribute the attribute whose value both nodes must share
 */
@InputFact(from = Stage.ORDER)
public record NeedsPrimary(
    String dependent, Role dependentRole, String primary, Role primaryRole, String nodeAttribute) {}
