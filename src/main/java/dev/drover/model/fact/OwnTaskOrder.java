package dev.drover.model.fact;

/**
 * Every primitive, group, clone and bundle ends one of its tasks before it begins another.
 *
 * @param firstTask the task that comes first, such as {@code stop}
 * @param nextTask the task that follows, such as {@code start}
 */
public record OwnTaskOrder(String firstTask, String nextTask) {}
