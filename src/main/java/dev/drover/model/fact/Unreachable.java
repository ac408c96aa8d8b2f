package dev.drover.model.fact;

/**
 * No action can run on a node in this transition.
 *
 * @param node the node's id
 */
public record Unreachable(String node) {}
