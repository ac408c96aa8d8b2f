package dev.drover.daemon.pair;

import dev.drover.controller.TransitionPlanner;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.ReplicatedState;
import dev.drover.daemon.execution.FencingService;
import dev.drover.daemon.rules.ClusterRules;
import dev.drover.model.config.Configuration;
import dev.drover.model.plan.ExecutionPolicy;
import dev.drover.model.status.ClusterState;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Knows whether each member of a pair has a device that cuts the power of the other one. It finds
 * that out in advance, because the rules and the agents need some time. On the event loop only.
 */
public final class PowerFencingCheck {
  /** A negative result is checked again after this time, because an agent may have failed. */
  private static final Duration RETRY_INTERVAL = Duration.ofMinutes(1);

  private record Settings(
      List<String> members, Configuration configuration, Map<String, String> rules) {}

  private final NodeContext context;
  private final ReplicatedState replicatedState;
  private final ClusterRules rules;
  private final FencingService fencingService;
  private final ExecutorService thread;
  private @Nullable Settings checkedSettings;
  private Instant nextRetry = Instant.MIN;
  private boolean isChecking;
  private Set<String> fenceableMembers = Set.of();

  public PowerFencingCheck(
      NodeContext context,
      ReplicatedState replicatedState,
      ClusterRules rules,
      FencingService fencingService) {
    this.context = context;
    this.replicatedState = replicatedState;
    this.rules = rules;
    this.fencingService = fencingService;
    this.thread = context.machine().newThread("power-fencing");
  }

  /** Returns the result of the last check. */
  boolean isAvailable() {
    return fenceableMembers.size() == 2;
  }

  /** Returns the members whose power the other one can cut, by the last check. */
  public Set<String> fenceableMembers() {
    return fenceableMembers;
  }

  /** Whether the last check has ended, and was about the present settings. */
  public boolean hasChecked(List<String> members) {
    return !isChecking && settings(members).equals(checkedSettings);
  }

  private Settings settings(List<String> members) {
    return new Settings(
        members, replicatedState.current().state().configuration(), rules.filesForReports());
  }

  /**
   * Begins a check if the settings have changed. Called once a second.
   *
   * @param members the names of both members
   */
  public void update(List<String> members) {
    ClusterState state = replicatedState.current().state();
    Settings settings = settings(members);
    Instant now = context.monotonicClock().instant();
    boolean isKnown =
        settings.equals(checkedSettings) && (isAvailable() || now.isBefore(nextRetry));
    if (isChecking || isKnown) {
      return;
    }
    checkedSettings = settings;
    nextRetry = now.plus(RETRY_INTERVAL);
    Instant time = context.clock().instant();
    if (!FencingService.isEnabled(state.configuration(), time)) {
      fenceableMembers = Set.of();
      return;
    }
    isChecking = true;
    TransitionPlanner planner = rules.plannerForReports();
    CompletableFuture<Set<String>> result =
        CompletableFuture.supplyAsync(
                () -> planner.plan(state, time).decision().executionPolicy(), thread)
            .thenComposeAsync(policy -> askAgents(members, policy), context.loop())
            // The leader reports rules that fail.
            .exceptionally(failure -> Set.of());
    context
        .loop()
        .whenComplete(
            result,
            found -> {
              fenceableMembers = found;
              isChecking = false;
            });
  }

  private CompletableFuture<Set<String>> askAgents(List<String> members, ExecutionPolicy policy) {
    fencingService.useConfiguration(replicatedState.current().state());
    String first = members.get(0);
    String second = members.get(1);
    return fencingService
        .canCutPower(first, second, policy)
        .thenCombine(
            fencingService.canCutPower(second, first, policy),
            (cutsSecond, cutsFirst) ->
                members.stream()
                    .filter(member -> member.equals(first) ? cutsFirst : cutsSecond)
                    .collect(Collectors.toUnmodifiableSet()));
  }

  public void close() {
    thread.shutdownNow();
  }
}
