package dev.drover.daemon.command.changes;

import java.util.stream.Collectors;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Future;
import dev.drover.rules.Cancellation;
import dev.drover.daemon.rules.TrialAbortedException;
import dev.drover.state.ClusterStateSnapshot;
import dev.drover.daemon.rules.RulesOrigin;
import dev.drover.protocol.OperatorRequest.RestoreRevision;
import dev.drover.controller.TransitionPlanner;
import dev.drover.daemon.command.LeaderCommandContext;
import dev.drover.daemon.command.LogEntryAppender;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.ReplicatedState;
import dev.drover.daemon.membership.ReachableNodes;
import dev.drover.daemon.messaging.NodeProtocolVersions;
import dev.drover.daemon.messaging.PendingRequests;
import dev.drover.daemon.rules.ClusterRules;
import dev.drover.daemon.rules.NodeLossRehearsal;
import dev.drover.daemon.rules.PlannerLoader;
import dev.drover.daemon.rules.RulesComparison.RulesChanges;
import dev.drover.daemon.rules.RulesTrial;
import dev.drover.protocol.Capability;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.MemberRequest;
import dev.drover.protocol.MemberRequest.CompileRules;
import dev.drover.protocol.MemberRequest.CompileStoredRules;
import dev.drover.protocol.OperatorRequest.ApplyRules;
import dev.drover.protocol.OperatorRequest.CheckStoredRules;
import dev.drover.protocol.OperatorRequest.PreviewRules;
import dev.drover.protocol.OperatorRequest.RestoreRules;
import dev.drover.state.LogEntry;
import dev.drover.transport.peer.SiteConfiguration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Has every member compile new rules, then switches the cluster to them at one log index. On the
 * event loop only.
 */
public final class RulesUpdateHandler {
  private static final String SKIP_HINT =
      "use `--skip-offline` to apply them anyway; a member that cannot load them later reports that in `drover status`";

  private final NodeContext context;
  private final ReplicatedState replicatedState;
  private final ClusterRules rules;
  private final PlannerLoader plannerLoader;
  private final NodeProtocolVersions protocolVersions;
  private final ReachableNodes reachableNodes;
  private final PendingRequests pendingRequests;
  private final LogEntryAppender logEntryAppender;
  private final PreviewedRules previewed;

  public RulesUpdateHandler(
      NodeContext context,
      ReplicatedState replicatedState,
      ClusterRules rules,
      PlannerLoader plannerLoader,
      NodeProtocolVersions protocolVersions,
      ReachableNodes reachableNodes,
      PendingRequests pendingRequests,
      LogEntryAppender logEntryAppender,
      PreviewedRules previewed) {
    this.context = context;
    this.replicatedState = replicatedState;
    this.rules = rules;
    this.plannerLoader = plannerLoader;
    this.protocolVersions = protocolVersions;
    this.reachableNodes = reachableNodes;
    this.pendingRequests = pendingRequests;
    this.logEntryAppender = logEntryAppender;
    this.previewed = previewed;
  }

  /**
   * Responds with the decisions that new rules would change. If that harms a service, the response
   * is a rejection, unless the operator accepts it.
   */
  public void preview(PreviewRules command, LeaderCommandContext request) {
    ReplicatedState.View view = replicatedState.current();
    Instant now = context.clock().instant();
    RulesOrigin origin = command.isStored() ? RulesOrigin.STORED : RulesOrigin.NEW;
    // Rules that fail could use up the time or memory of the trial, and so prevent a rollback.
    String failure = command.isStored() ? rules.problem() : null;
    ClusterStateSnapshot present =
        failure == null ? view.snapshot() : RulesTrial.withRules(view.snapshot(), Map.of());
    startOnOwnThread(
        () -> {
          RulesChanges compared =
              plannerLoader.compareRules(
                  present, command.files(), origin, view.state(), rehearsal(), now);
          RulesChanges changes = failure == null ? compared : compared.afterFailure(failure);
          CommandResponse response =
              changes.isHarmful() && !command.isForced()
                  ? CommandResponse.rejected(
                      changes.text() + "\nhint: use `--force` to apply them anyway")
                  : CommandResponse.ok(changes.text());
          return () -> {
            previewed.remember(command.files(), view.snapshot());
            request.respond(response);
          };
        },
        request.disconnection(),
        request.respond());
  }

  private Optional<CommandResponse> rejectIfMemberIsTooOld() {
    return protocolVersions
        .findRefusal(context.site().memberNames())
        .map(CommandResponse::rejected);
  }

