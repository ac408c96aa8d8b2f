package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * Describes a primitive of a switched service, or one that must run beside it, on the target.
 *
 * @param name the primitive's name
 * @param failure its failure since the switchover began; empty if there is none
 * @param displaced whether it was to run on the target, but is not placed there
 * @param unchecked whether the service is up, but the part's health checks have not passed
 * @param otherSigner whether it has detected another signer
 * @param stopUnconfirmed whether it may still run there, and cannot be stopped
 */
@InputFact(from = Stage.DIAGNOSE)
public record ObservedSwitchedPart(
    String name,
    String failure,
    boolean displaced,
    boolean unchecked,
    boolean otherSigner,
    boolean stopUnconfirmed) {}
