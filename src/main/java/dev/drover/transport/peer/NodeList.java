package dev.drover.transport.peer;

import dev.drover.transport.peer.SiteConfiguration.Member;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The nodes of a cluster with their roles and addresses. The site files list them until the first
 * change. From then on the list is replicated, and replaces that part of each site file.
 *
 * @param version counts the steps of all changes; 0 for the list of a site file
 * @param members the members and witnesses
 * @param certifiedSince has an entry for each node that was added or removed: the earliest creation
 *     time of its certificate, in milliseconds since 1970
 * @param change the change in progress; null if there is none
 */
public record NodeList(
    long version,
    List<Member> members,
    List<String> workerNodes,
    Map<String, Long> certifiedSince,
    @Nullable Change change) {
  /** The maximum number of members and witnesses to which a cluster can grow. */
  public static final int MAX_VOTERS = 7;

  public static final int MAX_WORKER_NODES = 1000;

  /** Begins the name of the operator that sends commands from a member or witness. */
  public static final String NODE_OPERATOR_PREFIX = "operator-";

  public NodeList {
    members = List.copyOf(members);
    workerNodes = List.copyOf(workerNodes);
    certifiedSince = Collections.unmodifiableMap(new TreeMap<>(certifiedSince));
  }

  /**
   * A node that is to be added.
   *
   * @param voter null for a worker node
   * @param certifiedSince earlier certificates with its name are rejected
   */
  public record NewNode(String name, @Nullable Member voter, long certifiedSince) {
    public NewNode {
      PeerIdentity.checkName("node", name);
    }
  }

  /** The steps of a change. A replacement takes all three, an addition the last two. */
  public enum Phase {
    /** The node is stopped, and loses its vote. */
    LEAVING,
    /** The node is listed, and has never had a vote. */
    AWAITED,
    /** The node has arrived, and gets its vote. */
    JOINING
  }

  /**
   * A change in progress.
   *
   * @param successor the node that is added after this one has left; null if there is none
   * @param keepsSize whether the node takes the place of another one, or gives it to one
   * @param abortsArrival whether the node leaves before its addition was complete
   * @param time when the change began, in milliseconds since 1970
   */
  public record Change(
      Phase phase,
      String node,
      @Nullable NewNode successor,
      boolean keepsSize,
      boolean abortsArrival,
      String author,
      long time) {
    /** Returns the next step of this change. */
    public Change next(Phase nextPhase, String nextNode) {
      return new Change(nextPhase, nextNode, null, keepsSize, false, author, time);
    }

    /** Describes the change, as in "n3 is being added". */
    public String describe() {
      if (phase != Phase.LEAVING) {
        return node + " is being added";
      }
      if (successor == null) {
        return node + " is being removed";
      }
      return node
          + " is being replaced"
          + (successor.name.equals(node) ? "" : " by " + successor.name);
    }
  }

  /** Returns the names of all nodes: first the voters, then the worker nodes. */
  public List<String> names() {
    return Stream.concat(members.stream().map(Member::name), workerNodes.stream()).toList();
  }

  /** Finds a member or witness. */
  public Optional<Member> member(String name) {
    return members.stream().filter(member -> member.name().equals(name)).findFirst();
  }

  /** Returns the role of a node; null if it is not listed. */
  public @Nullable PeerRole roleOf(String name) {
    return member(name)
        .map(Member::role)
        .orElseGet(() -> workerNodes.contains(name) ? PeerRole.WORKER : null);
  }

  /** Returns whether a node is listed with the same role and addresses. */
  public boolean contains(NewNode node) {
    return node.voter == null ? workerNodes.contains(node.name) : members.contains(node.voter);
  }

  /** Returns whether a node was removed, and no other one has taken its name. */
  public boolean wasRemoved(String name) {
    return certifiedSince.containsKey(name) && roleOf(name) == null;
  }

  /**
   * Returns whether a node of an earlier list is still listed, and was not replaced under its name.
   */
  public boolean keeps(String name, NodeList earlier) {
    return !wasRemoved(name)
        && Objects.equals(certifiedSince.get(name), earlier.certifiedSince.get(name));
  }

  /**
   * Returns whether a certificate is that of a removed or replaced node, or of that node's
   * operator.
   */
  public boolean revokes(PeerIdentity peer, Instant certificateTime) {
    boolean isOperator = peer.role().isOperator();
    if (isOperator && !peer.name().startsWith(NODE_OPERATOR_PREFIX)) {
      return false;
    }
    String node = peer.name().substring(isOperator ? NODE_OPERATOR_PREFIX.length() : 0);
    Long since = certifiedSince.get(node);
    return since != null && (certificateTime.toEpochMilli() < since || roleOf(node) == null);
  }

  /** Returns whether a peer is the operator of a listed member or witness. */
  public boolean hasOperator(PeerIdentity peer) {
    return peer.role() == PeerRole.OPERATOR
        && members.stream()
            .anyMatch(member -> peer.name().equals(NODE_OPERATOR_PREFIX + member.name()));
  }

  /** Returns whether the change in progress adds or removes a node. */
  public boolean isChanging(String name) {
    return change != null && change.node.equals(name);
  }

  /** Returns whether a node is in one step of the change in progress. */
  public boolean isIn(Phase phase, String name) {
    return change != null && change.node.equals(name) && change.phase == phase;
  }

  /**
   * Counts the voters that the cluster should have now. A node by which it grows or shrinks counts
   * only while it has a vote.
   */
  public int intendedVoters(Predicate<String> hasVote) {
    boolean isOneLess =
        change != null
            && !change.keepsSize
            && member(change.node).isPresent()
            && !hasVote.test(change.node);
    return members.size() - (isOneLess ? 1 : 0);
  }

  /** Returns the next version, with another change in progress or none. */
  public NodeList withChange(@Nullable Change next) {
    return new NodeList(version + 1, members, workerNodes, certifiedSince, next);
  }

  /** Returns the same version with one more node. */
  public NodeList with(NewNode node) {
    List<Member> voters = new ArrayList<>(members);
    List<String> workers = new ArrayList<>(workerNodes);
    if (node.voter == null) {
      workers.add(node.name);
    } else {
      voters.add(node.voter);
    }
    Map<String, Long> times = new TreeMap<>(certifiedSince);
    times.put(node.name, node.certifiedSince);
    return new NodeList(version, voters, workers, times, change);
  }

  /** Returns the same version without a node, whose certificates it revokes. */
  public NodeList without(String name) {
    Map<String, Long> times = new TreeMap<>(certifiedSince);
    times.putIfAbsent(name, 0L);
    return new NodeList(
        version,
        members.stream().filter(member -> !member.name().equals(name)).toList(),
        workerNodes.stream().filter(worker -> !worker.equals(name)).toList(),
        times,
        change);
  }
}
