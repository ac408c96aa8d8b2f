/** Checks on a node that a follower lacks the key of its validator. */
@NullMarked
package dev.drover.executor.signer;

import org.jspecify.annotations.NullMarked;
