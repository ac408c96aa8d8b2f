package dev.drover.model.status;

/** The states of membership that Drover records, with the words that {@link NodeState} stores. */
public enum ReportedMembership {
  ONLINE("true", "online", "member", "member"),
  /** The daemon runs, but has not joined yet. */
  PENDING("true", "online", "pending", "member"),
  /** The node is unreachable, and was last known to be online. */
  LOST("false", "online", "member", "member"),
  /** The node is down, but was not expected to leave. */
  UNEXPECTEDLY_DOWN("false", "offline", "down", "member"),
  /** The node was shut down or fenced. */
  OFFLINE("false", "offline", "down", "down");

  final String membershipStatus;
  final String daemonStatus;
  final String join;
  final String expected;

  ReportedMembership(String membershipStatus, String daemonStatus, String join, String expected) {
    this.membershipStatus = membershipStatus;
    this.daemonStatus = daemonStatus;
    this.join = join;
    this.expected = expected;
  }
}
