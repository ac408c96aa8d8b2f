package dev.drover.simulator.signer.chain;

import dev.drover.model.status.ClusterState;
import dev.drover.simulator.scenario.ChainEvent;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;

/** The chains of a simulation. Each continues from the initial status, and gets all events. */
public final class SimulatedChains {

  private final Map<String, Chain> byAttribute;

  /** The chain of signers that no initial check describes. */
  private final Chain assumed;

  private SimulatedChains(Map<String, Chain> byAttribute, Chain assumed) {
    this.byAttribute = byAttribute;
    this.assumed = assumed;
  }

  /** Creates the chains that a state shows. Without any block time in it, they advance. */
  public static SimulatedChains of(ClusterState state, Instant now) {
    Map<String, Chain> chains = new TreeMap<>();
    for (ChainSource source : ChainSource.allOf(state.configuration())) {
      chains.put(source.attribute(), new ObservedChain(source, state.status(), now).toChain());
    }
    return new SimulatedChains(chains, Chain.advancing(now, Chain.DEFAULT_INTERVAL));
  }

  /** Returns the chains after an event. */
  public SimulatedChains after(ChainEvent event, Instant now) {
    Map<String, Chain> changed = new TreeMap<>(byAttribute);
    changed.replaceAll((attribute, chain) -> chain.after(event, now));
    return new SimulatedChains(changed, assumed.after(event, now));
  }

  /** Returns the chain whose block time a node attribute holds. */
  public Chain get(String attribute) {
    return byAttribute.getOrDefault(attribute, assumed);
  }
}
