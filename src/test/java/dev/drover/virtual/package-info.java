/** Virtual time, and threads that run in it. */
@NullMarked
package dev.drover.virtual;

import org.jspecify.annotations.NullMarked;
