package dev.drover.model.fact;

/**
 * A failure blocks a resource on a node or requires fencing, and so never expires.
 *
 * @param resource the resource's id
 * @param node the node's id
 */
public record BlockingFailure(String resource, String node) {}
