package dev.drover.model.fact;

/**
 * The daemon of a remote or guest node did not connect in time, and has not connected since. Only a
 * running cluster records this.
 *
 * @param node the node's id
 */
public record ConnectionTimedOut(String node) {}
