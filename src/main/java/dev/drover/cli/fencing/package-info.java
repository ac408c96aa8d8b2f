/** The commands that configure, test and confirm fencing. */
@NullMarked
package dev.drover.cli.fencing;

import org.jspecify.annotations.NullMarked;
