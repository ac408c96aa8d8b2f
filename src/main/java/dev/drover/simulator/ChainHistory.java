package dev.drover.simulator;

import dev.drover.model.plan.Action;
import dev.drover.simulator.chain.SimulatedChains;
import dev.drover.simulator.cluster.PerformedAction;
import dev.drover.simulator.cluster.SimulatedMachines;
import dev.drover.simulator.cluster.SimulatedMachines.StateChange;
import java.util.List;
import java.util.stream.Stream;

/**
 * What the votes of a signer follow from, since the start of a simulation.
 *
 * @param states the running services at the start, and after each change
 * @param activations all attempts to start or promote a service
 */
public record ChainHistory(
    SimulatedChains chains, List<StateChange> states, List<PerformedAction> activations) {

  static ChainHistory startingWith(SimulatedChains chains, SimulatedMachines machines) {
    StateChange first =
        new StateChange(
            machines.clock(), "the simulation starts", false, machines.runningServices());
    return new ChainHistory(chains, List.of(first), List.of());
  }

  /** Returns the history after another step. */
  ChainHistory plus(
      SimulatedChains present, List<StateChange> changes, List<StepReport.DecisionRound> rounds) {
    Stream<PerformedAction> attempts =
        rounds.stream()
            .flatMap(round -> round.performedActions().stream())
            .filter(each -> each.action().kind() == Action.ExecutorKind.RESOURCE)
            .filter(each -> each.action().task().isStartOrPromote());
    return new ChainHistory(
        present,
        Stream.concat(states.stream(), changes.stream()).toList(),
        Stream.concat(activations.stream(), attempts).toList());
  }
}
