package dev.drover.model.fact;

/**
 * An outermost resource does the cluster's work: it is no fencing device, connection or bundle.
 * Only checks know this.
 *
 * @param name the resource's id
 * @param stickiness the sum over its primitives; for a clone, that of one instance
 */
public record Service(String name, int stickiness) {}
