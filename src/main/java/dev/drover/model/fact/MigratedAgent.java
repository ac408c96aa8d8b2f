package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;
import java.util.List;

/**
 * A primitive is about to be taken over from Pacemaker. Only the checks of {@code drover migrate}
 * know this.
 *
 * @param resource the primitive's base name
 * @param pacemakerCalls the tools of Pacemaker that its agent calls, and that Drover does not
 *     provide
 * @param corosyncCalls the tools of Corosync that its agent calls
 */
@InputFact(from = Stage.VERIFY)
public record MigratedAgent(
    String resource, List<String> pacemakerCalls, List<String> corosyncCalls) {}
