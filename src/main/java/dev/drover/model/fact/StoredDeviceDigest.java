package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * States which digests of a fencing device a node stores when it is unfenced.
 *
 * @param node the node's id
 * @param device the fencing device's id
 * @param allDigest the digest of all parameters
 * @param publicDigest the digest without private parameters
 */
@ConcludedFact(from = Stage.ACT, until = Stage.EXECUTE)
public record StoredDeviceDigest(
    String node, String device, String allDigest, String publicDigest) {}
