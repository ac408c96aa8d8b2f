package dev.drover.model.fact;

import dev.drover.model.Role;
import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A primitive has the option {@code x-drover-handover-margin}.
 *
 * @param resource the primitive's base name
 * @param outermost the outermost group or clone around it, or the primitive itself
 * @param role the role in which it signs: {@code STARTED} or {@code PROMOTED}
 * @param marginMs the margin in milliseconds; 0 if the option is invalid
 * @param attribute the node attribute with the time of a node's newest block
 */
@InputFact(from = Stage.ASSESS)
public record Signer(
    String resource, String outermost, Role role, long marginMs, String attribute) {}
