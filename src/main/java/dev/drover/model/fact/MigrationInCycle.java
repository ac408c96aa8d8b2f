package dev.drover.model.fact;

/**
 * The live migration of a primitive would have to wait for its own end.
 *
 * @param resource the primitive's id
 */
public record MigrationInCycle(String resource) {}
