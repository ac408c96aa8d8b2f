package dev.drover.model.fact;

/**
 * No node uses a fencing device.
 *
 * @param device the device's name without instance number
 */
public record DisabledFencingDevice(String device) {}
