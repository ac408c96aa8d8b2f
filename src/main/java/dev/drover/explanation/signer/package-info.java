/** Explains why a signer, or a resource that runs with it, waits for a handover. */
@NullMarked
package dev.drover.explanation.signer;

import org.jspecify.annotations.NullMarked;
