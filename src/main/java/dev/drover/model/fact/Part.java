package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A primitive belongs to a group, clone or bundle, or is that resource itself. The addresses of a
 * bundle are not among its parts.
 *
 * @param resource the primitive's id
 * @param whole the primitive itself, or a resource around it at any level
 * @param replicated whether the whole is a clone or bundle
 * @param host the node on which the primitive is placed, or its container in a bundle; empty if
 *     none
 */
@InputFact(from = Stage.ORDER)
public record Part(String resource, String whole, boolean replicated, String host) {}
