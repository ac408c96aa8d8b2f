package dev.drover.model.fact;

/**
 * A task of a primitive has a mandatory order after a stop or demotion that is impossible.
 *
 * @param resource the primitive's id
 * @param task its task
 * @param first the primitive that cannot be stopped or demoted
 * @param firstTask {@code stop} or {@code demote}
 */
public record Obstructed(String resource, String task, String first, String firstTask) {}
