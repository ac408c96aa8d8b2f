/** Stores the records of signers in a CIB. */
@NullMarked
package dev.drover.format.signer;

import org.jspecify.annotations.NullMarked;
