package dev.drover.model.fact;

/**
 * States how many seconds a device waits before it fences a node, unless the node's power is
 * reported off earlier. It runs at the same time as a {@link FencingDelay}, and never shortens it.
 *
 * @param node the node's id
 * @param seconds the delay in seconds, 0 or more
 */
public record SkippableFencingDelay(String node, long seconds) {}
