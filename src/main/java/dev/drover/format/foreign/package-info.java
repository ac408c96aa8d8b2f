/** Recognizes the files of other programs, so that an error can name their format. */
@NullMarked
package dev.drover.format.foreign;

import org.jspecify.annotations.NullMarked;
