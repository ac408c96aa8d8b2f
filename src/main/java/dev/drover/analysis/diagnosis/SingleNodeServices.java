package dev.drover.analysis.diagnosis;

import dev.drover.executor.compose.RestartedProjectFinder;
import dev.drover.executor.local.AutostartFinder;
import dev.drover.model.AgentId;
import dev.drover.model.ResourceKind;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.model.fact.StartsAtBoot;
import dev.drover.model.guard.GuardedService;
import dev.drover.model.guard.GuardedUnits;
import dev.drover.model.guard.StartGuard;
import dev.drover.model.status.Autostarts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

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

  /** Returns the Compose projects among these services, by the names of their resources. */
  public static SortedMap<String, GuardedService> projectsIn(Configuration configuration) {
    SortedMap<String, GuardedService> projects = new TreeMap<>();
    find(configuration)
        .forEach((service, resource) -> {
          if (!AutostartFinder.isUnit(service)) {
            AgentId agent = new AgentId("compose", null, service);
            projects.put(resource, new GuardedService(agent, StartGuard.DEFAULT));
          }
        });
    return projects;
  }

  /**
   * Returns those of these services that nodes start at boot, although they guard what they can.
   *
   * @param enabled the services that each node has reported
   */
  public static List<StartsAtBoot> startedAtBoot(
      Configuration configuration, Map<String, Autostarts> enabled) {
    List<StartsAtBoot> facts = new ArrayList<>();
    Map<String, GuardedService> guarded = GuardedUnits.of(configuration);
    for (Map.Entry<String, String> service : find(configuration).entrySet()) {
      String command = AutostartFinder.disableCommand(service.getKey());
      new TreeMap<>(enabled)
          .entrySet().stream()
              .filter(node -> node.getValue().atBoot().contains(service.getKey()))
              .filter(node ->
                  !isPrevented(service.getKey(), guarded.get(service.getValue()), node.getValue()))
              .forEach(
                  node -> facts.add(new StartsAtBoot(service.getValue(), node.getKey(), command)));
    }
    return facts;
  }

  /**
   * Podman before 5.4 cannot remove a restart policy, an init script has no guard, and the guard of
   * an umbrella does not keep its members from starting.
   */
  private static boolean isPrevented(
      String service, @Nullable GuardedService unit, Autostarts found) {
    if (!AutostartFinder.isUnit(service)) {
      return !RestartedProjectFinder.isOfPodman(service);
    }
    return unit != null
        && !found.isUmbrella(service)
        && (unit.agent().standard().equals("systemd") || !found.hasInitScript(service));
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
