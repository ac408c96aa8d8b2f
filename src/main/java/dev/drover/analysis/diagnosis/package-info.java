/** Finds out what is wrong with the cluster, and which command fixes it. */
@NullMarked
package dev.drover.analysis.diagnosis;

import org.jspecify.annotations.NullMarked;
