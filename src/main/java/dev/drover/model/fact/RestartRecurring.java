package dev.drover.model.fact;

/**
 * The recurring operations of a primitive on a node are started again.
 *
 * @param resource the primitive's id
 * @param node the node's id
 */
public record RestartRecurring(String resource, String node) {}
