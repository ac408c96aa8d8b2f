/** Chooses the fencing devices for a node, and runs their actions. */
@NullMarked
package dev.drover.fencing.device;

import org.jspecify.annotations.NullMarked;
