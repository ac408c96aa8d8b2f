package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * States since when every decision has concluded a {@link ConditionHolds}.
 *
 * @param name the condition's name
 * @param subject what it is true of
 * @param time when it became true, in seconds since 1970
 * @param age the number of seconds since the condition became true
 */
@InputFact(from = Stage.ASSESS)
public record TrueSince(String name, String subject, long time, long age) {}
