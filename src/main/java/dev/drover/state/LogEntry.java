package dev.drover.state;

import dev.drover.model.StoredName;
import dev.drover.model.config.FileDefaults;
import dev.drover.state.ClusterStateSnapshot.FencingRecord;
import dev.drover.transport.peer.NodeList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** An entry of the replicated log that changes the {@link ClusterStateMachine}. */
public sealed interface LogEntry {
  /**
   * Replaces the configuration file.
   *
   * @param expectedIndex rejects the entry unless the current configuration has this index; below 0
   *     accepts any
   * @param name the name of the file; its extension determines the format
   * @param author the operator who changed it
   * @param time in milliseconds since 1970
   * @param removals of the overrides that end with the file; members before protocol version 3
   *     would ignore them
   * @param statedStops see {@link ClusterStateSnapshot#statedStops}
   * @param fileDefaults those that a cluster file gets; null while a member does not know them
   */
  record ConfigurationChange(
      @StoredName("expected") long expectedIndex,
      String name,
      String text,
      @StoredName("by") String author,
      @StoredName("at") long time,
      @Nullable List<ConfigurationOverride> removals,
      @Nullable List<ConfigurationOverride> statedStops,
      @Nullable FileDefaults fileDefaults)
      implements LogEntry {
    /** Creates a change to a file in which any stop may be an operator's. */
    public ConfigurationChange(
        long expectedIndex,
        String name,
        String text,
        String author,
        long time,
        @Nullable List<ConfigurationOverride> removals) {
      this(expectedIndex, name, text, author, time, removals, null, null);
    }
  }

  /**
   * Adds, replaces or removes configuration overrides.
   *
   * @param author the operator who changed them
   * @param time in milliseconds since 1970
   * @param expectedVersion rejects the entry unless it holds; null accepts any. Members before
   *     protocol version 7 would ignore it.
   * @param beginsFileDefaults true if the stored cluster file gets its defaults; otherwise null. It
   *     is no entry of its own, because release 0.7.0 must be able to read the log.
   */
  record OverrideChange(
      @StoredName("amendments") List<ConfigurationOverride> overrides,
      @StoredName("by") String author,
      @StoredName("at") long time,
      @Nullable ExpectedVersion expectedVersion,
      @Nullable Boolean beginsFileDefaults)
      implements LogEntry {
    /** Creates a change without a condition. */
    public OverrideChange(List<ConfigurationOverride> overrides, String author, long time) {
      this(overrides, author, time, null);
    }

    /** Creates a change that does not concern the defaults. */
    public OverrideChange(
        List<ConfigurationOverride> overrides,
        String author,
        long time,
        @Nullable ExpectedVersion expectedVersion) {
      this(overrides, author, time, expectedVersion, null);
    }
  }

  /** The version that the {@link EligibilityRecord} of a primitive must have. */
  record ExpectedVersion(String primitive, String version) {
    /** Returns why a change of the present record is rejected; empty if it is not. */
    public Optional<String> findMismatch(EligibilityRecord present) {
      return present.version().equals(version)
          ? Optional.empty()
          : Optional.of(
              "the record of %s has the version `%s`, expected `%s`"
                  .formatted(primitive, present.version(), version));
    }
  }

