package dev.drover.eligibility;

import dev.drover.eligibility.Entry.Run;
import dev.drover.eligibility.Protocol.Guard;
import dev.drover.eligibility.Server.Mode;
import dev.drover.eligibility.State.Node;
import java.util.stream.Stream;

/** Decides which server may become the primary in a state. */
record Eligibility(Protocol protocol, State state) {
  /** Whether the node may be promoted, if need be after a comparison with the other server. */
  boolean admits(Node node) {
    Entry entry = state.entry();
    if (entry.isVoid()) {
      return !protocol.has(Guard.VOID_RECORD_NEEDS_ALL_SERVERS) || winsComparison(node);
    }
    return hasLeastPosition(node)
        && (node == entry.primary()
            || isStandbyConfirmed()
            || (entry.isFinal() && !state.server(node.other()).isAhead())
            || hasAllWalOfPrimary(node));
  }

  /** Whether a server that runs as a primary without a promotion may be opened. */
  boolean mayAdopt(Node node) {
    return hasLeastPosition(node)
        && (node == state.entry().primary() || !protocol.has(Guard.ADOPTION_CHECKS_THE_RECORD));
  }

  /** Whether no server would be promoted if both machines booted now. */
  boolean isStuckAfterBoot() {
    State booted = state;
    for (Node node : Node.values()) {
      booted = booted.with(node, it -> it.restartedAs(Mode.STANDBY)).withNewRunOf(node);
    }
    return Stream.of(Node.values()).noneMatch(new Eligibility(protocol, booted)::isChosen);
  }

  /** An agent refuses its promotion if the other server is there, and has more. */
  private boolean isChosen(Node node) {
    return admits(node) && winsComparison(node);
  }

  private boolean hasLeastPosition(Node node) {
    return state.server(node).hasCommit()
        || !state.entry().needsCommit()
        || !protocol.has(Guard.LEAST_POSITION);
  }

  private boolean isStandbyConfirmed() {
    Run confirmed = state.entry().standby();
    return confirmed == Run.PRESENT
        || (confirmed == Run.EARLIER && !protocol.has(Guard.RESTART_ENDS_ELIGIBILITY));
  }

  private boolean hasAllWalOfPrimary(Node node) {
    return protocol.has(Guard.ALL_WAL_OF_THE_PRIMARY_SUFFICES)
        && state.server(node).contains(state.server(node.other()));
  }

  private boolean winsComparison(Node node) {
    Server server = state.server(node);
    Server other = state.server(node.other());
    boolean mayBeLonger = other.isAhead() && !protocol.has(Guard.TIMELINE_COUNTS_BEFORE_LENGTH);
    return server.isAhead() || server.contains(other) || mayBeLonger;
  }
}
