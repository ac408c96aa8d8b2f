/** Reads, previews and applies changes of a configuration, in a file or a running cluster. */
@NullMarked
package dev.drover.change;

import org.jspecify.annotations.NullMarked;