  /** Changes the rules once every member has compiled them. */
  public void apply(ApplyRules command, LeaderCommandContext request) {
    if (areMembersReady(command.skipsMissingMembers(), SKIP_HINT, request)) {
      compileOnMembers(command.files(), RulesOrigin.NEW, request, () -> append(command, request));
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
      compileOnMembers(change.files(), RulesOrigin.STORED, request, () -> append(change, request));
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
        members().stream().filter(member -> !reachable.contains(member)).sorted().toList();
    if (!skipsMissingMembers && !missingMembers.isEmpty()) {
      request.respond(
          CommandResponse.unavailable(
              "`%s` is unreachable, but every member must compile the rules first%nhint: %s"
                  .formatted(String.join("`, `", missingMembers), hint)));
      return false;
    }
    return true;
  }

  /** Asks each reachable member, and responds with their problems if there are any. */
  private void compileOnMembers(
      Map<String, String> files, RulesOrigin origin, LeaderCommandContext request, Runnable onCompiled) {
    List<String> reachableMembers =
        members().stream().filter(reachableNodes.names()::contains).sorted().toList();
    Map<String, CommandResponse> responses = new TreeMap<>();
    for (String member : reachableMembers) {
      Consumer<CommandResponse> collect =
          response -> {
            responses.put(member, response);
            if (responses.size() == reachableMembers.size() && !request.disconnection().isDone()) {
              combineFailures(responses).ifPresentOrElse(request.respond(), onCompiled);
            }
          };
      if (member.equals(context.node())) {
        compile(files, origin, request.disconnection(), collect);
      } else {
        askToCompile(member, files, origin, request, collect);
      }
    }
  }

  private void askToCompile(
      String member,
      Map<String, String> files,
      RulesOrigin origin,
      LeaderCommandContext request,
      Consumer<CommandResponse> respond) {
    boolean isNew =
        origin == RulesOrigin.NEW || protocolVersions.hasReportedOlder(member, Capability.STORED_RULES);
    MemberRequest question = isNew ? new CompileRules(files) : new CompileStoredRules(files);
    long number = pendingRequests.send(member, question.sentFor(request.requestedBy()), respond);
    context
        .loop()
        .whenComplete(request.disconnection(), left -> pendingRequests.withdraw(context.node(), member, number));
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

  private void append(ApplyRules change, LeaderCommandContext request) {
    logEntryAppender.append(
        new LogEntry.RulesChange(
            change.expectedIndex(),
            change.files(),
            request.requestedBy(),
            context.currentTimeMillis(),
            change.message(),
            null),
        request.respond());
  }

  /**
   * Tries and compiles rules on a thread of their own.
   *
   * @param disconnection is done once nobody waits for the result, which ends the trial
   * @param respond receives on the event loop whether the rules can be used
   */
  public void compile(
      Map<String, String> files, RulesOrigin origin, Future<?> disconnection, Consumer<CommandResponse> respond) {
    Instant now = context.clock().instant();
    ReplicatedState.View view = replicatedState.current();
    // A preview has time for fewer worker nodes than a trial.
    boolean wasTried =
        previewed.includes(files, view.snapshot()) && context.site().workerNodes().isEmpty();
    startOnOwnThread(
        () -> {
          if (!wasTried && !files.isEmpty()) {
            plannerLoader.tryRules(
                RulesTrial.withRules(view.snapshot(), files), origin, view.state(), rehearsal(), now);
          }
          TransitionPlanner planner =
              files.isEmpty() ? rules.builtInPlanner() : plannerLoader.load(files, origin);
          if (MigrationHandler.isDisregarded(planner, view.state(), now)) {
            throw new IllegalArgumentException(MigrationHandler.DISREGARDED);
          }
          return () -> {
            if (origin == RulesOrigin.NEW) {
              rules.keepCompiled(files, planner);
            } else {
              rules.keepRestorable(files, planner);
            }
            respond.accept(CommandResponse.ok(""));
          };
        },
        disconnection,
        respond);
  }

  /**
   * Loads or tries rules on a thread of their own.
   *
   * @param work returns what is done with its result on the event loop
   * @param onFailure receives the response on the event loop if the work fails
   */
  private void startOnOwnThread(
      Supplier<Runnable> work, Future<?> disconnection, Consumer<CommandResponse> onFailure) {
    context
        .machine()
        .newThread("rules")
        .execute(() -> {
          Runnable next;
          try {
            next = Cancellation.runUntil(disconnection::isDone, work);
          } catch (Throwable failure) {
            next = () -> onFailure.accept(toResponse(failure));
          }
          context.loop().execute(next);
        });
  }

  private static CommandResponse toResponse(Throwable failure) {
    if (failure instanceof TrialAbortedException) {
      return CommandResponse.of(CommandResponse.TIMED_OUT, failure.getMessage());
    }
    if (failure instanceof CancellationException) {
      return CommandResponse.unavailable("the trial of the rules has ended with its command");
    }
    // For example, rules may be nested too deeply for the compiler's stack.
    return CommandResponse.invalid(
        failure instanceof RuntimeException
            ? String.valueOf(failure.getMessage())
            : "the compiler exited with " + failure);
  }

  private NodeLossRehearsal rehearsal() {
    return new NodeLossRehearsal(members(), context.site().workerNodes());
  }

  /** Returns the members that decide, which witnesses do not. */
  private List<String> members() {
    return context.site().members().stream()
        .filter(member -> !member.isWitness())
        .map(SiteConfiguration.Member::name)
        .toList();
  }
}
