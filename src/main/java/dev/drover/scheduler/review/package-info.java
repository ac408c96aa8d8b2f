/**
 * Finds out where edited rules have no effect: conclusions that are missing, and conclusions that
 * the scheduler ignores or overrides.
 */
@NullMarked
package dev.drover.scheduler.review;

import org.jspecify.annotations.NullMarked;
