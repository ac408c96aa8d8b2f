package dev.drover.daemon.command.changes;

import dev.drover.daemon.command.LeaderCommandContext;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.ReplicatedState;
import dev.drover.daemon.rules.ClusterRules;
import dev.drover.daemon.rules.LoadedRules;
import dev.drover.daemon.rules.NodeLossRehearsal;
import dev.drover.daemon.rules.RulesComparison.RulesChanges;
import dev.drover.daemon.rules.RulesOrigin;
import dev.drover.daemon.rules.RulesTrial;
import dev.drover.daemon.rules.TrialAbortedException;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.OperatorRequest.PreviewRules;
import dev.drover.rules.Cancellation;
import dev.drover.rules.CompiledPolicy;
import dev.drover.state.ClusterStateSnapshot;
import dev.drover.transport.peer.SiteConfiguration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Previews, tries and loads rules on this member, before the cluster uses them. On the event loop
 * only.
 */
public final class RulesTrialHandler {
  /**
   * Rules that a member is asked to load.
   *
   * @param files text by path; empty for the built-in rules
   * @param tried the classes that have passed the leader's trial; null if there are none
   */
  public record Candidate(
      Map<String, String> files, RulesOrigin origin, @Nullable CompiledPolicy tried) {}

  /** Each trial is a process, and the machine's memory belongs to its services. */
  private static final int MAX_TRIALS = 2;

  private final NodeContext context;
  private final ReplicatedState replicatedState;
  private final ClusterRules rules;
  private final PreviewedRules previewed;
  private int runningTrials;

  public RulesTrialHandler(
      NodeContext context, ReplicatedState replicatedState, ClusterRules rules) {
    this.context = context;
    this.replicatedState = replicatedState;
    this.rules = rules;
    this.previewed = new PreviewedRules(context.monotonicClock());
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
        failure == null
            ? view.snapshot()
            : RulesTrial.withRules(view.snapshot(), rules.filesForReports());
    startOnOwnThread(
        isWayBack(command.files(), origin),
        () -> {
          RulesChanges compared =
              rules
                  .loader()
                  .compareRules(present, command.files(), origin, view.state(), rehearsal(), now);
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

  /** Responds to the leader whether this member can use some rules. */
  public void answer(
      Candidate candidate, Future<?> disconnection, Consumer<CommandResponse> respond) {
    load(candidate, disconnection, loaded -> () -> respond.accept(CommandResponse.ok("")), respond);
  }

  /**
   * Tries and loads rules on the leader.
   *
   * @param onLoaded receives their classes; null for the built-in rules
   */
  void loadAndShare(
      Candidate candidate,
      Future<?> disconnection,
      Consumer<@Nullable CompiledPolicy> onLoaded,
      Consumer<CommandResponse> onFailure) {
    load(
        candidate,
        disconnection,
        loaded -> {
          CompiledPolicy classes =
              candidate.files.isEmpty() ? null : CompiledPolicy.of(loaded.compilations());
          return () -> onLoaded.accept(classes);
        },
        onFailure);
  }

  /**
   * Tries and loads rules. Decisions depend only on the rules, the state and the installation, so a
   * trial is not repeated where these are the same.
   *
   * @param disconnection is done once nobody waits for the result, which ends the trial
   * @param onLoaded runs on the trial's thread, and returns what follows on the event loop
   */
  private void load(
      Candidate candidate,
      Future<?> disconnection,
      Function<LoadedRules, Runnable> onLoaded,
      Consumer<CommandResponse> onFailure) {
    Instant now = context.clock().instant();
    ReplicatedState.View view = replicatedState.current();
    // A preview has time for fewer worker nodes than a trial.
    boolean wasPreviewed =
        previewed.includes(candidate.files, view.snapshot())
            && context.site().workerNodes().isEmpty();
    startOnOwnThread(
        isWayBack(candidate.files, candidate.origin),
        () -> {
          LoadedRules loaded = tryAndLoad(candidate, wasPreviewed, view, now);
          if (MigrationHandler.isDisregarded(loaded.planner(), view.state(), now)) {
            throw new IllegalArgumentException(MigrationHandler.DISREGARDED);
          }
          Runnable next = onLoaded.apply(loaded);
          return () -> {
            if (candidate.origin == RulesOrigin.NEW) {
              rules.keepCompiled(candidate.files, loaded.planner());
            } else {
              rules.keepRestorable(candidate.files, loaded.planner());
            }
            next.run();
          };
        },
        disconnection,
        onFailure);
  }

  private LoadedRules tryAndLoad(
      Candidate candidate, boolean wasPreviewed, ReplicatedState.View view, Instant now) {
    if (candidate.files.isEmpty()) {
      return new LoadedRules(rules.builtInPlanner(), List.of());
    }
    CompiledPolicy tried = candidate.tried;
    if (tried != null && tried.fitsThisInstallation()) {
      return rules.loader().loadShared(candidate.files, candidate.origin, tried.decode());
    }
    if (!wasPreviewed) {
      ClusterStateSnapshot changed = RulesTrial.withRules(view.snapshot(), candidate.files);
      rules.loader().tryRules(changed, candidate.origin, view.state(), rehearsal(), now);
    }
    return rules.loader().loadShared(candidate.files, candidate.origin, List.of());
  }

  /**
   * Loads or tries rules on a thread of their own.
   *
   * @param isWayBack whether the work may use the room that is kept for a rollback
   * @param work returns what is done with its result on the event loop
   * @param onFailure receives the response on the event loop if the work fails
   */
  private void startOnOwnThread(
      boolean isWayBack,
      Supplier<Runnable> work,
      Future<?> disconnection,
      Consumer<CommandResponse> onFailure) {
    if (runningTrials >= (isWayBack ? 2 * MAX_TRIALS : MAX_TRIALS)) {
      onFailure.accept(
          CommandResponse.of(
              CommandResponse.TIMED_OUT,
              "%d trials of rules are running, which is the limit%nhint: retry when one has ended, or interrupt its command"
                  .formatted(runningTrials)));
      return;
    }
    runningTrials++;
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
          context.loop().execute(() -> runningTrials--);
          context.loop().execute(next);
        });
  }

  private static boolean isWayBack(Map<String, String> files, RulesOrigin origin) {
    return files.isEmpty() || origin == RulesOrigin.STORED;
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

  /** Returns the index of the entry that has applied the present rules. */
  long rulesIndex() {
    return replicatedState.current().snapshot().rulesIndex();
  }

  /** Returns the members that decide, which witnesses do not. */
  List<String> members() {
    return context.site().members().stream()
        .filter(member -> !member.isWitness())
        .map(SiteConfiguration.Member::name)
        .toList();
  }
}
