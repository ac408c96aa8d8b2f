package dev.drover.model.fact;

import dev.drover.model.contract.InternalFact;
import dev.drover.model.contract.Stage;

/**
 * Another problem explains why the parts of an outermost resource do not run.
 *
 * @param root the name of the outermost resource
 */
@InternalFact(from = Stage.DIAGNOSE)
public record DiagnosedWait(String root) {}
