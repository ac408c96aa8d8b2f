package dev.drover.model.fact;

/**
 * A guest node cannot be fenced, because the resource that hosts it cannot be stopped.
 *
 * @param node the node's id
 */
public record FencingBlocked(String node) {}
