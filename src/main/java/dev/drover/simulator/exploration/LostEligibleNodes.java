package dev.drover.simulator.exploration;

import dev.drover.model.Role;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.model.status.IneligibilityAttribute;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.cluster.SimulatedMachines;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Explains why nothing is promoted once only nodes are left that are marked as not eligible. */
final class LostEligibleNodes {
  private LostEligibleNodes() {}

  /** Returns such outages of all services after a step. */
  static List<Outage> findAll(StepReport step) {
    return step.configuration().resources().stream()
        .flatMap(service -> find(service, step).stream())
        .toList();
  }

  static Optional<Outage> find(ResourceConfig service, StepReport step) {
    return service
        .selfAndDescendants()
        .flatMap(part -> find(service.id(), part.id(), step).stream())
        .findFirst();
  }

  private static Optional<Outage> find(String service, String primitive, StepReport step) {
    String mark = IneligibilityAttribute.of(primitive);
    List<String> marked = new ArrayList<>();
    List<String> eligible = new ArrayList<>();
    for (NodeConfig node : step.configuration().nodes()) {
      boolean isMarked = SettingSet.combine(node.attributes()).containsKey(mark);
      (isMarked ? marked : eligible).add(node.name());
    }
    if (marked.isEmpty() || eligible.isEmpty()) {
      return Optional.empty();
    }
    Map<String, Role> roles = SimulatedMachines.rolesByMachine(step.servicesAfter(), primitive);
    if (roles.containsValue(Role.PROMOTED)
        || LastingOutageCause.usableNodes(step).stream().anyMatch(eligible::contains)) {
      return Optional.empty();
    }
    Optional<String> running = marked.stream().filter(roles::containsKey).findFirst();
    String standby = running.orElse(marked.get(0));
    String cause =
        "%s is marked as not eligible, because it may lack data of %s, so %s is not promoted there, %s"
            .formatted(
                standby,
                String.join(" and ", eligible),
                primitive,
                running.isPresent() ? "although it runs" : "even when it runs again");
    String remedy =
        "bring %s back; to accept the loss instead, run `drover resource accept-data %s %s`"
            .formatted(String.join(" or ", eligible), primitive, standby);
    return Optional.of(new Outage(service, null, cause, remedy, false));
  }
}
