package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * An attribute of a node was set by a command such as {@code drover node standby}, and not by the
 * cluster file.
 *
 * @param nodeName the node's name
 * @param name the attribute's name
 */
@InputFact(from = Stage.VERIFY)
public record OverriddenAttribute(String nodeName, String name) {}
