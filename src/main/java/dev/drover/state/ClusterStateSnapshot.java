package dev.drover.state;

import dev.drover.model.StoredName;
import dev.drover.model.config.FileDefaults;
import dev.drover.model.status.ReportedClusterStatus;
import dev.drover.transport.peer.NodeList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The complete replicated state, as a snapshot stores it.
 *
 * @param index of the last applied log entry
 * @param configurationIndex index of the entry that last changed the configuration; 0 if none did
 * @param configurationName name of the configuration file
 * @param configurationText text of the configuration file; empty if none was applied
 * @param overrides in the order in which they were made
 * @param rulesIndex index of the entry that last changed the rules; 0 if none did
 * @param rules text of each rule file by path; empty for the built-in rules
 * @param events the latest events, oldest first
 * @param fencingRecords the latest completed fencings, oldest first
 * @param lastChange the last change of configuration or rules; null if there was none
 * @param nodes the list of nodes; null if it was never changed
 * @param statedStops the {@linkplain StopOption stops} in the text that a file is known to have
 *     added, so that a file may drop them; without their values, and null if there are none. Any
 *     other one may be an operator's. Members before protocol version 8 forget the list, which only
 *     protects more stops.
 * @param fileDefaults those of the stored cluster file; null for a CIB, and until every member
 *     knows them
 * @param policyHistory null until the rules change, and after a member of 0.7.0 has stored the
 *     state; read it with {@link PolicyHistory#of}
 */
public record ClusterStateSnapshot(
    long index,
    @StoredName("configuredAt") long configurationIndex,
    @StoredName("name") String configurationName,
    @StoredName("text") String configurationText,
    @StoredName("amendments") List<ConfigurationOverride> overrides,
    @StoredName("ruledAt") long rulesIndex,
    Map<String, String> rules,
    ReportedClusterStatus status,
    @StoredName("news") List<ClusterEvent> events,
    @StoredName("fencings") List<FencingRecord> fencingRecords,
    @StoredName("changed") @Nullable LastChange lastChange,
    @Nullable NodeList nodes,
    @Nullable List<ConfigurationOverride> statedStops,
    @Nullable FileDefaults fileDefaults,
    @Nullable PolicyHistory policyHistory) {
  /** Creates a state in which any stop may be an operator's. */
  public ClusterStateSnapshot(
      long index,
      long configurationIndex,
      String configurationName,
      String configurationText,
      List<ConfigurationOverride> overrides,
      long rulesIndex,
      Map<String, String> rules,
      ReportedClusterStatus status,
      List<ClusterEvent> events,
      List<FencingRecord> fencingRecords,
      @Nullable LastChange lastChange,
      @Nullable NodeList nodes) {
    this(
        index,
        configurationIndex,
        configurationName,
        configurationText,
        overrides,
        rulesIndex,
        rules,
        status,
        events,
        fencingRecords,
        lastChange,
        nodes,
        null,
        null,
        null);
  }

  /** Returns when the list of nodes changed last, in milliseconds since 1970; null if unknown. */
  public @Nullable Long findLastChangeOfNodes() {
    var changes = events.stream().filter(event -> event.change == ClusterEvent.Change.NODES);
    return changes.map(ClusterEvent::time).max(Long::compare).orElse(null);
  }

  /** Returns the version of the list of nodes; 0 if it was never changed. */
  public long nodesVersion() {
    return nodes == null ? 0 : nodes.version();
  }

  ClusterStateSnapshot withNodes(
      long newIndex,
      NodeList newNodes,
      List<ConfigurationOverride> newOverrides,
      List<ClusterEvent> newEvents) {
    return new ClusterStateSnapshot(
        newIndex,
        configurationIndex,
        configurationName,
        configurationText,
        newOverrides,
        rulesIndex,
        rules,
        status,
        newEvents,
        fencingRecords,
        lastChange,
        newNodes,
        statedStops,
        fileDefaults,
        policyHistory);
  }

  /** Returns the state of a new cluster. */
  public static ClusterStateSnapshot empty() {
    return new ClusterStateSnapshot(
        0,
        0,
        "cluster.yaml",
        "",
        List.of(),
        0,
        Map.of(),
        new ReportedClusterStatus(true, null, null, List.of(), List.of()),
        List.of(),
        List.of(),
        null,
        null);
  }

  /** Returns the error of each node whose latest fencing has failed, by the name of the node. */
  public Map<String, String> findFencingErrors() {
    Map<String, String> errors = new HashMap<>();
    for (FencingRecord fencing : fencingRecords) {
      errors.compute(
          fencing.target(), (node, earlier) -> fencing.succeeded() ? null : fencing.reason());
    }
    return errors;
  }

  ClusterStateSnapshot withConfiguration(
      long newIndex,
      String newName,
      String newText,
      @Nullable List<ConfigurationOverride> newStatedStops,
      List<ConfigurationOverride> newOverrides,
      LastChange newChange,
      List<ClusterEvent> newEvents) {
    return new ClusterStateSnapshot(
        newIndex,
        newIndex,
        newName,
        newText,
        newOverrides,
        rulesIndex,
        rules,
        status,
        newEvents,
        fencingRecords,
        newChange,
        nodes,
        newStatedStops,
        fileDefaults,
        policyHistory);
  }

  /** Returns a copy in which the stored file has other defaults. */
  public ClusterStateSnapshot withFileDefaults(@Nullable FileDefaults newDefaults) {
    return new ClusterStateSnapshot(
        index,
        configurationIndex,
        configurationName,
        configurationText,
        overrides,
        rulesIndex,
        rules,
        status,
        events,
        fencingRecords,
        lastChange,
        nodes,
        statedStops,
        newDefaults,
        policyHistory);
  }

  ClusterStateSnapshot withRules(
      long newIndex, PolicyRevision revision, LastChange newChange, List<ClusterEvent> newEvents) {
    return new ClusterStateSnapshot(
        newIndex,
        configurationIndex,
        configurationName,
        configurationText,
        overrides,
        newIndex,
        revision.files(),
        status,
        newEvents,
        fencingRecords,
        newChange,
        nodes,
        statedStops,
        fileDefaults,
        PolicyHistory.of(this).withCurrent(revision));
  }

  /** Returns a copy with other revisions, of which the last must have the rules of this state. */
  public ClusterStateSnapshot withPolicyHistory(PolicyHistory newHistory) {
    return new ClusterStateSnapshot(
        index,
        configurationIndex,
        configurationName,
        configurationText,
        overrides,
        rulesIndex,
        rules,
        status,
        events,
        fencingRecords,
        lastChange,
        nodes,
        statedStops,
        fileDefaults,
        newHistory);
  }

  public ClusterStateSnapshot withStatus(
      long newIndex,
      ReportedClusterStatus newStatus,
      List<ClusterEvent> newEvents,
      List<FencingRecord> newFencingRecords) {
    return new ClusterStateSnapshot(
        newIndex,
        configurationIndex,
        configurationName,
        configurationText,
        overrides,
        rulesIndex,
        rules,
        newStatus,
        newEvents,
        newFencingRecords,
        lastChange,
        nodes,
        statedStops,
        fileDefaults,
        policyHistory);
  }

  /**
   * A line that describes an event in the cluster.
   *
   * @param index of the log entry that contains the event; several events may share it
   * @param time in milliseconds since 1970
   * @param problem whether an operator should look at it; null in data of an older release
   * @param change what a command has changed; null for other events
   * @param repetition the events that this one stands for; null among the latest events
   * @param author who has sent the command; null for other events, and those of older releases
   * @param fact null for a change, and if release 0.7.0 has written or stored the event
   * @param checkpoint the state before the event; null for most events
   */
  public record ClusterEvent(
      long index,
      @StoredName("at") long time,
      @StoredName("line") String text,
      @Nullable Boolean problem,
      @Nullable Change change,
      @Nullable Repetition repetition,
      @Nullable String author,
      @Nullable EventFact fact,
      @Nullable Checkpoint checkpoint) {

    /** Creates an event without what a timeline needs. */
    public ClusterEvent(
        long index,
        long time,
        String text,
        @Nullable Boolean problem,
        @Nullable Change change,
        @Nullable Repetition repetition,
        @Nullable String author) {
      this(index, time, text, problem, change, repetition, author, null, null);
    }

    /** Returns the event as one that stands for its repetitions, which no timeline can use. */
    ClusterEvent with(Repetition folded) {
      return new ClusterEvent(index, time, text, problem, change, folded, author);
    }

    /** Returns whether it may have changed nodes or services in a way that only its text tells. */
    public boolean lacksFact() {
      return fact == null && change == null;
    }

    /** Counts the events with the same {@link EventRetention#patternOf pattern} since a time. */
    public record Repetition(String pattern, long count, long since) {
      Repetition plus(Repetition later) {
        return new Repetition(pattern, count + later.count, since);
      }
    }

    /** The kinds of change. Agents set overrides too, which must not displace the others. */
    public enum Change {
      /** A new configuration file or policy. */
      CONFIGURATION,
      NODES,
      OVERRIDE
    }
  }

  /**
   * A completed fencing with its result.
   *
   * @param target the name of the fenced node
   * @param action {@code off}, {@code reboot} or {@code on}
   * @param requester the member or operator that requested it
   * @param reason the device that fenced the node, or why fencing failed
   * @param finishedAt in milliseconds since 1970
   */
  public record FencingRecord(
      String target,
      String action,
      @StoredName("done") boolean succeeded,
      @StoredName("by") String requester,
      @StoredName("how") String reason,
      @StoredName("at") long finishedAt) {}

  /**
   * The author and time of the last change of configuration or rules.
   *
   * @param time in milliseconds since 1970
   */
  public record LastChange(@StoredName("by") String author, @StoredName("at") long time) {}
}
