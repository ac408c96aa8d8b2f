package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * The site file of the machine that runs the checks has a node timeout of its own.
 *
 * @param millis that timeout in milliseconds
 */
@InputFact(from = Stage.VERIFY)
public record SiteNodeTimeout(long millis) {}
