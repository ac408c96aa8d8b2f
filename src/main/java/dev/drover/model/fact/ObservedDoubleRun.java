package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A resource stays stopped, because it was active on several nodes.
 *
 * @param resource the resource's name, without an instance number
 */
@InputFact(from = Stage.DIAGNOSE)
public record ObservedDoubleRun(String resource) {}
