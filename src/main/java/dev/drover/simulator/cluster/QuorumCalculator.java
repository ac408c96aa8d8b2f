package dev.drover.simulator.cluster;

import dev.drover.simulator.scenario.Scenario.QuorumRule;
import org.jspecify.annotations.Nullable;

/** Determines whether members that reach each other have quorum. */
public final class QuorumCalculator {
  private final QuorumRule rule;
  private final int configuredMembers;
  private final boolean initiallyQuorate;
  private @Nullable Boolean overriddenValue;
  private @Nullable Integer overriddenVotes;

  /**
   * Creates a calculator.
   *
   * @param configuredMembers the number of configured members and witnesses
   * @param initiallyQuorate whether the cluster has quorum at the start
   */
  public QuorumCalculator(QuorumRule rule, int configuredMembers, boolean initiallyQuorate) {
    this.rule = rule;
    this.configuredMembers = configuredMembers;
    this.initiallyQuorate = initiallyQuorate;
  }

  int votes() {
    return overriddenVotes == null ? configuredMembers : overriddenVotes;
  }

  /** Sets the number of votes on which the use of watchdogs depends. */
  public void overrideVotes(int votes) {
    overriddenVotes = votes;
  }

  /** Sets quorum to a fixed value, whatever the number of members. */
  public void overrideQuorum(boolean hasQuorum) {
    overriddenValue = hasQuorum;
  }

  /**
   * Returns whether members have quorum.
   *
   * @param presentMembers the number of members and witnesses that reach each other
   * @param hadQuorum whether they had quorum before the last change
   */
  boolean hasQuorum(int presentMembers, boolean hadQuorum) {
    if (overriddenValue != null) {
      return overriddenValue;
    }
    return switch (rule) {
      case AS_REPORTED -> hadQuorum;
      case MAJORITY -> 2 * presentMembers > configuredMembers;
      case TWO_NODE, PAIR -> presentMembers >= configuredMembers || hadQuorum && presentMembers > 0;
    };
  }

  /** Returns whether members have quorum that booted without reaching a running member. */
  boolean hasQuorumAfterBoot(int presentMembers) {
    return hasQuorum(presentMembers, rule == QuorumRule.AS_REPORTED && initiallyQuorate);
  }
}
