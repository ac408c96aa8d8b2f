/** A small Raft in virtual time, which replaces Ratis in the simulated cluster. */
@NullMarked
package dev.drover.raft.model;

import org.jspecify.annotations.NullMarked;
