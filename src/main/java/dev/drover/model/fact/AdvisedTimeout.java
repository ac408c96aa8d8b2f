package dev.drover.model.fact;

/**
 * The agent of a primitive advises a timeout for an operation. Only checks know this.
 *
 * @param resource the primitive's name without instance number
 * @param operation the operation's name
 * @param millis the timeout in milliseconds; the shortest if there are several
 */
public record AdvisedTimeout(String resource, String operation, long millis) {}
