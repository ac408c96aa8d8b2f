package dev.drover.state;

import dev.drover.model.StoredName;
import dev.drover.model.config.Configuration;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.EarlierFailures;
import dev.drover.state.ClusterStateSnapshot.ClusterEvent;
import dev.drover.state.ClusterStateSnapshot.ClusterEvent.Change;
import dev.drover.state.ClusterStateSnapshot.FencingRecord;
import dev.drover.state.ClusterStateSnapshot.LastChange;
import dev.drover.state.ConfigurationOverride.Overrides;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Applies log entries in order, so that every member computes the same cluster state. Not
 * thread-safe.
 */
public final class ClusterStateMachine {
  /**
   * The result of applying a log entry.
   *
   * @param applied false if the entry was rejected
   * @param index of the entry in the log
   * @param message why the entry was rejected; otherwise empty
   */
  public record EntryResult(@StoredName("done") boolean applied, long index, String message) {
    static EntryResult applied(long index) {
      return new EntryResult(true, index, "");
    }

    static EntryResult rejected(long index, String reason) {
      return new EntryResult(false, index, reason);
    }
  }

  /** The number of fencing records that are kept. */
  static final int MAX_FENCING_RECORDS = 100;

  /** Port: parses configuration files. */
  @FunctionalInterface
  public interface ConfigurationReader {
    /**
     * Parses a configuration.
     *
     * @param name the name of the file; its extension determines the format
     * @throws IllegalArgumentException if the text is invalid; the message explains why
     */
    Configuration read(String name, String text);
  }

  private final ConfigurationReader reader;
  private ClusterStateSnapshot snapshot = ClusterStateSnapshot.empty();
  private Configuration fileConfiguration = Configuration.EMPTY;
  private ClusterState state = new ClusterState(fileConfiguration, snapshot.status());

  /** Creates the state of a new cluster. */
  public ClusterStateMachine(ConfigurationReader reader) {
    this.reader = reader;
  }

  /** Returns the complete replicated state. */
  public ClusterStateSnapshot snapshot() {
    return snapshot;
  }

  /** Returns the configuration, with overrides applied, and the reported status. */
  public ClusterState state() {
    return state;
  }

  /** Replaces the whole state by a snapshot. */
  public void restore(ClusterStateSnapshot newSnapshot) {
    fileConfiguration =
        newSnapshot.configurationText().isEmpty()
            ? Configuration.EMPTY
            : reader.read(newSnapshot.configurationName(), newSnapshot.configurationText());
    replaceSnapshot(newSnapshot);
  }

  /**
   * Applies the next log entry.
   *
   * @param index the entry's index in the log; higher than all before
   */
  public EntryResult apply(long index, LogEntry entry) {
    if (entry instanceof LogEntry.ConfigurationChange change) {
      return applyConfiguration(index, change);
    }
    if (entry instanceof LogEntry.RulesChange change) {
      return applyRules(index, change);
    }
    if (entry instanceof LogEntry.NodeListChange change) {
      return applyNodes(index, change);
    }
    if (entry instanceof LogEntry.OverrideChange change) {
      Optional<String> mismatch = findMismatch(change.expectedVersion());
      if (mismatch.isPresent()) {
        return EntryResult.rejected(index, mismatch.get());
      }
      if (change.beginsFileDefaults() == null) {
        applyOverrides(index, change);
      } else {
        beginFileDefaults(index, change);
      }
    } else if (entry instanceof LogEntry.StatusChange change) {
      applyStatus(index, change);
    }
    return EntryResult.applied(index);
  }

