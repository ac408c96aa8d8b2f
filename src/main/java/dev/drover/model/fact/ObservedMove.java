package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A command has moved a resource to a node, or banned it from there.
 *
 * @param resource the resource's name
 * @param nodeName the node's name
 * @param ban whether it is a ban
 * @param promotion whether it concerns only the promoted role
 * @param expires whether it ends by itself
 * @param origin since when it applies, or the id of its constraint, after a space; may be empty
 */
@InputFact(from = Stage.DIAGNOSE)
public record ObservedMove(
    String resource,
    String nodeName,
    boolean ban,
    boolean promotion,
    boolean expires,
    String origin) {}
