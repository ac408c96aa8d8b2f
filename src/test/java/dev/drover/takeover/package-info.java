/**
 * A model of how the members of a pair fence each other in fixed slots, and an exhaustive search of
 * it.
 *
 * <p>The design is {@link dev.drover.takeover.Agreement}, which writes the log, and {@link
 * dev.drover.takeover.SlotMember}, which acts on it. Their rules can be removed one by one. {@link
 * dev.drover.takeover.ProductMember} lets the daemon's own step act instead. {@link
 * dev.drover.takeover.TurnMember} is release 0.7.0. Time passes in ticks of one second.
 */
package dev.drover.takeover;
