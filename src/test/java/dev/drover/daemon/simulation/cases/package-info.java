/** Tests that run in the simulated cluster. */
@NullMarked
package dev.drover.daemon.simulation.cases;

import org.jspecify.annotations.NullMarked;
