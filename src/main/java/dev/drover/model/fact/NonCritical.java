package dev.drover.model.fact;

/**
 * The scores of a group member do not move the active members before it. Those of a connection do
 * not move its active container.
 *
 * @param member the group member or connection
 */
public record NonCritical(String member) {}
