/** Sorts very many items faster than the library does. */
@NullMarked
package dev.drover.scheduler.sorting;

import org.jspecify.annotations.NullMarked;
