/** Holds the typed reasons that explainers find, and puts them into words. */
@NullMarked
package dev.drover.explanation.reason;

import org.jspecify.annotations.NullMarked;
