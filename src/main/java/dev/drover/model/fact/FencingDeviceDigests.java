package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * Holds digests (checksums) of a fencing device's parameters, and states whether the parameters
 * have changed since a node was unfenced.
 *
 * @param device the fencing device's id
 * @param node the node's id
 * @param allDigest the digest of all parameters
 * @param publicDigest the digest without private parameters
 * @param changed whether the node was last unfenced with other parameters
 */
@InputFact(from = Stage.ASSESS)
public record FencingDeviceDigests(
    String device, String node, String allDigest, String publicDigest, boolean changed) {}
