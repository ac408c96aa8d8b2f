package dev.drover.scheduler;

import dev.drover.model.fact.CurrentTime;
import dev.drover.model.fact.LastNodeAttribute;
import dev.drover.model.fact.NodeMembership;
import dev.drover.model.fact.Signer;
import dev.drover.model.fact.StartNotBefore;
import dev.drover.model.fact.TrueSince;
import dev.drover.model.status.ClockLag;
import dev.drover.model.status.ClusterMemory;
import dev.drover.rules.RuleEngine;
import dev.drover.rules.RuleSession;
import java.time.Instant;
import java.util.regex.Pattern;

/**
 * States how the clock can have influenced the rules of a decision, whoever wrote them. If it has
 * not, they conclude the same about its state until its next wait ends. Date conditions are not
 * covered, because Java evaluates them.
 */
enum ClockDependence {
  NONE,
  /** Only through the age of a condition or attribute. */
  THROUGH_AGES,
  POSSIBLE;

  private static final Pattern AGE = Pattern.compile("\\b(age|getAge|ageWhenLastValid)\\b");

  /** Judges a session whose last stage has run. */
  static ClockDependence of(RuleSession session, ClusterMemory memory, Instant now) {
    if (session.mayDependOn(CurrentTime.class)
        || !session.facts(Signer.class).isEmpty()
        || hasJoiningMember(session, now)
        || hasPendingStart(session, now)
        || !memory.skippedWaits().isEmpty()
        || !memory.at(now.toEpochMilli()).clockLag().equals(ClockLag.NONE)) {
      return POSSIBLE;
    }
    boolean hasAges =
        !session.facts(TrueSince.class).isEmpty()
            || !session.facts(LastNodeAttribute.class).isEmpty();
    return hasAges ? THROUGH_AGES : NONE;
  }

  /** A member whose time of joining is unknown has joined just now, in every decision. */
  private static boolean hasJoiningMember(RuleSession session, Instant now) {
    return session.facts(NodeMembership.class).stream()
        .anyMatch(node -> node.memberSince() == now.getEpochSecond());
  }

  /** Such a wait counts for the placement even if it withholds no start, and so has no recheck. */
  private static boolean hasPendingStart(RuleSession session, Instant now) {
    return session.facts(StartNotBefore.class).stream()
        .anyMatch(wait -> wait.time() > now.getEpochSecond());
  }

  /** Whether rules may read an age without a signer. The built-in ones do not. */
  static boolean mayReadAges(RuleEngine rules) {
    return rules.ownFiles().stream().anyMatch(file -> mentionsAge(file.text()));
  }

  static boolean mentionsAge(String rules) {
    return AGE.matcher(rules).find();
  }

  /** Returns the dependence of a decision that has needed two sessions. */
  ClockDependence plus(ClockDependence other) {
    return compareTo(other) < 0 ? other : this;
  }
}
