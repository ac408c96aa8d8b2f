/** Gives the rules what is known about signers and their blocks. */
@NullMarked
package dev.drover.scheduler.signer;

import org.jspecify.annotations.NullMarked;
