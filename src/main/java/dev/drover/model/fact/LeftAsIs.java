package dev.drover.model.fact;

/**
 * The transition neither starts, stops, promotes nor demotes a primitive.
 *
 * @param resource the primitive's id
 */
public record LeftAsIs(String resource) {}
