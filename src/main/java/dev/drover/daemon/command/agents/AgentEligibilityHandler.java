package dev.drover.daemon.command.agents;

import dev.drover.daemon.command.LeaderCommandContext;
import dev.drover.daemon.command.StoredConfiguration;
import dev.drover.daemon.command.agents.AgentToolRequests.ReadEligibility;
import dev.drover.daemon.command.agents.AgentToolRequests.WriteEligibility;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.ReplicatedState;
import dev.drover.daemon.leader.EligibilityKeeper;
import dev.drover.daemon.leader.PrimaryManagement;
import dev.drover.model.config.Configuration;
import dev.drover.model.status.IneligibilityAttribute;
import dev.drover.model.status.NodeState;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.NameCheck;
import dev.drover.state.ConfigurationOverride;
import dev.drover.state.EligibilityRecord;
import dev.drover.state.LogEntry.ExpectedVersion;
import dev.drover.state.RecordVersion.Flag;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Lets agents read and write an {@link EligibilityRecord}. On the event loop only. */
public final class AgentEligibilityHandler {
  private final NodeContext context;
  private final StoredConfiguration stored;
  private final EligibilityKeeper keeper;

  /** The primitives whose record is being written. */
  private final Set<String> pendingWrites = new HashSet<>();

  public AgentEligibilityHandler(
      NodeContext context, StoredConfiguration stored, EligibilityKeeper keeper) {
    this.context = context;
    this.stored = stored;
    this.keeper = keeper;
  }

  /** Responds with the version and the marked nodes. */
  void read(ReadEligibility query, AgentQuery request) {
    ReplicatedState.View view = stored.replicatedState().current();
    Configuration configuration = view.state().configuration();
    NameCheck.checkResource(configuration, query.primitive());

    List<String> words = new ArrayList<>();
    words.add(EligibilityRecord.of(view.snapshot().overrides(), query.primitive()).version());
    words.addAll(IneligibilityAttribute.findMarkedNodes(configuration, query.primitive()));
    request.respond(CommandResponse.ok(String.join(" ", words)));
  }

  /** Replaces the marks or deletes the record, and responds once that is committed and applied. */
  void write(WriteEligibility command, LeaderCommandContext request) {
    String primitive = command.primitive();
    List<String> nodes = command.nodes();
    Configuration configuration = request.state().configuration();
    NameCheck.checkResource(configuration, primitive);
    if (nodes != null) {
      nodes.forEach(node -> NameCheck.checkNode(configuration, node));
    }

    EligibilityRecord record = EligibilityRecord.of(stored.snapshot().overrides(), primitive);
    Optional<CommandResponse> answer =
        stored
            .versions()
            .findRefusal(context.site().memberNames())
            .map(CommandResponse::rejected)
            .or(() -> findPendingChange(primitive))
            .or(() -> findWrongRole(command, record, request))
            .or(() -> compareVersions(command, record))
            .or(() -> findLiftInPause(command, record, request.requestedBy()));
    if (answer.isPresent()) {
      request.respond(answer.get());
    } else if (nodes == null) {
      append(record, record.toDeletion(), "", request);
    } else {
      Set<Flag> flags = record.isPaused() ? Set.of(Flag.PAUSED) : Set.of();
      String version = keeper.newVersion(request.leader(), flags, command.id());
      append(record, record.toReplacement(version, nodes), version, request);
    }
  }

  private void append(
      EligibilityRecord record,
      List<ConfigurationOverride> changes,
      String output,
      LeaderCommandContext request) {
    pendingWrites.add(record.primitive());
    stored.changeOverridesIf(
        new ExpectedVersion(record.primitive(), record.version()),
        changes,
        request.requestedBy(),
        response -> {
          pendingWrites.remove(record.primitive());
          request.respond(response.succeeded() ? CommandResponse.ok(output) : response);
        });
  }

  /**
   * Lets the sender repeat a write until the outcome of an earlier one is known. So the log rarely
   * gets a write that must be rejected.
   */
  private Optional<CommandResponse> findPendingChange(String primitive) {
    return pendingWrites.contains(primitive) || keeper.isWriting()
        ? Optional.of(CommandResponse.unavailable("an earlier change is not committed yet"))
        : Optional.empty();
  }

  /** People may have let the primary continue alone, and its agent would not know. */
  private static Optional<CommandResponse> findLiftInPause(
      WriteEligibility command, EligibilityRecord record, String writer) {
    return record.isPaused() && !keepsOtherMarks(command, record, writer)
        ? Optional.of(
            CommandResponse.rejected(
                "no standby becomes eligible while %s is not managed"
                    .formatted(record.primitive())))
        : Optional.empty();
  }

  private static boolean keepsOtherMarks(
      WriteEligibility command, EligibilityRecord record, String writer) {
    List<String> nodes = command.nodes();
    return nodes != null
        && record.markedNodes().stream()
            .allMatch(node -> node.equals(writer) || nodes.contains(node));
  }

  /** While there is no primary, an instance that has compared its data may lift its own mark. */
  private boolean mayVouchForItself(
      WriteEligibility command, EligibilityRecord record, LeaderCommandContext request) {
    String writer = request.requestedBy();
    return !record.note().isEmpty()
        && !record.isPaused()
        && keepsOtherMarks(command, record, writer)
        && context.site().member(writer).isPresent()
        && request.state().status().findNode(writer).filter(NodeState::belongsToCluster).isPresent()
        && PrimaryManagement.findPrimaries(request.state(), record.primitive()).isEmpty();
  }

  private Optional<CommandResponse> findWrongRole(
      WriteEligibility command, EligibilityRecord record, LeaderCommandContext request) {
    String primitive = record.primitive();
    String writer = request.requestedBy();
    PrimaryStanding standing = PrimaryStanding.of(request.state(), primitive, writer);
    if (standing == PrimaryStanding.NONE && mayVouchForItself(command, record, request)) {
      return Optional.empty();
    }
    if (standing == PrimaryStanding.NONE || context.site().member(writer).isEmpty()) {
      return Optional.of(
          CommandResponse.rejected(
              "%s is not promoted on %s, and only its primary may change the record"
                  .formatted(primitive, writer)));
    }
    Configuration configuration = stored.replicatedState().current().state().configuration();
    return standing != PrimaryStanding.PROMOTED
            && IneligibilityAttribute.isMarked(configuration, primitive, writer)
        ? Optional.of(
            CommandResponse.rejected(
                "%s is not eligible, and the promotion of %s there has not completed"
                    .formatted(writer, primitive)))
        : Optional.empty();
  }

  /** A daemon repeats a write whose response was lost. That copy gets the same response. */
  private static Optional<CommandResponse> compareVersions(
      WriteEligibility command, EligibilityRecord record) {
    if (record.hasId(command.id())) {
      return Optional.of(CommandResponse.ok(record.version()));
    }
    return new ExpectedVersion(command.primitive(), command.version())
        .findMismatch(record)
        .map(CommandResponse::rejected);
  }
}
