/**
 * Declares the part that each fact plays in a decision. The build reads these annotations from the
 * sources, so they cost nothing at run time.
 */
@NullMarked
package dev.drover.model.contract;

import org.jspecify.annotations.NullMarked;
