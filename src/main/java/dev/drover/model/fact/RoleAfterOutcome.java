package dev.drover.model.fact;

import dev.drover.model.Role;
import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * States which role a resource has after any result with the given {@link OperationResultCodes}. A
 * {@link RoleAfterResult} for a single result takes precedence.
 *
 * @param outcome the outcome
 * @param role the role
 * @param clears which earlier failures these results end
 */
@ConcludedFact(from = Stage.ASSESS, until = Stage.ASSESS)
public record RoleAfterOutcome(
    OperationResultCodes outcome, Role role, RoleAfterResult.Clears clears) {}
