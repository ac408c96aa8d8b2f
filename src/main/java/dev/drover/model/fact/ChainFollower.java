package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A health check of a primitive reports the block times for which a {@link Signer} waits.
 *
 * @param signer the signer's base name
 * @param resource the primitive's base name, which may be that of the signer
 * @param outermost the outermost group or clone around the primitive, or the primitive itself
 * @param promotedOnly whether the check has {@code role: Promoted}
 * @param epochMs the length of 32 slots in milliseconds if the check is for Ethereum, otherwise 0
 */
@InputFact(from = Stage.ASSESS)
public record ChainFollower(
    String signer, String resource, String outermost, boolean promotedOnly, long epochMs) {}
