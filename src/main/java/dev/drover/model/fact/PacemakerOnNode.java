package dev.drover.model.fact;

import dev.drover.model.PacemakerState;
import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A node has reported whether Pacemaker or Corosync runs on its machine, or is confirmed to be off.
 *
 * @param node the node's id
 * @param state the last known state: {@code RUNNING}, {@code UNMASKED} (neither runs, but systemd
 *     could start one), or {@code STOPPED} (neither runs, and their units are masked or not
 *     installed)
 */
@InputFact(from = Stage.ASSESS)
public record PacemakerOnNode(String node, PacemakerState state) {}
