package dev.drover.daemon.command.changes;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.drover.daemon.command.CommandDependencies;
import dev.drover.daemon.command.LogEntryAppender;
import dev.drover.daemon.core.NodeContext;
import dev.drover.protocol.Capability;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.MemberRequest.ShowPolicyHistory;
import dev.drover.protocol.MessageCodec;
import dev.drover.protocol.NeededWithout;
import dev.drover.state.ClusterStateSnapshot;
import dev.drover.state.LogEntry;
import dev.drover.state.PolicyHistory;
import dev.drover.state.PolicyRevision;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Gives all members the same revisions of the policy after an upgrade. A member of 0.7.0 forgets
 * them in its snapshots, and so does any member that receives such a snapshot. The leader therefore
 * compares its revisions with those of each upgraded member, and commits what one of them lacks. On
 * the event loop only.
 */
@NeededWithout(Capability.POLICY_REVISIONS)
public final class PolicyHistoryRepair {
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);

  private final CommandDependencies dependencies;
  private final NodeContext context;
  private final LogEntryAppender appender;

  /** The members that this leader has asked since they last became reachable. */
  private final Set<String> askedMembers = new HashSet<>();

  public PolicyHistoryRepair(CommandDependencies dependencies, LogEntryAppender appender) {
    this.dependencies = dependencies;
    this.context = dependencies.context();
    this.appender = appender;
  }

  /** Checks regularly from now on. */
  public void start() {
    context.loop().repeat(CHECK_INTERVAL, this::askMembers);
  }

  /** Returns this member's revisions as JSON, or no text if the leader has the same. */
  public CommandResponse answer(ShowPolicyHistory question) {
    return answer(question, snapshot());
  }

  static CommandResponse answer(ShowPolicyHistory question, ClusterStateSnapshot state) {
    if (state.rulesIndex() != question.index()) {
      // A member that lags behind would bring back revisions that the cluster has replaced.
      return CommandResponse.unavailable("this member has not applied the leader's rules yet");
    }
    PolicyHistory own = PolicyHistory.of(state);
    boolean isSame = own.digest().equals(question.digest());
    return CommandResponse.ok(isSame ? "" : new String(MessageCodec.toJson(own), UTF_8));
  }

  private void askMembers() {
    if (dependencies.leadershipManager().activeLeader() == null || snapshot().rulesIndex() == 0) {
      askedMembers.clear();
      return;
    }
    List<String> members = context.site().memberNames().stream().filter(this::canAnswer).toList();
    askedMembers.retainAll(members);
    for (String member : members) {
      if (askedMembers.add(member)) {
        ShowPolicyHistory question =
            new ShowPolicyHistory(snapshot().rulesIndex(), PolicyHistory.of(snapshot()).digest());
        dependencies
            .messaging()
            .pendingRequests()
            .send(member, question.sentFor(context.node()), response -> compare(member, response));
      }
    }
  }

  private boolean canAnswer(String member) {
    return !member.equals(context.node())
        && dependencies.membership().reachableNodes().names().contains(member)
        && dependencies
            .messaging()
            .protocolVersions()
            .isUnderstoodBy(member, Capability.POLICY_REVISIONS);
  }

  private void compare(String member, CommandResponse response) {
    if (response.exitCode() == CommandResponse.UNAVAILABLE) {
      askedMembers.remove(member);
    }
    if (!response.succeeded() || response.text().isEmpty()) {
      return;
    }
    try {
      PolicyHistory other =
          MessageCodec.fromJson(response.text().getBytes(UTF_8), PolicyHistory.class);
      PolicyHistory own = PolicyHistory.of(snapshot());
      Stream.concat(own.findMissing(other).stream(), other.findMissing(own).stream())
          .distinct()
          .forEach(revision -> commit(revision, member));
    } catch (IOException unreadable) {
      context.logger().warn("the policy's revisions on %s cannot be read".formatted(member));
    }
  }

  private void commit(PolicyRevision revision, String member) {
    appender.append(
        LogEntry.RulesChange.addingToHistory(revision),
        response -> {
          if (response.exitCode() == CommandResponse.UNAVAILABLE) {
            askedMembers.remove(member);
          }
        });
  }

  private ClusterStateSnapshot snapshot() {
    return dependencies.replicatedState().current().snapshot();
  }
}
