package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A parameter has a value that the agent's metadata do not allow.
 *
 * @param resource the primitive's base name
 * @param parameter the parameter's name
 * @param expected describes the allowed values
 */
@InputFact(from = Stage.VERIFY)
public record InvalidParameter(String resource, String parameter, String expected) {}
