package dev.drover.daemon.leader;

import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.ReplicatedState;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.protocol.MessageCodec;
import dev.drover.raft.AppendResult;
import dev.drover.raft.log.LogIdentity;
import dev.drover.state.ConfigurationOverride;
import dev.drover.state.EligibilityRecord;
import dev.drover.state.LogEntry.ExpectedVersion;
import dev.drover.state.LogEntry.OverrideChange;
import dev.drover.state.RecordVersion;
import dev.drover.state.RecordVersion.Flag;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Marks the nodes for which an {@link EligibilityRecord} cannot vouch: all after an accepted loss
 * of changes, those that are new, and the standbys of a primary that is not managed. The leader
 * decides nothing until the marks are applied. On the event loop only.
 */
public final class EligibilityKeeper {
  private static final String AUTHOR = "drover";
  private static final Duration RETRY_INTERVAL = Duration.ofSeconds(1);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
  private static final int MAX_POLLS = 100;

  private final NodeContext context;
  private final ReplicatedState replicatedState;
  private final Supplier<@Nullable ActiveLeader> activeLeader;

  /** Whether an operator has accepted a loss, and the records are not void yet. */
  private boolean isVoidingDue;

  EligibilityKeeper(
      NodeContext context,
      ReplicatedState replicatedState,
      Supplier<@Nullable ActiveLeader> activeLeader) {
    this.context = context;
    this.replicatedState = replicatedState;
    this.activeLeader = activeLeader;
  }

  /** Returns a version for a record that a leader is about to write. */
  public String newVersion(ActiveLeader leader, Set<Flag> flags, String id) {
    long index = replicatedState.current().snapshot().configurationIndex();
    return RecordVersion.of(latestLoss(leader), index, flags, id);
  }

  /** Does the same for a write that no agent has sent. */
  public String newVersionWithNote(ActiveLeader leader, Set<Flag> flags, String note) {
    return newVersion(leader, flags, RecordVersion.id(note, context.machine().random().nextLong()));
  }

  /** Returns the changes that void a record. */
  public List<ConfigurationOverride> toVoiding(EligibilityRecord record, ActiveLeader leader) {
    Set<Flag> flags = record.isPaused() ? Set.of(Flag.PAUSED) : Set.of();
    return record.toVoiding(newVersionWithNote(leader, flags, RecordVersion.VOID), configuration());
  }

  /** Whether marks of this class are on their way. */
  public boolean isWriting() {
    ActiveLeader leader = activeLeader.get();
    return leader != null && leader.awaitsOverrides();
  }

  /**
   * Voids the records that are older than the latest loss of the log. Their versions show that, so
   * the next leader does it if this one fails first.
   */
  void leaderCreated(ActiveLeader leader) {
    long loss = latestLoss(leader);
    List<EligibilityRecord> outdated =
        records().stream().filter(record -> isVoidingDue || record.predates(loss)).toList();
    isVoidingDue = false;
    voidAll(leader, outdated);
    leader.onStateChanged(() -> {
      if (!records().isEmpty()) {
        leader.schedule(Duration.ZERO, now -> followManagement(leader));
      }
    });
  }

  /** A loss that was accepted here has not happened if another member leads with its log. */
  void otherMemberLeads() {
    isVoidingDue = false;
  }

  /** Voids all records, at once or when this member has begun to lead. */
  public void lossAccepted() {
    ActiveLeader leader = activeLeader.get();
    if (leader == null) {
      isVoidingDue = true;
    } else {
      voidAll(leader, records());
    }
  }

  /**
   * Marks the nodes that a leader is about to learn of. One that was renamed, or removed and added
   * again, has lost its marks and may have outdated data.
   */
  public void configurationChanged(ActiveLeader leader) {
    List<EligibilityRecord> records = records();
    if (records.isEmpty()) {
      return;
    }
    Configuration known = leader.state().configuration();
    List<String> added =
        configuration().nodes().stream()
            .map(NodeConfig::name)
            .filter(node -> known.findNode(node).isEmpty())
            .toList();
    if (!added.isEmpty()) {
      for (EligibilityRecord each : records) {
        amend(
            leader,
            each.primitive(),
            record ->
                record.toAddition(
                    newVersionWithNote(leader, record.flags(), record.note()), added));
      }
    }
  }

  /** Pauses the records whose primaries are no longer managed, and resumes the others. */
  private void followManagement(ActiveLeader leader) {
    ClusterAssessment assessment = leader.clusterController().assessment().orElse(null);
    if (assessment == null || leader.awaitsOverrides()) {
      return;
    }
    for (EligibilityRecord each : records()) {
      boolean isUnmanaged =
          PrimaryManagement.isUnmanaged(leader.state(), assessment, each.primitive());
      if (isUnmanaged && !each.isPaused()) {
        amend(leader, each.primitive(), record -> toPause(record, leader));
      } else if (!isUnmanaged && each.isPaused()) {
        amend(leader, each.primitive(), record -> toResumption(record, leader));
      }
    }
  }