  private EntryResult applyConfiguration(long index, LogEntry.ConfigurationChange change) {
    if (isOutdated(change.expectedIndex(), snapshot.configurationIndex())) {
      return EntryResult.rejected(
          index,
          outdatedIndexMessage(
              "configuration", snapshot.configurationIndex(), change.expectedIndex()));
    }
    Configuration configuration;
    try {
      configuration = reader.read(change.name(), change.text());
    } catch (IllegalArgumentException invalid) {
      return EntryResult.rejected(index, String.valueOf(invalid.getMessage()));
    }
    fileConfiguration = configuration;
    snapshot =
        snapshot.withFileDefaults(configuration.storedWith(change.fileDefaults()).fileDefaults());
    String event = change.author() + ": " + describe(change);
    replaceSnapshot(
        snapshot.withConfiguration(
            index,
            change.name(),
            change.text(),
            change.statedStops(),
            snapshot.overrides(),
            new LastChange(change.author(), change.time()),
            appendEvents(
                index, change.time(), change.author(), Change.CONFIGURATION, List.of(event))));
    if (change.removals() != null) {
      applyOverrides(
          index, new LogEntry.OverrideChange(change.removals(), change.author(), change.time()));
    }
    return EntryResult.applied(index);
  }

  /** Omits the file names that commands use for their edits, because no such file need exist. */
  private static String describe(LogEntry.ConfigurationChange change) {
    return switch (change.name()) {
      case "cluster.yaml", "cluster.xml" -> "changed the configuration";
      default -> "applied the configuration `%s`".formatted(change.name());
    };
  }

  private EntryResult applyRules(long index, LogEntry.RulesChange change) {
    PolicyRevision earlier = change.earlierRevision();
    if (earlier != null) {
      // Everything else, even the index, stays as on a member of 0.7.0.
      snapshot = snapshot.withPolicyHistory(PolicyHistory.of(snapshot).withEarlier(earlier));
      return EntryResult.applied(index);
    }
    if (isOutdated(change.expectedIndex(), snapshot.rulesIndex())) {
      return EntryResult.rejected(
          index, outdatedIndexMessage("policy", snapshot.rulesIndex(), change.expectedIndex()));
    }
    PolicyRevision revision =
        new PolicyRevision(change.files(), change.author(), change.time(), change.message());
    String event = change.author() + ": " + describe(revision);
    replaceSnapshot(
        snapshot.withRules(
            index,
            revision,
            new LastChange(change.author(), change.time()),
            appendEvents(
                index, change.time(), change.author(), Change.CONFIGURATION, List.of(event))));
    return EntryResult.applied(index);
  }

  private static String describe(PolicyRevision revision) {
    String rules =
        revision.files().isEmpty()
            ? "the built-in rules"
            : "custom rules, revision " + revision.fingerprint();
    return "applied " + rules + (revision.message() == null ? "" : ": " + revision.message());
  }

  private EntryResult applyNodes(long index, LogEntry.NodeListChange change) {
    if (change.expectedVersion() != snapshot.nodesVersion()) {
      return EntryResult.rejected(
          index, "the nodes were changed concurrently\nhint: run the command again");
    }
    var running = change.nodes().change();
    String author = running == null ? null : running.author();
    replaceSnapshot(
        snapshot.withNodes(
            index,
            change.nodes(),
            ListedNodes.retain(snapshot.overrides(), change.nodes()),
            appendEvents(index, change.time(), author, Change.NODES, List.of(change.event()))));
    return EntryResult.applied(index);
  }

  private static boolean isOutdated(long expectedIndex, long currentIndex) {
    return expectedIndex >= 0 && expectedIndex != currentIndex;
  }

  private static String outdatedIndexMessage(String subject, long current, long expected) {
    return "the %s has index `%d`, expected `%d`%nhint: another operator may have changed it; read it again and retry"
        .formatted(subject, current, expected);
  }

  private Optional<String> findMismatch(LogEntry.@Nullable ExpectedVersion expected) {
    return expected == null
        ? Optional.empty()
        : expected.findMismatch(EligibilityRecord.of(snapshot.overrides(), expected.primitive()));
  }

  /** Returns a line for each changed override, but at most one for a record of eligibility. */
  private Stream<String> describe(
      List<ConfigurationOverride> changes, List<ConfigurationOverride> result) {
    List<String> recorded =
        changes.stream()
            .filter(EligibilityRecord::isVersion)
            .map(EligibilityRecord::primitiveOf)
            .toList();
    return Stream.concat(
        changes.stream()
            .filter(each -> recorded.isEmpty() || !EligibilityRecord.isPart(each))
            .map(ConfigurationOverride::describe),
        recorded.stream()
            .map(primitive ->
                EligibilityRecord.of(result, primitive)
                    .describeChangeFrom(EligibilityRecord.of(snapshot.overrides(), primitive)))
            .flatMap(Optional::stream));
  }

