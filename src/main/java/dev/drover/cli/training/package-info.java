/** Runs the code whose classes the packages archive in addition to those of daily commands. */
@NullMarked
package dev.drover.cli.training;

import org.jspecify.annotations.NullMarked;
