package dev.drover.model.fact;

import dev.drover.model.FormerName;
import dev.drover.model.NodeKind;
import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * Describes a node of the cluster.
 *
 * @param id the node's id
 * @param name the node's name
 * @param kind the kind of the node
 * @param position the position in the configuration, from 0
 * @param score the configured score of the node for every resource
 */
@InputFact(from = Stage.ASSESS)
public record Node(
    String id, String name, NodeKind kind, @FormerName("order") int position, int score) {}
