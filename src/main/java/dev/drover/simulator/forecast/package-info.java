/** Predicts what a change or a fault leads to, by running the controller until it is idle. */
@NullMarked
package dev.drover.simulator.forecast;

import org.jspecify.annotations.NullMarked;
