package dev.drover.model.fact;

import dev.drover.model.contract.ConcludedFact;
import dev.drover.model.contract.Stage;

/**
 * A resource keeps its node and role, whatever its scores. A policy's hold ends when the node shuts
 * down, or when the resource has failed and is banned there. If a resource that it must run with
 * has to leave, it stops.
 *
 * @param resource the resource's id
 * @param reason the reason as reports and explanations show it
 */
@ConcludedFact(from = Stage.PLACE, until = Stage.PLACE)
public record Stays(String resource, String reason) implements HasReason {}
