/**
 * Searches for a placement in which more runs than in the one that the scores led to.
 *
 * <p>The package knows nothing of rules, groups or clones. {@link SearchProblem} lists primitives
 * with their allowed places and relations, and splits them into {@link ConnectedPart}s. {@link
 * GoalSearch} takes the {@link Goal}s of a part in order, and lets {@link Backtracking} find a
 * place for each, within the {@link MoveRights} of that goal.
 */
@NullMarked
package dev.drover.scheduler.placement.search;

import org.jspecify.annotations.NullMarked;
