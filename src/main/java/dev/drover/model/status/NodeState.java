package dev.drover.model.status;

import dev.drover.model.SessionState;
import dev.drover.model.StoredName;
import dev.drover.model.config.Configuration;
import dev.drover.model.fact.ValueParser;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Describes a node as last reported.
 *
 * @param id the id in the membership layer
 * @param remote whether this is a remote or guest node
 * @param membershipStatus {@code true}, {@code false}, or the time of joining in seconds since
 *     1970, which is {@code 0} if the node is not a member; null if unknown
 * @param daemonStatus {@code online}, {@code offline}, or the time of the first response in seconds
 *     since 1970; null if unknown
 * @param join {@code down}, {@code pending}, {@code member} or {@code banned}; null if unknown
 * @param expected {@code down} or {@code member}; null if unknown
 * @param flags all other attributes of the node state ({@code node_fenced}, {@code standby}, …)
 * @param attributes transient node attributes
 * @param utilization the capacity until the next restart, if none is configured
 * @param history the operations of each resource on this node, in the reported order
 * @param privateAttributes transient attributes that only resource agents read; null in data of
 *     releases that had none
 */
public record NodeState(
    String id,
    String name,
    boolean remote,
    @StoredName("inCluster") @Nullable String membershipStatus,
    @StoredName("process") @Nullable String daemonStatus,
    @Nullable String join,
    @Nullable String expected,
    Map<String, String> flags,
    Map<String, String> attributes,
    Map<String, String> utilization,
    List<ResourceHistory> history,
    @Nullable Map<String, String> privateAttributes)
    implements NodeFlags {

  /** Makes a missing map of private attributes equal to an empty one. */
  public NodeState {
    privateAttributes = privateAttributes == null ? Map.of() : privateAttributes;
  }

  @Override
  public Map<String, String> privateAttributes() {
    return Objects.requireNonNull(privateAttributes);
  }

  /** Returns a copy with other resource histories. */
  public NodeState withHistory(List<ResourceHistory> newHistory) {
    return new NodeState(
        id,
        name,
        remote,
        membershipStatus,
        daemonStatus,
        join,
        expected,
        flags,
        attributes,
        utilization,
        newHistory,
        privateAttributes);
  }

  /** Returns a copy with other transient attributes. */
  public NodeState withAttributes(Map<String, String> newAttributes) {
    return new NodeState(
        id,
        name,
        remote,
        membershipStatus,
        daemonStatus,
        join,
        expected,
        flags,
        newAttributes,
        utilization,
        history,
        privateAttributes);
  }

  /** Returns a copy with another value of a flag. */
  public <T> NodeState withFlag(NodeFlag<T> flag, T value) {
    Map<String, String> newFlags = new LinkedHashMap<>(flags);
    newFlags.put(flag.name(), flag.formatter().apply(value));
    return new NodeState(
        id,
        name,
        remote,
        membershipStatus,
        daemonStatus,
        join,
        expected,
        newFlags,
        attributes,
        utilization,
        history,
        privateAttributes);
  }

  /** Returns a copy with another membership. */
  public NodeState withMembership(ReportedMembership membership) {
    return new NodeState(
        id,
        name,
        remote,
        membership.membershipStatus,
        membership.daemonStatus,
        membership.join,
        membership.expected,
        flags,
        attributes,
        utilization,
        history,
        privateAttributes);
  }

  // A name that begins with "is" would add a field to messages and data files.
  /** Returns whether the node is in the cluster at present. */
  public boolean belongsToCluster() {
    return membershipStatus != null
        && (ValueParser.isTrue(membershipStatus) || ValueParser.parseLong(membershipStatus, 0) > 0);
  }

  /** Returns whether the daemon was online when the node was last reachable. */
  public boolean hadDaemonOnline() {
    return ReportedMembership.ONLINE.daemonStatus.equals(daemonStatus);
  }

  /** Returns whether the node has joined, and was neither shut down nor fenced since. */
  public boolean shouldBeUp() {
    return ReportedMembership.ONLINE.expected.equals(expected);
  }

  /** Returns whether the node left the cluster without being shut down or fenced. */
  public boolean wasLost() {
    return ReportedMembership.LOST.membershipStatus.equals(membershipStatus) && shouldBeUp();
  }

  /** Returns whether the node is lost, and the only voter must not take over its services. */
  public boolean isTakeoverWithheld() {
    return wasLost() && has(NodeFlag.TAKEOVER_WITHHELD);
  }

  /** Returns whether the node was shut down or fenced. */
  public boolean wentOffline() {
    return ReportedMembership.OFFLINE.expected.equals(expected) && !belongsToCluster();
  }

  /** Returns the state of a remote or guest node's session; null for any other node. */
  public @Nullable SessionState session() {
    return get(NodeFlag.SESSION);
  }

  /** Returns the names of the histories whose resources may be active. */
  public Set<String> activeResources() {
    return history.stream()
        .filter(ResourceHistory::mayBeActive)
        .map(ResourceHistory::resource)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Returns the resources that may be active by their histories, or by their claims. */
  public Set<String> activeOrClaimedResources(Configuration configuration) {
    Set<String> resources = new TreeSet<>(activeResources());
    // Nothing would release other claims of a removed resource that has no history.
    claims(any -> true).stream()
        .filter(claim ->
            claim.evidence().isManual()
                || configuration.findResource(claim.primitive()).isPresent())
        .forEach(claim -> resources.add(claim.resource()));
    return resources;
  }

  /** Finds the history of a resource. */
  public Optional<ResourceHistory> findHistory(String resource) {
    for (ResourceHistory each : history) {
      if (each.resource().equals(resource)) {
        return Optional.of(each);
      }
    }
    return Optional.empty();
  }

  /** Returns whether the node left the cluster while services kept running. */
  public boolean hasLeftWithRunningResources() {
    // The flag alone is not enough: data of an older release still has it after the node has
    // returned, or was lost later.
    return has(NodeFlag.LEFT_RUNNING)
        && wentOffline()
        && ReportedMembership.OFFLINE.membershipStatus.equals(membershipStatus)
        && !history.isEmpty();
  }

  /**
   * Returns after how many milliseconds the unreachable node has certainly reset itself; 0 if it
   * did not promise this.
   */
  public long selfFencingTimeMs() {
    return get(NodeFlag.SELF_FENCING_TIME, 0L);
  }

  /**
   * Returns a copy with other attributes and histories, and without private attributes. Claims are
   * left out too, because they contain digests of parameters.
   */
  public NodeState publicCopyWith(
      Map<String, String> newAttributes, List<ResourceHistory> newHistory) {
    Map<String, String> publicFlags = new LinkedHashMap<>(flags);
    publicFlags
        .keySet()
        .removeIf(flag ->
            flag.startsWith(Claim.FLAG_PREFIX) && !flag.equals(NodeFlag.PROBES_REQUESTED.name()));
    return new NodeState(
        id,
        name,
        remote,
        membershipStatus,
        daemonStatus,
        join,
        expected,
        publicFlags,
        newAttributes,
        utilization,
        newHistory,
        Map.of());
  }

  /**
   * Returns the flags without counters and times, and with only whether each start id is the latest
   * one.
   */
  public SortedMap<String, String> comparableFlags() {
    SortedMap<String, String> comparable = new TreeMap<>(flags);
    comparable.remove(NodeFlag.CLAIMS_CURRENT_AT.name());
    comparable.remove(NodeFlag.REFUSAL_COUNT.name());
    comparable.remove(NodeFlag.JOINED_AT.name());
    for (NodeFlag<String> flag :
        List.of(
            NodeFlag.DAEMON_START_ID, NodeFlag.FENCED_START_ID, NodeFlag.START_ID_DURING_FENCING)) {
      comparable.computeIfPresent(
          flag.name(),
          (key, startId) -> Boolean.toString(startId.equals(get(NodeFlag.DAEMON_START_ID))));
    }
    return comparable;
  }
}
