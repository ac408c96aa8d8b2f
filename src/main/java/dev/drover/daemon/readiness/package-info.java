/**
 * Predicts whether each service could fail over now, and which services a command would take down.
 * {@link dev.drover.daemon.readiness.ReadinessMonitor} keeps the answer current on the leader. The
 * predictions are pure functions of a {@link dev.drover.daemon.readiness.LiveCluster}.
 */
@NullMarked
package dev.drover.daemon.readiness;

import org.jspecify.annotations.NullMarked;
