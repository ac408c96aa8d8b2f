/** Models the blockchain that a validator follows, and infers its state from a cluster's status. */
@NullMarked
package dev.drover.simulator.signer.chain;

import org.jspecify.annotations.NullMarked;
