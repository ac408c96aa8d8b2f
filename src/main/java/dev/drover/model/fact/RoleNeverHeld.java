package dev.drover.model.fact;

import dev.drover.model.Role;
import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * A resource gives up a role even if one that should give up its own first may not.
 *
 * @param role {@code STARTED} or {@code PROMOTED}
 */
@InternalFact(from = Stage.ORDER)
public record RoleNeverHeld(Role role) {}
