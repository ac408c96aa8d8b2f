/** Converts a whole copy of the built-in rules into a policy. */
@NullMarked
package dev.drover.rules.upgrade;

import org.jspecify.annotations.NullMarked;
