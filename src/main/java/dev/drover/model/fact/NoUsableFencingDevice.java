package dev.drover.model.fact;

/**
 * A node has fencing devices, but they are disabled, or banned from all nodes that could fence it.
 *
 * @param node the node's id
 */
public record NoUsableFencingDevice(String node) {}
