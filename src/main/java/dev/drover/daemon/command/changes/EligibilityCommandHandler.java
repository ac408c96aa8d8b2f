package dev.drover.daemon.command.changes;

import dev.drover.daemon.command.LeaderCommandContext;
import dev.drover.daemon.command.StoredConfiguration;
import dev.drover.daemon.leader.EligibilityKeeper;
import dev.drover.daemon.leader.PrimaryManagement;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.problem.ProblemText;
import dev.drover.model.status.NodeState;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.NameCheck;
import dev.drover.protocol.OperatorRequest.AcceptData;
import dev.drover.protocol.OperatorRequest.ContinueAlone;
import dev.drover.state.ConfigurationOverride;
import dev.drover.state.EligibilityRecord;
import dev.drover.state.LogEntry.ExpectedVersion;
import dev.drover.state.RecordVersion;
import dev.drover.state.RecordVersion.Flag;
import java.util.List;
import java.util.Set;

/** Lets an operator change an {@link EligibilityRecord}. On the event loop only. */
public final class EligibilityCommandHandler {
  private final StoredConfiguration stored;
  private final EligibilityKeeper keeper;

  public EligibilityCommandHandler(StoredConfiguration stored, EligibilityKeeper keeper) {
    this.stored = stored;
    this.keeper = keeper;
  }

  /** Makes one node the only eligible one, whatever data it has. */
  public void acceptData(AcceptData command, LeaderCommandContext request) {
    Configuration configuration = request.state().configuration();
    String node = command.node();
    NameCheck.checkNode(configuration, node);
    ResourceConfig primitive = findPrimitive(configuration, command.resource());
    EligibilityRecord record = recordOf(primitive);
    List<String> others =
        PrimaryManagement.findPrimaries(request.state(), primitive.id()).stream()
            .filter(primary -> !primary.equals(node))
            .toList();
    if (!others.isEmpty()) {
      request.reject(
          "%s is promoted on %s, or may still be, and that data counts%nhint: wait until %s has caught up; to replace the primary's data, first run `drover resource disable %s --wait`"
              .formatted(primitive.id(), ProblemText.join(others), node, command.resource()));
      return;
    }
    boolean isOnline =
        request.state().status().findNode(node).filter(NodeState::belongsToCluster).isPresent();
    Set<Flag> flags = record.flags();
    flags.retainAll(Set.of(Flag.PAUSED));
    List<ConfigurationOverride> changes =
        record.exists() || EligibilityRecord.isKeptBy(primitive)
            ? record.toReplacement(
                keeper.newVersionWithNote(request.leader(), flags, RecordVersion.ACCEPTED),
                nodesBesides(configuration, node))
            : record.toRemovalOfMark(node);
    append(
        record,
        changes,
        "The data of %s on %s is accepted, and can be promoted%s. What only other nodes have is given up"
            .formatted(primitive.id(), node, isOnline ? "" : " once that node is back"),
        request);
  }

  /** Marks all nodes but the primary, whose agent then ends the wait for a standby. */
  public void continueAlone(ContinueAlone command, LeaderCommandContext request) {
    Configuration configuration = request.state().configuration();
    ResourceConfig primitive = findPrimitive(configuration, command.resource());
    EligibilityRecord record = recordOf(primitive);
    List<String> primaries = PrimaryManagement.findPrimaries(request.state(), primitive.id());
    if (primaries.size() != 1) {
      request.reject(
          "found %d primaries of %s, expected one%nhint: if you have started or stopped one yourself, run `drover resource refresh %2$s`"
              .formatted(primaries.size(), primitive.id()));
      return;
    }
    if (record.note().isEmpty()) {
      request.reject(
          "the agent of %s has not recorded that it waits for a standby%nhint: an asynchronous primary does not wait; otherwise upgrade the agent, and let the cluster monitor it"
              .formatted(primitive.id()));
      return;
    }
    Set<Flag> flags = record.flags();
    flags.add(Flag.RELEASED);
    append(
        record,
        record.toAddition(
            keeper.newVersionWithNote(request.leader(), flags, record.note()),
            nodesBesides(configuration, primaries.get(0))),
        "No standby of %s is eligible now, and %s stops waiting within seconds. Its commits have one copy until a standby has caught up"
            .formatted(primitive.id(), primaries.get(0)),
        request);
  }

  private void append(
      EligibilityRecord record,
      List<ConfigurationOverride> changes,
      String result,
      LeaderCommandContext request) {
    stored.changeOverridesIf(
        new ExpectedVersion(record.primitive(), record.version()),
        changes,
        request.requestedBy(),
        response -> {
          if (response.succeeded()) {
            request.respondOk(result);
          } else if (response.exitCode() == CommandResponse.REJECTED) {
            request.reject("the record was changed concurrently\nhint: run the command again");
          } else {
            request.respond(response);
          }
        });
  }

  /** The operator may name the clone. */
  private ResourceConfig findPrimitive(Configuration configuration, String name) {
    NameCheck.checkResource(configuration, name);
    List<ResourceConfig> found =
        configuration.findResource(name).stream()
            .flatMap(ResourceConfig::selfAndDescendants)
            .filter(each ->
                EligibilityRecord.isKeptBy(each)
                    || recordOf(each).exists()
                    || !recordOf(each).marks().isEmpty())
            .toList();
    if (found.size() != 1) {
      throw new IllegalArgumentException(
          "found `%s`, expected one database that records which nodes are eligible for promotion"
              .formatted(name));
    }
    return found.get(0);
  }

  private EligibilityRecord recordOf(ResourceConfig primitive) {
    return EligibilityRecord.of(stored.snapshot().overrides(), primitive.id());
  }

  private static List<String> nodesBesides(Configuration configuration, String node) {
    return configuration.nodes().stream()
        .map(NodeConfig::name)
        .filter(other -> !other.equals(node))
        .toList();
  }
}
