package dev.drover.daemon.command.changes;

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
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Has every member compile new rules, then switches the cluster to them at one log index. On the
 * event loop only.
 */
public final class RulesUpdateHandler {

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
    startOnOwnThread(
        () -> {
          RulesChanges changes =
              plannerLoader.compareRules(
                  view.snapshot(), command.files(), view.state(), rehearsal(), now);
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
        problem -> request.respond(CommandResponse.invalid(problem)));
  }

  private Optional<CommandResponse> rejectIfMemberIsTooOld() {
    return protocolVersions
        .findRefusal(context.site().memberNames())
        .map(CommandResponse::rejected);
  }

  /** Changes the rules once every member has compiled them. */
  public void apply(ApplyRules command, LeaderCommandContext request) {
    String hint =
        "use `--skip-offline` to apply them anyway; a member that cannot load them later reports that in `drover status`";
    if (areMembersReady(command.skipsMissingMembers(), hint, request)) {
      compileOnMembers(
          member -> new CompileRules(command.files()),
          request,
          () -> append(command.files(), command.expectedIndex(), request));
    }
  }

  /** Responds whether every member can use the rules of a backup, and changes nothing. */
  public void check(CheckStoredRules command, LeaderCommandContext request) {
    compileStoredOnMembers(command.files(), request, () -> request.respondOk(""));
  }

  /** Stores the rules of a backup as they are, so that every release reads what it would have. */
  public void restore(RestoreRules command, LeaderCommandContext request) {
    compileStoredOnMembers(command.files(), request, () -> append(command.files(), -1, request));
  }

  private void compileStoredOnMembers(
      Map<String, String> files, LeaderCommandContext request, Runnable onCompiled) {
    if (areMembersReady(false, "start it, or remove it from the cluster", request)) {
      compileOnMembers(
          member ->
              protocolVersions.hasReportedOlder(member, Capability.STORED_RULES)
                  ? new CompileRules(files)
                  : new CompileStoredRules(files),
          request,
          onCompiled);
    }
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
      Function<String, MemberRequest> question, LeaderCommandContext request, Runnable onCompiled) {
    List<String> reachableMembers =
        members().stream().filter(reachableNodes.names()::contains).sorted().toList();
    List<String> problems = new ArrayList<>();
    int[] outstanding = {reachableMembers.size()};
    for (String member : reachableMembers) {
      pendingRequests.send(
          member,
          question.apply(member).sentFor(request.requestedBy()),
          response -> {
            if (response.exitCode() != CommandResponse.OK) {
              problems.add(member + ": " + response.text());
            }
            if (--outstanding[0] > 0) {
              return;
            }
            if (problems.isEmpty()) {
              onCompiled.run();
            } else {
              request.respond(CommandResponse.invalid(String.join("\n", problems)));
            }
          });
    }
  }

  private void append(Map<String, String> files, long expectedIndex, LeaderCommandContext request) {
    logEntryAppender.append(
        new LogEntry.RulesChange(
            expectedIndex, files, request.requestedBy(), context.currentTimeMillis()),
        request.respond());
  }

  /**
   * Tries and compiles rules on a thread of their own.
   *
   * @param onFinished receives the problem on the event loop; null if the rules are valid
   */
  public void compile(Map<String, String> files, Consumer<@Nullable String> onFinished) {
    Instant now = context.clock().instant();
    ReplicatedState.View view = replicatedState.current();
    // A preview has time for fewer worker nodes than a trial.
    boolean wasTried =
        previewed.includes(files, view.snapshot()) && context.site().workerNodes().isEmpty();
    loadAndKeep(
        files,
        () -> {
          if (!wasTried) {
            plannerLoader.tryRules(
                RulesTrial.withRules(view.snapshot(), files), view.state(), rehearsal(), now);
          }
          return plannerLoader.loadNew(files);
        },
        rules::keepCompiled,
        onFinished);
  }

  /** Does the same as {@link #compile} for rules that a cluster has accepted before. */
  public void compileStored(Map<String, String> files, Consumer<@Nullable String> onFinished) {
    Instant now = context.clock().instant();
    ReplicatedState.View view = replicatedState.current();
    loadAndKeep(
        files,
        () -> {
          plannerLoader.tryAcceptedRules(
              RulesTrial.withRules(view.snapshot(), files), view.state(), rehearsal(), now);
          return plannerLoader.loadAccepted(files);
        },
        rules::keepRestorable,
        onFinished);
  }

  private void loadAndKeep(
      Map<String, String> files,
      Supplier<TransitionPlanner> load,
      BiConsumer<Map<String, String>, TransitionPlanner> keep,
      Consumer<@Nullable String> onFinished) {
    Instant now = context.clock().instant();
    ReplicatedState.View view = replicatedState.current();
    startOnOwnThread(
        () -> {
          TransitionPlanner planner = files.isEmpty() ? rules.builtInPlanner() : load.get();
          if (MigrationHandler.isDisregarded(planner, view.state(), now)) {
            throw new IllegalArgumentException(MigrationHandler.DISREGARDED);
          }
          return () -> {
            keep.accept(files, planner);
            onFinished.accept(null);
          };
        },
        onFinished::accept);
  }

  /**
   * Loads or tries rules on a thread of their own.
   *
   * @param work returns what is done with its result on the event loop
   * @param onProblem receives the problem on the event loop if the work fails
   */
  private void startOnOwnThread(Supplier<Runnable> work, Consumer<String> onProblem) {
    context
        .machine()
        .newThread("rules")
        .execute(() -> {
          Runnable next;
          try {
            next = work.get();
          } catch (RuntimeException invalid) {
            next = () -> onProblem.accept(String.valueOf(invalid.getMessage()));
          } catch (Throwable error) {
            // For example, rules may be nested too deeply for the compiler's stack.
            next = () -> onProblem.accept("the compiler exited with " + error);
          }
          context.loop().execute(next);
        });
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
