/**
 * Decides when a member of a pair may call a fencing device, so that the two never turn each other
 * off. Nothing here reads a clock, file or network. This is no rule, because it must hold whichever
 * rules each member has.
 */
@NullMarked
package dev.drover.fencing.slots;

import org.jspecify.annotations.NullMarked;
