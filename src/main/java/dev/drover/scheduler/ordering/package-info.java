/** Holds the graph of a transition: its steps, the edges between them, and their cycles. */
@NullMarked
package dev.drover.scheduler.ordering;

import org.jspecify.annotations.NullMarked;
