package dev.drover.simulator.signer;

import dev.drover.model.plan.Action;
import dev.drover.simulator.cluster.PerformedAction;
import dev.drover.simulator.cluster.SimulatedMachines;
import dev.drover.simulator.cluster.SimulatedMachines.StateChange;
import dev.drover.simulator.signer.chain.SimulatedChains;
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

  public static ChainHistory startingWith(SimulatedChains chains, SimulatedMachines machines) {
    StateChange first =
        new StateChange(
            machines.clock(), "the simulation starts", false, null, machines.runningServices());
    return new ChainHistory(chains, List.of(first), List.of());
  }

  /** Returns the history after another step. */
  public ChainHistory plus(
      SimulatedChains present, List<StateChange> changes, List<PerformedAction> actions) {
    Stream<PerformedAction> attempts =
        actions.stream()
            .filter(each -> each.action().kind() == Action.ExecutorKind.RESOURCE)
            .filter(each -> each.action().task().isStartOrPromote());
    return new ChainHistory(
        present,
        Stream.concat(states.stream(), changes.stream()).toList(),
        Stream.concat(activations.stream(), attempts).toList());
  }
}
