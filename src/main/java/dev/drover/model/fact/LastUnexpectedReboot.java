package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * States when a node last came back from a reboot without a recorded shutdown or fencing. It may
 * have crashed, or its fencing device may have reset it without reporting success.
 *
 * @param node the node's id
 * @param time when the node joined the cluster again, in seconds since 1970
 */
@InputFact(from = Stage.ASSESS)
public record LastUnexpectedReboot(String node, long time) {}
