package dev.drover.analysis.observation;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The time that an unreachable node has to return.
 *
 * @param daemon what is known of its daemon, such as {@code does not respond}; null if its machine
 *     does not answer either
 * @param deadline when it counts as lost
 */
public record AwaitedReturn(@Nullable String daemon, Instant deadline) {}
