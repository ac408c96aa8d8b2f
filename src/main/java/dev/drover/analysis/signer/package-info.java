/** Finds the problems of signers, and the changes of a chain that bear on a failover. */
@NullMarked
package dev.drover.analysis.signer;

import org.jspecify.annotations.NullMarked;
