package dev.drover.eligibility;

import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A state of two servers and their cluster. The protocol treats all commits alike, so the model
 * follows a single one, which a client can make at any time.
 *
 * @param claim the instance that the cluster has promoted or begun to promote, if any
 * @param write a write that was sent, and can arrive at any time or never. Only one write can
 *     succeed for each version, so the search lets each replace the former, which is then lost.
 */
record State(
    Server a,
    Server b,
    Marks marks,
    @Nullable Claim claim,
    @Nullable Write write,
    boolean isAcknowledged) {
  static final State INITIAL =
      new State(
          Server.NEW.with(Server.Mode.PRIMARY),
          Server.NEW,
          Marks.NO_RECORD,
          new Claim(Node.A, true),
          null,
          false);

  enum Node {
    A,
    B;

    Node other() {
      return this == A ? B : A;
    }
  }

  /** The nodes that the record of eligibility marks as not eligible. */
  enum Marks {
    NO_RECORD,
    NOBODY,
    ONLY_A,
    ONLY_B,
    BOTH;

    static Marks only(Node node) {
      return node == Node.A ? ONLY_A : ONLY_B;
    }

    boolean includes(Node node) {
      return this == BOTH || this == only(node);
    }
  }

  /** A version that was read. No version of a record repeats, so all former ones are alike. */
  enum Version {
    NONE,
    PRESENT,
    FORMER;

    Version afterChange() {
      return this == PRESENT ? FORMER : this;
    }
  }

  record Claim(Node node, boolean isPromoted) {}

  /**
   * A request to replace the marks.
   *
   * @param isAdmitted whether a leader has checked the writer's role; the log checks the version
   */
  record Write(Node writer, Version version, Marks marks, boolean isAdmitted) {
    Write admitted() {
      return new Write(writer, version, marks, true);
    }

    Write afterChange() {
      return new Write(writer, version.afterChange(), marks, isAdmitted);
    }

    @Override
    public String toString() {
      return writer + "'s write of " + marks;
    }
  }

  Server server(Node node) {
    return node == Node.A ? a : b;
  }

  Version version() {
    return marks == Marks.NO_RECORD ? Version.NONE : Version.PRESENT;
  }

  boolean isClaimedBy(Node node) {
    return claim != null && claim.node() == node;
  }

  /** Whether the node runs the cluster's primary, to which the standby connects. */
  boolean leadsReplication(Node node) {
    return isClaimedBy(node) && server(node).isPrimary();
  }

  /** Whether the client has lost its connection, so that nothing is promised about the commit. */
  boolean isCommitAbandoned() {
    return !isAcknowledged
        && (a.hasCommit() || b.hasCommit())
        && a.commit() != Server.Commit.PENDING
        && b.commit() != Server.Commit.PENDING;
  }

  boolean hasLostCommit() {
    return isAcknowledged
        && claim != null
        && leadsReplication(claim.node())
        && !server(claim.node()).hasCommit();
  }

  State with(Node node, UnaryOperator<Server> change) {
    return node == Node.A
        ? new State(change.apply(a), b, marks, claim, write, isAcknowledged)
        : new State(a, change.apply(b), marks, claim, write, isAcknowledged);
  }

  State withAgent(Node node, UnaryOperator<Agent> change) {
    return with(node, server -> server.with(change.apply(server.agent())));
  }

  State with(Marks changed) {
    return new State(a, b, changed, claim, write, isAcknowledged);
  }

  State withClaim(@Nullable Claim changed) {
    return new State(a, b, marks, changed, write, isAcknowledged);
  }

  State withWrite(@Nullable Write changed) {
    return new State(a, b, marks, claim, changed, isAcknowledged);
  }

  State acknowledged() {
    return new State(a, b, marks, claim, write, true);
  }
}
