package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A node starts a service at boot, although it may run on only one node.
 *
 * @param resource the resource's name
 * @param nodeName the node's name
 * @param command the command line that prevents it
 */
@InputFact(from = Stage.DIAGNOSE)
public record ObservedAutostart(String resource, String nodeName, String command) {}
