package dev.drover.model.fact;

/**
 * A resource may run although one that it is ordered after cannot. It still waits for it, and
 * restarts with it.
 *
 * @param dependent the next resource of an order constraint
 * @param provider the first resource of that constraint
 */
public record RunsWithout(String dependent, String provider) {}
