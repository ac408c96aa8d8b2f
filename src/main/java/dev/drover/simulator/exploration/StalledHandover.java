package dev.drover.simulator.exploration;

import dev.drover.model.plan.HandoverWait;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.chain.HandoverForecast;
import dev.drover.simulator.cluster.ServiceNames;
import dev.drover.simulator.preview.HandoverPreview;
import java.util.List;
import java.util.Optional;

/**
 * A handover that has not ended by the end of a simulation.
 *
 * @param cause a clause without any time of the simulation
 */
public record StalledHandover(String node, boolean isChainHalted, String cause) {

  /** Finds the handover of a service that still waits for a block after a step. */
  public static Optional<StalledHandover> find(String service, StepReport step) {
    List<String> primitives = ServiceNames.primitivesOf(step.configuration(), service).toList();
    return step.views().stream()
        .flatMap(view -> HandoverPreview.waitsOf(view.decision()).stream())
        .filter(wait -> wait.endedAt() != null && primitives.contains(wait.resource()))
        .findFirst()
        .map(wait -> of(wait, step));
  }

  private static StalledHandover of(HandoverWait wait, StepReport step) {
    var forecast =
        new HandoverForecast(wait.resource(), step.configuration(), step.chainHistory().chains());
    String withoutReport =
        "%s may sign on %s only after a new block, and no check there reports a valid one"
            .formatted(wait.resource(), wait.node());
    return new StalledHandover(
        wait.node(), forecast.isHalted(), forecast.findObstacle(wait.node()).orElse(withoutReport));
  }
}
