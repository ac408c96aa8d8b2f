package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;
import java.util.List;

/**
 * A configured fencing level matches a node that is to be fenced.
 *
 * @param node the node's id
 * @param target whether the level selects the node by its name, a pattern or an attribute; of
 *     several patterns or attributes that match, only the first one is used
 * @param index the number of the level; if the configuration has a number twice, the second one
 *     gets the next number
 * @param devices the fencing devices that must all succeed, in the order in which they are used
 */
@InputFact(from = Stage.ORDER)
public record MatchingFencingLevel(
    String node, FencingLevelTarget target, int index, List<String> devices) {}
