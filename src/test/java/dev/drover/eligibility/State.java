package dev.drover.eligibility;

import dev.drover.eligibility.Entry.Run;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A state of two servers and their cluster. The protocol treats all commits alike, so the model
 * follows a single one, which a client can make at any time.
 *
 * @param claim the instance that the cluster has promoted or begun to promote, if any
 * @param write a write that was sent, and can arrive at any time or never. Only one write can
 *     succeed for each version, so the search lets each replace the former, which is then lost.
 * @param isInMaintenance whether the primary is in maintenance or unmanaged
 */
record State(
    Server a,
    Server b,
    Entry entry,
    @Nullable Claim claim,
    @Nullable Write write,
    boolean isInMaintenance,
    boolean isAcknowledged) {
  static final Entry FIRST_ENTRY = new Entry(Node.A, Run.PRESENT, false, false);
  static final State INITIAL =
      new State(
          Server.NEW.with(Server.Mode.PRIMARY).opened(),
          Server.NEW,
          FIRST_ENTRY,
          new Claim(Node.A, true),
          null,
          false,
          false);

  enum Node {
    A,
    B;

    Node other() {
      return this == A ? B : A;
    }
  }

  /** A version that was read. No version of a record repeats, so all former ones are alike. */
  enum Version {
    PRESENT,
    FORMER
  }

  record Claim(Node node, boolean isPromoted) {}

  /**
   * A request to replace the record.
   *
   * @param isAdmitted whether a leader has checked the writer's role; the log checks the version
   */
  record Write(Node writer, Version version, Entry entry, boolean isAdmitted) {
    Write admitted() {
      return new Write(writer, version, entry, true);
    }

    Write afterChange() {
      return new Write(writer, Version.FORMER, entry, isAdmitted);
    }

    Write afterRestartOf(Node node) {
      return new Write(writer, version, entry.afterRestartOf(node), isAdmitted);
    }

    @Override
    public String toString() {
      return "write of " + entry;
    }
  }

  Server server(Node node) {
    return node == Node.A ? a : b;
  }

  boolean isClaimedBy(Node node) {
    return claim != null && claim.node() == node;
  }

  /** Whether the node runs the cluster's primary, to which the standby and clients connect. */
  boolean leadsReplication(Node node) {
    return isClaimedBy(node) && server(node).isPrimary() && server(node).isOpen();
  }

  boolean isCommitStored() {
    return a.hasCommit() || b.hasCommit();
  }

  boolean hasLostCommit() {
    return isAcknowledged
        && claim != null
        && leadsReplication(claim.node())
        && !server(claim.node()).hasCommit();
  }

  /** Returns the state after a server has drawn a new name. */
  State withNewRunOf(Node node) {
    return with(entry.afterRestartOf(node))
        .withWrite(write == null ? null : write.afterRestartOf(node))
        .withAgent(node.other(), it -> it.with(it.standby().afterRestart()));
  }

  State with(Node node, UnaryOperator<Server> change) {
    return node == Node.A
        ? new State(change.apply(a), b, entry, claim, write, isInMaintenance, isAcknowledged)
        : new State(a, change.apply(b), entry, claim, write, isInMaintenance, isAcknowledged);
  }

  State withAgent(Node node, UnaryOperator<Agent> change) {
    return with(node, server -> server.with(change.apply(server.agent())));
  }

  State with(Entry changed) {
    return new State(a, b, changed, claim, write, isInMaintenance, isAcknowledged);
  }

  State withClaim(@Nullable Claim changed) {
    return new State(a, b, entry, changed, write, isInMaintenance, isAcknowledged);
  }

  State withWrite(@Nullable Write changed) {
    return new State(a, b, entry, claim, changed, isInMaintenance, isAcknowledged);
  }

  State withMaintenance(boolean isOn) {
    return new State(a, b, entry, claim, write, isOn, isAcknowledged);
  }

  State acknowledged() {
    return new State(a, b, entry, claim, write, isInMaintenance, true);
  }
}
