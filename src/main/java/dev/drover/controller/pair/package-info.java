/**
 * Decides how a member of a pair continues without the other one.
 *
 * <p>{@link dev.drover.controller.pair.PairStep} turns a state and an event into the next state and
 * a list of effects. The daemon and the simulator carry those out. If a decision needs a fact that
 * takes a disk or the network to find, an effect asks for it, and the answer is the next event.
 */
@NullMarked
package dev.drover.controller.pair;

import org.jspecify.annotations.NullMarked;
