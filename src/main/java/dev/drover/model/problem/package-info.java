/** The ids of problems, and the remedies that all reports share. */
@NullMarked
package dev.drover.model.problem;

import org.jspecify.annotations.NullMarked;