  private void applyOverrides(long index, LogEntry.OverrideChange change) {
    List<ConfigurationOverride> changes =
        change.overrides().stream().map(each -> each.withAuthor(change.author())).toList();
    List<ConfigurationOverride> overrides =
        Overrides.change(snapshot.overrides(), changes, change.time());
    List<String> events =
        describe(change.overrides(), overrides).map(line -> change.author() + ": " + line).toList();
    replaceSnapshot(
        snapshot.withConfiguration(
            index,
            snapshot.configurationName(),
            snapshot.configurationText(),
            snapshot.statedStops(),
            overrides,
            new LastChange(change.author(), change.time()),
            appendEvents(index, change.time(), change.author(), Change.OVERRIDE, events)));
  }

  private void beginFileDefaults(long index, LogEntry.OverrideChange change) {
    String event = "all members are upgraded, so the defaults of cluster files apply from now on";
    replaceSnapshot(
        snapshot
            .withFileDefaults(EarlierFailures.beginDefaults(snapshot.status(), change.time()))
            .withConfiguration(
                index,
                snapshot.configurationName(),
                snapshot.configurationText(),
                snapshot.statedStops(),
                snapshot.overrides(),
                new LastChange(change.author(), change.time()),
                appendEvents(index, change.time(), null, Change.CONFIGURATION, List.of(event))));
  }

  private void applyStatus(long index, LogEntry.StatusChange change) {
    // The cluster has gone back. At the next upgrade, its failures until then must not count.
    if (change.knowsFileDefaults() == null && snapshot.fileDefaults() != null) {
      replaceSnapshot(snapshot.withFileDefaults(null));
    }
    snapshot =
        snapshot.withStatus(
            index,
            change.patch().applyTo(snapshot.status()),
            append(events(index, change)),
            appendFencingRecords(change.fencingRecords()));
    // Readers keep what they have derived from a state for as long as it is the same object.
    if (!snapshot.status().equals(state.status())) {
      state = new ClusterState(state.configuration(), snapshot.status());
    }
  }

  private Stream<ClusterEvent> events(long index, LogEntry.StatusChange change) {
    List<Integer> problems = change.problems();
    List<EventFact> facts = change.facts();
    List<ClusterEvent> events = new ArrayList<>();
    for (String text : change.events()) {
      Boolean isProblem = problems == null ? null : problems.contains(events.size());
      String author = change.authors() == null ? null : change.authors().get(text);
      EventFact fact = facts == null ? null : facts.get(events.size());
      Checkpoint checkpoint =
          fact != null && events.isEmpty() && Checkpoint.isDueAfter(snapshot.events())
              ? Checkpoint.of(snapshot.status())
              : null;
      events.add(
          new ClusterEvent(
              index, change.time(), text, isProblem, null, null, author, fact, checkpoint));
    }
    return events.stream();
  }

  private List<ClusterEvent> appendEvents(
      long index, long time, @Nullable String by, Change kind, List<String> lines) {
    return append(
        lines.stream().map(line -> new ClusterEvent(index, time, line, false, kind, null, by)));
  }

  private List<ClusterEvent> append(Stream<ClusterEvent> added) {
    return EventRetention.retain(Stream.concat(snapshot.events().stream(), added).toList());
  }

  private List<FencingRecord> appendFencingRecords(List<FencingRecord> added) {
    List<FencingRecord> all =
        Stream.concat(snapshot.fencingRecords().stream(), added.stream()).toList();
    return List.copyOf(all.subList(Math.max(0, all.size() - MAX_FENCING_RECORDS), all.size()));
  }

  private void replaceSnapshot(ClusterStateSnapshot newSnapshot) {
    snapshot = newSnapshot;
    state =
        new ClusterState(
            new Overrides(snapshot.overrides())
                .apply(fileConfiguration.storedWith(snapshot.fileDefaults()), snapshot.nodes()),
            snapshot.status());
  }
}
