/** Tries sequences of faults in the scenario simulator, and reports what they do to a cluster. */
@NullMarked
package dev.drover.simulator.exploration;

import org.jspecify.annotations.NullMarked;
