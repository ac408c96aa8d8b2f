package dev.drover.model.fact;

import dev.drover.model.FormerName;

/**
 * A resource may start without quorum and without the fencing of lost nodes.
 *
 * <p>This fact of earlier releases has no effect.
 *
 * @param resource the resource's id
 */
@FormerName("Undemanding")
public record RequiresNothing(String resource) {}
