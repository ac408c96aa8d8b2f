package dev.drover.model.fact;

import dev.drover.model.PacemakerState;

/**
 * A node has reported whether Pacemaker or Corosync runs on its machine, or is confirmed to be off.
 *
 * @param node the node's id
 * @param state the last known state
 */
public record PacemakerOnNode(String node, PacemakerState state) {}
