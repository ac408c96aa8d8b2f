/** Holds what a member has observed, as the input of a diagnosis. */
@NullMarked
package dev.drover.analysis.observation;

import org.jspecify.annotations.NullMarked;
