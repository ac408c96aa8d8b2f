package dev.drover.model.fact;

import dev.drover.model.Role;
import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * A primitive is to be restarted, or demoted and promoted again, because of a {@link RestartsWith}.
 * This has no effect if the primitive lacks that role, is unmanaged, or is {@link Pinned}.
 *
 * @param resource the primitive's id
 * @param role {@code STARTED} or {@code PROMOTED}
 * @param cause the direct reason for this fact, which reports show
 */
@InputFact(from = Stage.ORDER)
@ConcludedFact(from = Stage.ORDER, until = Stage.ORDER)
public record RestartDue(@InstanceId String resource, Role role, Cause cause) {}
