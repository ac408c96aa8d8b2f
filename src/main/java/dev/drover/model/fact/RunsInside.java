package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A resource runs inside another one, and starts and stops with it.
 *
 * @param resource the resource that runs inside
 * @param launcher the resource around it
 */
@InputFact(from = Stage.ASSESS)
public record RunsInside(String resource, String launcher) {}
