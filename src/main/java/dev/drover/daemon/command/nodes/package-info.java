/** Adds, removes, stops and fences nodes for operators. */
@NullMarked
package dev.drover.daemon.command.nodes;

import org.jspecify.annotations.NullMarked;
