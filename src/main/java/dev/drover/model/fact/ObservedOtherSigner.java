package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A signer has exited, because it has detected another one with its key.
 *
 * @param resource the resource's name
 * @param nodeName the node on which it has exited
 * @param time when, for people
 */
@InputFact(from = Stage.DIAGNOSE)
public record ObservedOtherSigner(String resource, String nodeName, String time) {}
