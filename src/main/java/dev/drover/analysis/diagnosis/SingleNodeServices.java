package dev.drover.analysis.diagnosis;

import dev.drover.executor.local.AutostartFinder;
import dev.drover.model.AgentId;
import dev.drover.model.ResourceKind;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.model.fact.StartsAtBoot;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Finds the services that the cluster runs on one node at a time, so that no node may start them by
 * itself.
 */
public final class SingleNodeServices {
  private SingleNodeServices() {}

  /** Returns the name of each service on its machine, with the name of its resource. */
  public static SortedMap<String, String> find(Configuration configuration) {
    SortedMap<String, String> services = new TreeMap<>();
    configuration.resources().forEach(resource -> addServices(resource, services));
    return services;
  }

  /**
   * Returns those of these services that nodes start at boot.
   *
   * @param enabled the services that each node has reported
   */
  public static List<StartsAtBoot> startedAtBoot(
      Configuration configuration, Map<String, ? extends Collection<String>> enabled) {
    List<StartsAtBoot> facts = new ArrayList<>();
    for (Map.Entry<String, String> service : find(configuration).entrySet()) {
      String command = AutostartFinder.disableCommand(service.getKey());
      new TreeMap<>(enabled)
          .entrySet().stream()
              .filter(node -> node.getValue().contains(service.getKey()))
              .forEach(
                  node -> facts.add(new StartsAtBoot(service.getValue(), node.getKey(), command)));
    }
    return facts;
  }

  private static void addServices(ResourceConfig resource, SortedMap<String, String> services) {
    if (resource.kind() == ResourceKind.CLONE && !hasOneInstance(resource)) {
      return;
    }
    AgentId agent = resource.agent();
    if (agent != null) {
      AutostartFinder.serviceOf(resource.id(), agent, SettingSet.combine(resource.parameters()))
          .ifPresent(service -> services.put(service, resource.id()));
    }
    resource.members().forEach(member -> addServices(member, services));
  }

  private static boolean hasOneInstance(ResourceConfig clone) {
    return "1".equals(SettingSet.combine(clone.meta()).get("clone-max"));
  }
}
