package dev.drover.model.fact;

/**
 * A guest node exists for one primitive. Others run there only if they have a score for it. For
 * colocations, it counts as the node of its container.
 *
 * @param node the node's id
 * @param resource the primitive's id
 */
public record ReservedNode(String node, String resource) {}
