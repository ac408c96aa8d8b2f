/** Keeps a signer from signing twice: its handover, and the keys that its clients have loaded. */
@NullMarked
package dev.drover.controller.signer;

import org.jspecify.annotations.NullMarked;
