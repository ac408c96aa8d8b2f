/** Judges the signers of a simulation: their votes, and the handovers that they wait for. */
@NullMarked
package dev.drover.simulator.signer;

import org.jspecify.annotations.NullMarked;
