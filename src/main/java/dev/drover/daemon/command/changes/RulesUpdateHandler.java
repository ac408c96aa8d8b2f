package dev.drover.daemon.command.changes;

import dev.drover.daemon.command.LeaderCommandContext;
import dev.drover.daemon.command.LogEntryAppender;
import dev.drover.daemon.command.changes.RulesTrialHandler.Candidate;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.membership.ReachableNodes;
import dev.drover.daemon.messaging.NodeProtocolVersions;
import dev.drover.daemon.messaging.PendingRequests;
import dev.drover.daemon.rules.RulesOrigin;
import dev.drover.protocol.Capability;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.MemberRequest;
import dev.drover.protocol.MemberRequest.CompileRules;
import dev.drover.protocol.MemberRequest.CompileStoredRules;
import dev.drover.protocol.OperatorRequest.ApplyRules;
import dev.drover.protocol.OperatorRequest.CheckStoredRules;
import dev.drover.protocol.OperatorRequest.RestoreRevision;
import dev.drover.protocol.OperatorRequest.RestoreRules;
import dev.drover.rules.CompiledPolicy;
import dev.drover.state.LogEntry;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Has every member compile new rules, then switches the cluster to them at one log index. On the
 * event loop only.
 */
public final class RulesUpdateHandler {
  private static final String SKIP_HINT =
      "use `--skip-offline` to apply them anyway; a member that cannot load them later reports that in `drover status`";

  /** Leaves room in a message for the rules. Otherwise each member compiles them itself. */
  private static final int MAX_SHARED_CHARACTERS = 4 << 20;

  private final NodeContext context;
  private final RulesTrialHandler trials;
  private final NodeProtocolVersions protocolVersions;
  private final ReachableNodes reachableNodes;
  private final PendingRequests pendingRequests;
  private final LogEntryAppender logEntryAppender;

  public RulesUpdateHandler(
      NodeContext context,
      RulesTrialHandler trials,
      NodeProtocolVersions protocolVersions,
      ReachableNodes reachableNodes,
      PendingRequests pendingRequests,
      LogEntryAppender logEntryAppender) {
    this.context = context;
    this.trials = trials;
    this.protocolVersions = protocolVersions;
    this.reachableNodes = reachableNodes;
    this.pendingRequests = pendingRequests;
    this.logEntryAppender = logEntryAppender;
  }

  private Optional<CommandResponse> rejectIfMemberIsTooOld() {
    return protocolVersions
        .findRefusal(context.site().memberNames())
        .map(CommandResponse::rejected);
  }

  /** Changes the rules once every member has compiled them. */
  public void apply(ApplyRules command, LeaderCommandContext request) {
    if (areMembersReady(command.skipsMissingMembers(), SKIP_HINT, request)) {
      compileOnMembers(command.files(), RulesOrigin.NEW, request, prepareCommit(command, request));
    }
  }

  /** Responds whether every member can use the rules of a backup, and changes nothing. */
  public void check(CheckStoredRules command, LeaderCommandContext request) {
    if (areMembersReady(false, "start it, or remove it from the cluster", request)) {
      compileOnMembers(command.files(), RulesOrigin.STORED, request, () -> request.respondOk(""));
    }
  }

  /** Stores earlier rules as they are, so that every release reads what it would have. */
  public void restore(RestoreRules command, LeaderCommandContext request) {
    ApplyRules change = command.change();
    if (areMembersReady(change.skipsMissingMembers(), SKIP_HINT, request)) {
      compileOnMembers(change.files(), RulesOrigin.STORED, request, prepareCommit(change, request));
    }
  }

  /** Adds a revision to the history. Its rules are only checked if a rollback applies them. */
  public void restoreRevision(RestoreRevision command, LeaderCommandContext request) {
    logEntryAppender.append(
        LogEntry.RulesChange.addingToHistory(command.revision()), request.respond());
  }

