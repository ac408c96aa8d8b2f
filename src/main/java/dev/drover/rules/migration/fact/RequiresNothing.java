package dev.drover.rules.migration.fact;

/**
 * A resource may start without quorum and without the fencing of lost nodes.
 *
 * <p>This fact of earlier releases has no effect.
 *
 * @param resource the resource's id
 */
public record RequiresNothing(String resource) {}
