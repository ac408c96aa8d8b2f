package dev.drover.model.fact;

/**
 * Services may run on a node although no operation history shows them.
 *
 * @param node the node's id
 */
public record ProbesRequested(String node) {}
