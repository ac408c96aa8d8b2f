package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A location bans a resource from a node as soon as one target of a ping resource does not answer.
 *
 * @param id the rule, as in {@link LocationPreference}
 * @param resource the resource's id, as in {@link LocationPreference}
 * @param ping the base name of the ping resource
 */
@InputFact(from = Stage.VERIFY)
public record PingBan(String id, String resource, String ping) {}
