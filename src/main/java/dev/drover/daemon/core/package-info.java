/**
 * Holds what all parts of the daemon use: its event loop, its log output and its data directory.
 */
@NullMarked
package dev.drover.daemon.core;

import org.jspecify.annotations.NullMarked;
