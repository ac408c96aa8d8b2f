package dev.drover.takeover;

import java.util.EnumSet;
import java.util.Set;

/** The rules that are in force. */
record Design(Set<Rule> rules) {
  static final Design COMPLETE = new Design(EnumSet.allOf(Rule.class));

  boolean has(Rule rule) {
    return rules.contains(rule);
  }

  Design without(Rule rule) {
    Set<Rule> rest = EnumSet.copyOf(rules);
    rest.remove(rule);
    return new Design(rest);
  }
}