  /**
   * Leaves only the primary eligible. Without one, the last primary lifts its own mark later, which
   * an agent that writes no note cannot do.
   */
  private List<ConfigurationOverride> toPause(EligibilityRecord record, ActiveLeader leader) {
    List<String> primaries = PrimaryManagement.findPrimaries(leader.state(), record.primitive());
    List<String> eligible =
        configuration().nodes().stream()
            .map(NodeConfig::name)
            .filter(node -> !record.markedNodes().contains(node))
            .toList();
    boolean marksNone = eligible.size() < 2 || (primaries.isEmpty() && record.note().isEmpty());
    return record.toPause(
        newVersionWithNote(leader, Set.of(Flag.PAUSED), record.note()),
        marksNone
            ? List.of()
            : eligible.stream().filter(node -> !primaries.contains(node)).toList());
  }

  /** The new version rejects a write for which the primary has looked at its standbys earlier. */
  private List<ConfigurationOverride> toResumption(EligibilityRecord record, ActiveLeader leader) {
    return record.toAddition(
        newVersionWithNote(leader, Set.of(Flag.RESUMED), record.note()), List.of());
  }

  /** Waits a limited time for the voiding, and passes on what the operator must know about it. */
  public void explainVoiding(Consumer<String> explanation) {
    explainVoiding(explanation, MAX_POLLS);
  }

  private void explainVoiding(Consumer<String> explanation, int pollsLeft) {
    if (pollsLeft > 0 && (activeLeader.get() == null || isWriting())) {
      context.loop().schedule(POLL_INTERVAL, () -> explainVoiding(explanation, pollsLeft - 1));
      return;
    }
    explanation.accept(
        records().stream()
            .filter(record -> configuration().findResource(record.primitive()).isPresent())
            .map(EligibilityRecord::explainVoiding)
            .collect(Collectors.joining("\n")));
  }

  /** Each attempt has new versions, because one that has failed may still be committed. */
  private void voidAll(ActiveLeader leader, List<EligibilityRecord> records) {
    if (!records.isEmpty()) {
      leader.overridesRequested();
      append(
          leader,
          () ->
              toEntry(
                  records.stream().flatMap(record -> toVoiding(record, leader).stream()).toList(),
                  null));
    }
  }

  /** Changes a record, but keeps its note, so a write of the agent must not come in between. */
  private void amend(
      ActiveLeader leader,
      String primitive,
      Function<EligibilityRecord, List<ConfigurationOverride>> toChanges) {
    leader.overridesRequested();
    append(
        leader,
        () -> {
          EligibilityRecord record = recordOf(primitive);
          return toEntry(
              record.exists() ? toChanges.apply(record) : List.of(),
              new ExpectedVersion(primitive, record.version()));
        });
  }

  private OverrideChange toEntry(
      List<ConfigurationOverride> changes, @Nullable ExpectedVersion expected) {
    return new OverrideChange(changes, AUTHOR, context.currentTimeMillis(), expected);
  }

  private void append(ActiveLeader leader, Supplier<OverrideChange> entries) {
    var unused =
        leader
            .appendInOwnTerm(MessageCodec.encode(entries.get()))
            .whenComplete((result, problem) ->
                context.loop().execute(() -> appendEnded(leader, entries, result, problem)));
  }

  private void appendEnded(
      ActiveLeader leader,
      Supplier<OverrideChange> entries,
      @Nullable AppendResult result,
      @Nullable Throwable problem) {
    if (leader != activeLeader.get()) {
      return;
    }
    if (result == null) {
      context
          .logger()
          .warn(
              "nodes are not marked as ineligible yet: "
                  + (problem == null ? "no reply" : problem.getMessage()));
      leader.schedule(RETRY_INTERVAL, now -> append(leader, entries));
    } else if (isRejection(result)) {
      append(leader, entries);
    } else {
      configurationChanged(leader);
      leader.overridesApplied(configuration());
      followManagement(leader);
    }
  }

  private static boolean isRejection(AppendResult result) {
    try {
      return !MessageCodec.decodeEntryResult(result.reply()).applied();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  private EligibilityRecord recordOf(String primitive) {
    return EligibilityRecord.of(replicatedState.current().snapshot().overrides(), primitive);
  }

  private static long latestLoss(ActiveLeader leader) {
    return LogIdentity.latestLoss(leader.token().epoch());
  }

  private List<EligibilityRecord> records() {
    return EligibilityRecord.allOf(replicatedState.current().snapshot().overrides());
  }

  private Configuration configuration() {
    return replicatedState.current().state().configuration();
  }
}
