/** Keeps the prediction of failovers current on the leader. */
@NullMarked
package dev.drover.daemon.readiness;

import org.jspecify.annotations.NullMarked;
