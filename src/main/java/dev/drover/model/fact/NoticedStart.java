package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A node has noticed that something outside the cluster has started a unit or Compose project, and
 * the cluster has not started it there since.
 *
 * @param resource the name under which the node knows the resource
 * @param node the node's id
 */
@InputFact(from = Stage.ASSESS)
public record NoticedStart(String resource, String node) {}
