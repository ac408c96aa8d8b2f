package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.InstanceId;
import dev.drover.model.contract.Stage;

/**
 * Names the resources that make up one replica of a bundle.
 *
 * @param bundle the bundle's id
 * @param container the resource that runs the container
 * @param address the resource that holds the IP address of the container; empty if none
 * @param connection the connection to the guest node in the container; empty if none
 * @param service the resource instance that runs in the container; empty if none
 */
@InputFact(from = Stage.ASSESS)
public record BundleReplica(
    String bundle,
    String container,
    String address,
    String connection,
    @InstanceId String service) {}
