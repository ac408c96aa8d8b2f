package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A command such as {@code node standby} has set an attribute of a node, not the cluster file.
 *
 * @param nodeName the node's name
 * @param name the attribute's name
 */
@InputFact(from = Stage.VERIFY)
public record OverriddenAttribute(String nodeName, String name) {}
