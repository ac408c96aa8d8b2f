/**
 * Tries sequences of faults in the scenario simulator, and reports what they do to a cluster.
 *
 * <p>Where a real cluster has several possible outcomes, the search shows one. Nodes have joined in
 * the order of the file, and notice a shared fault in that order. Every instance gets the same
 * promotion score, and all ping targets answer. Fencing races are the exception: if two devices
 * would finish within 2 s plus their random delay, each outcome is tried.
 *
 * <p>Worker nodes get a vote here. The network does not split around remote or guest nodes, and the
 * containers of bundles get no faults. A fenced node stays off until its return is tried.
 */
@NullMarked
package dev.drover.simulator.exploration;

import org.jspecify.annotations.NullMarked;
