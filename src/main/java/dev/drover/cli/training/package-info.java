/** Runs the code whose classes the launcher archives, at an installation or at the first start. */
@NullMarked
package dev.drover.cli.training;

import org.jspecify.annotations.NullMarked;
