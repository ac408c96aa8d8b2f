/** The interfaces between a replica and the implementation of Raft. */
@NullMarked
package dev.drover.raft.engine;

import org.jspecify.annotations.NullMarked;
