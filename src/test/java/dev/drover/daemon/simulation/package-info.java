/**
 * Runs real daemons on simulated machines, in one thread and in virtual time. See
 * docs/contributing/testing.md.
 */
@NullMarked
package dev.drover.daemon.simulation;

import org.jspecify.annotations.NullMarked;
