package dev.drover.model.fact;

/**
 * A node does not use a fencing device to fence other nodes.
 *
 * @param device the device's name without instance number
 * @param node the node's id
 */
public record BannedFencingDevice(String device, String node) {}
