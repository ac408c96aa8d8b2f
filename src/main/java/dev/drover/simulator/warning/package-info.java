/**
 * Finds steps that pass only by a generous reading, or whose situation never arose. It reads the
 * reports of a finished simulation, and changes none of their results.
 */
@NullMarked
package dev.drover.simulator.warning;

import org.jspecify.annotations.NullMarked;
