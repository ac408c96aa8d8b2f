package dev.drover.rules.example;

import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import java.util.List;

/**
 * The tests of one rule.
 *
 * @param file the file of the example, as the user gave it
 * @param line the line of the rule's name in that file, from 1
 * @param fires the case in which the rule fires
 * @param silent the cases in which it does not
 */
public record RuleExample(
    RuleDescription rule, String file, int line, Case fires, List<Case> silent) {
  /**
   * Some facts, and all that the rule must conclude from them.
   *
   * @param description how the case differs from the others, in words
   */
  public record Case(String description, int line, List<Object> given, List<Object> concludes) {}
}
