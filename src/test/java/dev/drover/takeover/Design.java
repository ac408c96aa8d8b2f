package dev.drover.takeover;

import java.util.EnumSet;
import java.util.Set;

/**
 * The rules that are in force.
 *
 * @param usesProduct whether the daemon's own step acts, which has no way to leave out a rule
 */
record Design(Set<Rule> rules, boolean usesProduct) {
  static final Design COMPLETE = new Design(EnumSet.allOf(Rule.class), false);
  static final Design PRODUCT = new Design(COMPLETE.rules, true);

  boolean has(Rule rule) {
    return rules.contains(rule);
  }

  Design without(Rule rule) {
    Set<Rule> rest = EnumSet.copyOf(rules);
    rest.remove(rule);
    return new Design(rest, false);
  }
}
