package dev.drover.model.fact;

/**
 * A primitive runs on this node or not at all. If rules conclude several nodes, it may run on each.
 *
 * @param resource the primitive's id
 * @param node the node's id
 * @param reason the reason as reports and explanations show it
 */
public record ConfinedToNode(String resource, String node, String reason) {}
