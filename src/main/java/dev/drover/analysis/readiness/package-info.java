/**
 * Predicts whether each service could fail over now, and which services a command would take down.
 * The predictions are pure functions of a {@link dev.drover.analysis.readiness.LiveCluster}.
 */
@NullMarked
package dev.drover.analysis.readiness;

import org.jspecify.annotations.NullMarked;
