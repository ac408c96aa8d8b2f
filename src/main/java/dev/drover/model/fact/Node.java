package dev.drover.model.fact;

import dev.drover.model.NodeKind;
import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * Describes a node of the cluster.
 *
 * @param id the id by which other facts refer to the node; it can differ from the name
 * @param name the node's name
 * @param kind the kind of the node
 * @param position the position among all nodes when they are sorted by name, from 0
 * @param score the configured score of the node for every resource
 */
@InputFact(from = Stage.ASSESS)
public record Node(String id, String name, NodeKind kind, int position, int score) {}
