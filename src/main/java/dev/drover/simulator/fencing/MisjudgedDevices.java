package dev.drover.simulator.fencing;

import dev.drover.model.AgentId;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.FencingTargetOptions;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.fact.FenceAgentKind;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Finds fencing devices that a simulated pair counts as cutting power, although its daemons would
 * not.
 */
public final class MisjudgedDevices {
  /** Tells how to make the simulation follow the daemons. */
  public static final String HINT =
      "add a witness or a device that cuts power, or give the device the option `provides: unfencing`";

  private MisjudgedDevices() {}

  /**
   * Describes each such device in a sentence without a full stop.
   *
   * @param leavesPower judges an unknown agent by its metadata
   */
  public static List<String> describe(Configuration configuration, Predicate<AgentId> leavesPower) {
    List<String> known =
        FencingTargetOptions.isolating(configuration).stream()
            .map(FencingTargetOptions::id)
            .toList();
    List<String> sentences = new ArrayList<>();
    for (ResourceConfig device : configuration.allResources().toList()) {
      AgentId agent = device.agent();
      if (agent != null
          && agent.isFenceDevice()
          && !known.contains(device.id())
          && FenceAgentKind.of(agent.type()) == FenceAgentKind.UNKNOWN
          && leavesPower.test(agent)) {
        sentences.add(
            "`%s` cuts power in the simulation, but %s cannot reboot a machine, so a real pair does not fail over with it"
                .formatted(device.id(), agent.type()));
      }
    }
    return sentences;
  }
}
