/** The commands that only signers need. */
@NullMarked
package dev.drover.cli.signer;

import org.jspecify.annotations.NullMarked;
