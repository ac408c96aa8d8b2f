package dev.drover.model.fact;

/**
 * A fencing device gets its power from the machine that it fences. Only checks know this.
 *
 * @param device the device's name
 */
public record ManagementController(String device) {}
