/** Finds the settings of a configuration that nothing reads where they stand. */
@NullMarked
package dev.drover.verification.settings;

import org.jspecify.annotations.NullMarked;
