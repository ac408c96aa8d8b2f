package dev.drover.model.signer;

import org.jspecify.annotations.Nullable;

/**
 * The time until which a signer may have signed, and where that time comes from.
 *
 * @param time in milliseconds since 1970
 * @param node the node whose clock or block gave the time; null if it has no name
 * @param block that block; null for a clock
 */
public record SignerEnd(long time, @Nullable String node, @Nullable BlockSighting block) {}
