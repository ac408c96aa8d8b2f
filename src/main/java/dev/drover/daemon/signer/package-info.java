/** Asks the nodes for the blocks and keys of signers, and handles the commands about them. */
@NullMarked
package dev.drover.daemon.signer;

import org.jspecify.annotations.NullMarked;
