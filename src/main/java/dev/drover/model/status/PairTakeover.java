package dev.drover.model.status;

import java.time.Duration;
import java.util.List;

/**
 * Says which member of a pair survives a split, and how long the other one waits before it fences.
 *
 * @param stated the longest fencing delay of the configuration
 * @param unmeasured the members whose fencing could shorten the slot
 */
public record PairTakeover(
    String favoured, String other, Duration slot, Duration stated, List<String> unmeasured) {}
