/** Finds and runs the scenarios, features and rule examples of {@code drover test}. */
@NullMarked
package dev.drover.testing;

import org.jspecify.annotations.NullMarked;
