/** Writes the result of a simulation as a web page, or as a timeline for a terminal. */
@NullMarked
package dev.drover.simulator.page;

import org.jspecify.annotations.NullMarked;