  /**
   * Changes the reported status.
   *
   * @param events descriptions of what happened, one line each
   * @param fencingRecords the fencings that have completed
   * @param time in milliseconds since 1970
   * @param problems the positions of events that an operator should look at, from 0; null in data
   *     of an older release
   * @param authors the operators of commands, by the text of their events; null if there is none
   * @param knowsFileDefaults null if the leader was of release 0.7.0
   * @param facts one for each event; null if the leader was of release 0.7.0
   */
  record StatusChange(
      StatusPatch patch,
      @StoredName("news") List<String> events,
      @StoredName("fencings") List<FencingRecord> fencingRecords,
      @StoredName("at") long time,
      @Nullable List<Integer> problems,
      @Nullable Map<String, String> authors,
      @Nullable Boolean knowsFileDefaults,
      @Nullable List<EventFact> facts)
      implements LogEntry {

    /** Creates a change whose events have no facts. */
    public StatusChange(
        StatusPatch patch,
        List<String> events,
        List<FencingRecord> fencingRecords,
        long time,
        @Nullable List<Integer> problems,
        @Nullable Map<String, String> authors) {
      this(patch, events, fencingRecords, time, problems, authors, true, null);
    }

    /** Returns the same change with a fact for each event. */
    public StatusChange withFacts(@Nullable List<EventFact> newFacts) {
      return new StatusChange(
          patch, events, fencingRecords, time, problems, authors, knowsFileDefaults, newFacts);
    }

    /** Creates a change without fencing records and problems. */
    public StatusChange(StatusPatch patch, List<String> events, long time) {
      this(patch, events, List.of(), time, List.of(), null);
    }

    /**
     * Splits the change into two entries to apply in order; returns an empty list if it cannot be
     * split.
     */
    public List<StatusChange> split() {
      List<StatusPatch> patches = patch.split();
      if (!patches.isEmpty()) {
        return List.of(
            new StatusChange(patches.get(0), List.of(), time),
            new StatusChange(patches.get(1), events, fencingRecords, time, problems, authors)
                .withFacts(facts));
      }
      if (events.size() < 2) {
        return List.of();
      }
      int middle = events.size() / 2;
      return List.of(
          new StatusChange(
                  patch, events.subList(0, middle), List.of(), time, problemsIn(0, middle), authors)
              .withFacts(factsIn(0, middle)),
          new StatusChange(
                  patch.withoutNodes(),
                  events.subList(middle, events.size()),
                  fencingRecords,
                  time,
                  problemsIn(middle, events.size()),
                  authors)
              .withFacts(factsIn(middle, events.size())));
    }

    private @Nullable List<EventFact> factsIn(int from, int to) {
      return facts == null ? null : facts.subList(from, to);
    }

    /** Returns the positions of problems in a part of the events. */
    private @Nullable List<Integer> problemsIn(int from, int to) {
      return problems == null
          ? null
          : problems.stream()
              .filter(position -> position >= from && position < to)
              .map(position -> position - from)
              .toList();
    }
  }

  /**
   * Replaces the rules.
   *
   * @param expectedIndex rejects the entry unless the current rules have this index; below 0
   *     accepts any
   * @param files text of each rule file by its path; empty for the built-in rules
   * @param author the operator who changed them
   * @param time in milliseconds since 1970
   * @param message the reason that the operator gave; null if there is none
   * @param earlierRevision if not null, the entry only adds this to the {@link PolicyHistory}
   */
  record RulesChange(
      @StoredName("expected") long expectedIndex,
      Map<String, String> files,
      @StoredName("by") String author,
      @StoredName("at") long time,
      @Nullable String message,
      @Nullable PolicyRevision earlierRevision)
      implements LogEntry {
    /** Creates a change without a message. */
    public RulesChange(long expectedIndex, Map<String, String> files, String author, long time) {
      this(expectedIndex, files, author, time, null, null);
    }

    /**
     * Creates an entry that keeps the rules. Release 0.7.0 could not read an entry of a new type.
     * It rejects this one, because no rules have its expected index.
     */
    public static RulesChange addingToHistory(PolicyRevision earlier) {
      return new RulesChange(Long.MAX_VALUE, Map.of(), "", 0, null, earlier);
    }
  }

  /**
   * Replaces the list of nodes. Members before protocol version 2 cannot read this entry.
   *
   * @param expectedVersion rejects the entry unless the current list has this version
   * @param event describes the step of the change
   * @param time in milliseconds since 1970
   */
  record NodeListChange(long expectedVersion, NodeList nodes, String event, long time)
      implements LogEntry {}
}
