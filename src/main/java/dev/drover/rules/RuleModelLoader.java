package dev.drover.rules;

import java.util.function.Predicate;

/**
 * Loads compiled rules by their stages. Loading takes much of the time of a short command, and many
 * commands need none of the rules that only report.
 */
@FunctionalInterface
interface RuleModelLoader {
  /** Returns the rules of some stages. */
  RuleModels load(Predicate<String> stages);
}
