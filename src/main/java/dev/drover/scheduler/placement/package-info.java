/**
 * Chooses a node and a role for each resource. {@link ResourcePlacer} does so by the scores that
 * the rules have concluded, and lets the search correct the result where more could run.
 */
@NullMarked
package dev.drover.scheduler.placement;

import org.jspecify.annotations.NullMarked;
