package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * A location constraint with rules has a role or score outside of these rules, where it has no
 * effect.
 *
 * @param id the constraint
 * @param name {@code role} or {@code score}
 * @param value the value that is ignored
 * @param inSet whether a resource set has the option, not the constraint itself
 */
@InputFact(from = Stage.VERIFY)
public record IgnoredLocationOption(String id, String name, String value, boolean inSet) {}
