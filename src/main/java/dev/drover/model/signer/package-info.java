/** Describes a signer: its settings, its key, its stored record, and its wait for a handover. */
@NullMarked
package dev.drover.model.signer;

import org.jspecify.annotations.NullMarked;
