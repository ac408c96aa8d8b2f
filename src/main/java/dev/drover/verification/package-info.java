/** Runs the checks of {@code cluster verify}, applies suppressions, and reports the findings. */
@NullMarked
package dev.drover.verification;

import org.jspecify.annotations.NullMarked;
