package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A primitive sets a parameter that its agent does not have, or lacks a required one.
 *
 * @param resource the primitive's base name
 * @param parameter the parameter's name
 * @param missing whether it is required and not set
 * @param suggestion a question that suggests a similar name; empty if there is none
 */
@InputFact(from = Stage.VERIFY)
public record ParameterMistake(
    String resource, String parameter, boolean missing, String suggestion) {}
