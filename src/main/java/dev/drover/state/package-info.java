/**
 * Holds the replicated state of a cluster and the log entries that change it, and writes operations
 * into its history.
 */
@NullMarked
package dev.drover.state;

import org.jspecify.annotations.NullMarked;
