package dev.drover.cli.simulation;

import dev.drover.cli.common.SiteOption;
import dev.drover.controller.TransitionPlanner;
import dev.drover.controller.transition.ClusterActionEffects;
import dev.drover.controller.transition.ResourceCleanup;
import dev.drover.format.InputException;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.Decision.ExecutableDecision;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.OperationRecord;
import dev.drover.protocol.NameCheck;
import dev.drover.simulator.exploration.Exploration;
import dev.drover.simulator.exploration.Explorer;
import dev.drover.state.StatusDraft;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** Simulates on this machine, from the present state and rules of a running cluster. */
public final class LiveSimulation {

  /** Words the reasons of another planner's decisions with the time since a start. */
  private record ElapsedTimePlanner(TransitionPlanner planner, Instant start)
      implements TransitionPlanner {
    @Override
    public ExecutableDecision plan(ClusterState state, Instant now) {
      ExecutableDecision planned = planner.plan(state, now);
      Decision decision = planned.decision();
      return planned.withDecision(
          decision.withExplanation(decision.explanation().inPlainWords(start, List.of())));
    }

    @Override
    public Instant keepsPlanUntil(ClusterState state, Instant now) {
      return planner.keepsPlanUntil(state, now);
    }
  }

  private final SiteOption site;

  /** Receives warnings about the rules. */
  private final PrintWriter err;

  public LiveSimulation(SiteOption site, PrintWriter err) {
    this.site = site;
    this.err = err;
  }

  /**
   * Tries faults as {@code drover explore} does, but writes no scenarios. The times in its reasons
   * count from the start of the simulation, so that nobody takes them for those of real events.
   *
   * @param isSelected selects faults by any of their titles
   */
  public Exploration explore(Explorer.Limits limits, Predicate<String> isSelected)
      throws IOException, InputException {
    ExploredCluster cluster = ExploredCluster.readLive(site, err);
    return Explorer.explore(
        new ElapsedTimePlanner(cluster.planner(), cluster.start().scenario().startTime()),
        cluster.start(),
        limits,
        (faults, done, total, findings) -> {},
        fault -> fault.titles().stream().anyMatch(isSelected));
  }

  /**
   * Returns the decision after a cleanup, if its probes find the resource stopped where it has
   * failed, and unchanged elsewhere.
   *
   * @throws IllegalArgumentException if there is no such resource
   */
  public Decision decideAfterCleanup(String resource) throws IOException, InputException {
    ExploredCluster cluster = ExploredCluster.readLive(site, err);
    ClusterState state = cluster.start().scenario().cluster();
    Instant now = cluster.start().scenario().startTime();
    ClusterAssessment before = cluster.planner().plan(state, now).decision().assessment();
    return cluster.planner().plan(cleanUp(state, before, resource), now).decision();
  }

  static ClusterState cleanUp(ClusterState state, ClusterAssessment before, String resource) {
    Set<String> names = NameCheck.historyNames(before, resource);
    if (names.isEmpty()) {
      NameCheck.checkResource(state.configuration(), resource);
    }
    StatusDraft draft = new StatusDraft(state);
    for (NodeState node : state.status().nodes()) {
      for (String name : names) {
        ClusterActionEffects.clearFailures(draft.node(node.name()), name);
        draft.node(node.name()).removeOperations(name, OperationRecord::recordsLastFailure);
        // A probe that could not run keeps the resource away, although it has not failed there.
        if (node.findHistory(name).filter(history -> !history.mayBeActive()).isPresent()) {
          ResourceCleanup.of(state, Set.of(name), node.name()).accept(draft);
        }
      }
    }
    for (ResourceAssessment primitive :
        before.resourcesNamed(resource).flatMap(ResourceAssessment::primitives).toList()) {
      for (String node : primitive.failures().nodes()) {
        ResourceCleanup.of(state, NameCheck.historyNames(before, primitive.id()), node)
            .accept(draft);
      }
    }
    return draft.toState();
  }
}
