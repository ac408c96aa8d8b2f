package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A mount of a Compose project depends on {@code ~}, {@code HOME} or {@code PWD} on a node.
 *
 * @param resource the resource's base name
 * @param nodeName the node's name
 * @param description names the path that Drover would mount and the line of the file, as a clause
 */
@InputFact(from = Stage.VERIFY)
public record ShellDependentMount(String resource, String nodeName, String description) {}
