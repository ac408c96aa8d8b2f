package dev.drover.model.fact;

import dev.drover.model.Score;
import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;
import org.jspecify.annotations.Nullable;

/**
 * A location constraint depends on a node attribute, whether or not a node meets the condition now.
 *
 * @param id the rule, as in {@link LocationPreference}
 * @param resource the resource's id, as in {@link LocationPreference}
 * @param attribute the attribute's name
 * @param changing whether the attribute can change at run time: a node has it as a transient
 *     attribute, or no node has it yet
 * @param score the score; null if the attribute is the score
 */
@InputFact(from = Stage.VERIFY)
public record LocationCondition(
    String id, String resource, String attribute, boolean changing, @Nullable Score score) {}
