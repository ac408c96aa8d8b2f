package dev.drover.model.fact;

/**
 * A primitive is active on a node where it can be neither stopped nor fenced.
 *
 * @param resource the primitive's id
 * @param node the node's id
 */
public record OutOfReach(String resource, String node) {}