  /**
   * Returns whether the members can be asked, and rejects the request otherwise.
   *
   * @param hint what to do about an unreachable member
   */
  private boolean areMembersReady(
      boolean skipsMissingMembers, String hint, LeaderCommandContext request) {
    Optional<CommandResponse> rejection = rejectIfMemberIsTooOld();
    if (rejection.isPresent()) {
      request.respond(rejection.get());
      return false;
    }
    Set<String> reachable = reachableNodes.names();
    List<String> missingMembers =
        trials.members().stream().filter(member -> !reachable.contains(member)).sorted().toList();
    if (!skipsMissingMembers && !missingMembers.isEmpty()) {
      request.respond(
          CommandResponse.unavailable(
              "`%s` is unreachable, but every member must compile the rules first%nhint: %s"
                  .formatted(String.join("`, `", missingMembers), hint)));
      return false;
    }
    return true;
  }

  /**
   * Tries rules here, then asks each other member that is reachable now, and responds with the
   * problems if there are any.
   */
  private void compileOnMembers(
      Map<String, String> files,
      RulesOrigin origin,
      LeaderCommandContext request,
      Runnable onCompiled) {
    List<String> followers =
        trials.members().stream()
            .filter(member -> !member.equals(context.node()))
            .filter(reachableNodes.names()::contains)
            .sorted()
            .toList();
    trials.loadAndShare(
        new Candidate(files, origin, null),
        request.disconnection(),
        compiled -> {
          boolean fits = compiled != null && compiled.toText().length() <= MAX_SHARED_CHARACTERS;
          askFollowers(
              followers, new Candidate(files, origin, fits ? compiled : null), request, onCompiled);
        },
        failure -> request.respond(failure.withText(context.node() + ": " + failure.text())));
  }

  private void askFollowers(
      List<String> followers,
      Candidate candidate,
      LeaderCommandContext request,
      Runnable onCompiled) {
    Map<String, CommandResponse> responses = new TreeMap<>();
    Runnable finishIfComplete =
        () -> {
          if (responses.size() == followers.size() && !request.disconnection().isDone()) {
            combineFailures(responses).ifPresentOrElse(request.respond(), onCompiled);
          }
        };
    if (followers.isEmpty()) {
      finishIfComplete.run();
    }
    for (String member : followers) {
      ask(
          member,
          candidate,
          request,
          response -> {
            responses.put(member, response);
            finishIfComplete.run();
          });
    }
  }

  private void ask(
      String member,
      Candidate candidate,
      LeaderCommandContext request,
      Consumer<CommandResponse> respond) {
    CompiledPolicy tried =
        protocolVersions.isUnderstoodBy(member, Capability.SHARED_TRIAL) ? candidate.tried() : null;
    boolean isNew =
        candidate.origin() == RulesOrigin.NEW
            || protocolVersions.hasReportedOlder(member, Capability.STORED_RULES);
    MemberRequest question =
        isNew
            ? new CompileRules(candidate.files(), tried)
            : new CompileStoredRules(candidate.files(), tried);
    long number = pendingRequests.send(member, question.sentFor(request.requestedBy()), respond);
    context
        .loop()
        .whenComplete(
            request.disconnection(),
            left -> pendingRequests.withdraw(context.node(), member, number));
  }

  /** Invalid rules have the lowest exit code, which wins because no retry would help. */
  private static Optional<CommandResponse> combineFailures(Map<String, CommandResponse> byMember) {
    Map<String, CommandResponse> failures = new TreeMap<>(byMember);
    failures.values().removeIf(CommandResponse::succeeded);
    String text =
        failures.entrySet().stream()
            .map(failure -> failure.getKey() + ": " + failure.getValue().text())
            .collect(Collectors.joining("\n"));
    return failures.values().stream()
        .map(CommandResponse::exitCode)
        .min(Integer::compare)
        .map(exitCode -> CommandResponse.of(exitCode, text));
  }

  /** A trial can take minutes, and must not undo what somebody else applies meanwhile. */
  private Runnable prepareCommit(ApplyRules change, LeaderCommandContext request) {
    long expectedIndex = change.expectedIndex() < 0 ? trials.rulesIndex() : change.expectedIndex();
    return () -> append(change, expectedIndex, request);
  }

  private void append(ApplyRules change, long expectedIndex, LeaderCommandContext request) {
    logEntryAppender.append(
        new LogEntry.RulesChange(
            expectedIndex,
            change.files(),
            request.requestedBy(),
            context.currentTimeMillis(),
            change.message(),
            null),
        request.respond());
  }
}
