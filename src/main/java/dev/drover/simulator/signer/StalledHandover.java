package dev.drover.simulator.signer;

import dev.drover.model.signer.HandoverWait;
import dev.drover.simulator.cluster.ServiceNames;
import dev.drover.simulator.signer.chain.HandoverForecast;
import dev.drover.simulator.signer.chain.HandoverPreview;
import java.util.List;
import java.util.Optional;

/**
 * A handover that has not ended by the end of a simulation.
 *
 * @param cause a clause without any time of the simulation
 */
public record StalledHandover(String node, boolean isChainHalted, String cause) {

  /** Finds the handover of a service that still waits for a block after a step. */
  public static Optional<StalledHandover> find(String service, SimulatedStep step) {
    List<String> primitives = ServiceNames.primitivesOf(step.configuration(), service).toList();
    return step.finalDecisions()
        .flatMap(decision -> HandoverPreview.waitsOf(decision).stream())
        .filter(wait -> wait.endedAt() != null && primitives.contains(wait.resource()))
        .findFirst()
        .map(wait -> of(wait, step));
  }

  private static StalledHandover of(HandoverWait wait, SimulatedStep step) {
    var forecast =
        new HandoverForecast(wait.resource(), step.configuration(), step.chainHistory().chains());
    String withoutReport =
        "%s may sign on %s only after a new block, and no check there reports a valid one"
            .formatted(wait.resource(), wait.node());
    return new StalledHandover(
        wait.node(), forecast.isHalted(), forecast.findObstacle(wait.node()).orElse(withoutReport));
  }
}
