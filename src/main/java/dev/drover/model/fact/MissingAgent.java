package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * The agent of a primitive is not installed.
 *
 * @param resource the primitive's base name
 * @param nodeName the node's name; empty for the machine that checks a file
 * @param similar an installed agent with a similar name; empty if there is none
 */
@InputFact(from = Stage.VERIFY)
public record MissingAgent(String resource, String nodeName, String similar) {}
