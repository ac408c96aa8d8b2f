package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A node cannot read a password from the file that a parameter names.
 *
 * @param resource the resource's base name
 * @param nodeName the node's name
 * @param parameter the parameter's name
 */
@InputFact(from = Stage.VERIFY)
public record MissingSecretFile(String resource, String nodeName, String parameter) {}
