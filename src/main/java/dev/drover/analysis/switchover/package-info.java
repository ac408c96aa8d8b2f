/**
 * Decides whether a switchover may begin, and when it is over. A switchover is stored as a move
 * that expires, so any leader can end it. Nothing here reads a clock or changes the cluster.
 */
@NullMarked
package dev.drover.analysis.switchover;

import org.jspecify.annotations.NullMarked;
