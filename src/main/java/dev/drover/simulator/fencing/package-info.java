/** Runs the fencing procedure of the daemon with simulated devices. */
@NullMarked
package dev.drover.simulator.fencing;

import org.jspecify.annotations.NullMarked;
