package dev.drover.controller.transition;

import dev.drover.model.status.NotificationRound.Instance;

/**
 * An operation of an earlier transition that may still be running. Monitors change nothing, and
 * never count.
 */
public record UnfinishedOperation(Instance instance, String task) {}
