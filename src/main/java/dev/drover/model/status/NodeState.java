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
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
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
    @Nullable Map<String, String> privateAttributes) {
  /**
   * The flag with the time in milliseconds after which an unreachable node has certainly reset
   * itself by its watchdog. The node has promised this to its leader.
   */
  public static final String SELF_FENCING_TIME = "resets-within-ms";

  /** The flag with the number of consecutive failures to fence the node. */
  public static final String FENCING_FAILURES = "fencing-failures";

  /** The flag with the number of consecutive failures to unfence the node. */
  public static final String UNFENCING_FAILURES = "unfencing-failures";

  /**
   * The flag that is {@code 1} on remote and guest nodes that were informed about their
   * maintenance.
   */
  public static final String IN_MAINTENANCE = "node_in_maintenance";

  /**
   * The flag that is {@code 1} if the node left the cluster cleanly while services kept running,
   * because the cluster could not or must not stop them. Their histories are kept.
   */
  public static final String LEFT_RUNNING = "left-running";

  /**
   * The flag with the names of the resources that the cluster leaves alone on this node, without
   * instance number; {@code *} for all.
   */
  public static final String UNMANAGED_RESOURCES = "unattended";

  /** The flag with the primitives that were configured when the node left with running services. */
  public static final String CONFIGURED_AT_SHUTDOWN = Claim.FLAG_PREFIX + "configured";

  /** The flag with the primitives that were configured when a claimed one was removed. */
  public static final String CONFIGURED_AT_REMOVAL = Claim.FLAG_PREFIX + "beside-removed";

  /** The flag of a node that is probed even without startup probes, until it boots. */
  public static final String PROBES_REQUESTED = Claim.FLAG_PREFIX + "probes";

  /** The flag that shows whether a leader that keeps no {@link Claim}s has changed the node. */
  public static final String CLAIMS_CURRENT_AT = Claim.FLAG_PREFIX + "current-at";

  /** The flag with the present {@link Refusal}s of operations on the node. */
  public static final String REFUSALS = Claim.FLAG_PREFIX + "refusals";

  /** The flag with the number of all {@link Refusal}s of operations on the node so far. */
  public static final String REFUSAL_COUNT = Claim.FLAG_PREFIX + "refusal-count";

  /** The flag with the {@link SessionState} of a remote or guest node in a running cluster. */
  public static final String SESSION = "session";

  /** The flag of a remote or guest node whose daemon has not connected in time, until it does. */
  public static final String CONNECTION_TIMED_OUT = "connection-timed-out";

  /** The flag that is {@code 1} if a remote node was fenced, and has not been connected since. */
  public static final String FENCED = "node_fenced";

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

  /** Returns whether the node was shut down or fenced. */
  public boolean wentOffline() {
    return ReportedMembership.OFFLINE.expected.equals(expected) && !belongsToCluster();
  }

  /** Returns the state of a remote or guest node's session; null for any other node. */
  public @Nullable SessionState session() {
    String recorded = flags.get(SESSION);
    return recorded == null
        ? null
        : Stream.of(SessionState.values())
            .filter(state -> state.name().equalsIgnoreCase(recorded))
            .findFirst()
            .orElse(null);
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
    Claim.of(flags, any -> true).stream()
        .filter(
            claim ->
                claim.evidence().isManual()
                    || configuration.findResource(claim.primitive()).isPresent())
        .forEach(claim -> resources.add(claim.resource()));
    return resources;
  }

  /** Whether a value of {@link #UNMANAGED_RESOURCES}, or a similar list, contains a primitive. */
  public static boolean lists(@Nullable String names, String primitive) {
    return names != null && (names.equals("*") || List.of(names.split(" ")).contains(primitive));
  }

  /** Finds the history of a resource. */
  public Optional<ResourceHistory> findHistory(String resource) {
    return history.stream().filter(each -> each.resource().equals(resource)).findFirst();
  }

  /** Returns whether the node left the cluster while services kept running. */
  public boolean hasLeftWithRunningResources() {
    // The flag alone is not enough: members with an older release keep it when the node returns or
    // is lost later.
    return flags.containsKey(LEFT_RUNNING)
        && wentOffline()
        && ReportedMembership.OFFLINE.membershipStatus.equals(membershipStatus)
        && !history.isEmpty();
  }

  /**
   * Returns after how many milliseconds the unreachable node has certainly reset itself; 0 if it
   * did not promise this.
   */
  public long selfFencingTimeMs() {
    String promised = flags.get(SELF_FENCING_TIME);
    return promised != null && promised.matches("\\d{1,9}") ? Long.parseLong(promised) : 0;
  }

  /**
   * Returns the number in a flag; 0 if there is none.
   *
   * @param flag {@link #FENCING_FAILURES}, {@link #UNFENCING_FAILURES} or {@link #REFUSAL_COUNT}
   */
  public int failureCount(String flag) {
    String failures = flags.get(flag);
    return failures != null && failures.matches("\\d{1,9}") ? Integer.parseInt(failures) : 0;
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
        .removeIf(flag -> flag.startsWith(Claim.FLAG_PREFIX) && !flag.equals(PROBES_REQUESTED));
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
}
