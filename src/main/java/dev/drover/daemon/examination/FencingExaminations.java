package dev.drover.daemon.examination;

import dev.drover.daemon.execution.FencingService;
import dev.drover.devices.FencingTopology;
import dev.drover.model.config.FencingTargetOptions;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.fact.ExaminationKind;
import dev.drover.model.plan.Examination;
import dev.drover.model.plan.FencingDeviceAccess;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.ExaminationSubject;
import dev.drover.scheduler.conditions.ConditionContext;
import dev.drover.scheduler.conditions.SettingResolver;
import dev.drover.scheduler.facts.FencingTopologyBuilder;
import dev.drover.transport.peer.SiteConfiguration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Lists what a member examines of its way to fence the other nodes. */
final class FencingExaminations {
  /** Limits the calls of devices in a cluster with many worker nodes. */
  private static final int MAX_DEVICE_EXAMINATIONS = 16;

  private final ClusterState state;
  private final SiteConfiguration site;
  private final FencingDeviceAccess access;
  private final Instant now;

  FencingExaminations(
      ClusterState state, SiteConfiguration site, FencingDeviceAccess access, Instant now) {
    this.state = state;
    this.site = site;
    this.access = access;
    this.now = now;
  }

  /** Returns the examinations of a node; none unless it is a member. */
  List<Examination> plan(String node, List<String> onlineNodes) {
    if (site.member(node).isEmpty()) {
      return List.of();
    }
    List<Examination> all = new ArrayList<>();
    if (site.members().size() == 2) {
      all.add(Examination.of(new ExaminationSubject(ExaminationKind.REACH, "", "")));
    }
    if (FencingService.isEnabled(state.configuration(), now)) {
      FencingTopology topology = FencingTopologyBuilder.build(state, now);
      onlineNodes.stream()
          .filter(target -> !target.equals(node))
          .sorted(Comparator.comparing(target -> site.member(target).isEmpty()))
          .flatMap(target ->
              devicesFor(node, target, topology.levelsFor(target))
                  .map(device -> create(device, target)))
          .limit(MAX_DEVICE_EXAMINATIONS)
          .forEach(all::add);
    }
    return all;
  }

  private Stream<ResourceConfig> devicesFor(
      String member, String target, List<List<String>> levels) {
    Set<String> excluded = access.excludedDevices(member, target);
    return state
        .configuration()
        .allResources()
        .filter(each -> each.agent() != null && each.agent().isFenceDevice())
        .filter(device ->
            !excluded.contains(device.id()) && FencingTargetOptions.of(device).mayFence(target))
        .filter(device ->
            levels.isEmpty() || levels.stream().anyMatch(level -> level.contains(device.id())));
  }

  private Examination create(ResourceConfig device, String target) {
    return new Examination(
        new ExaminationSubject(ExaminationKind.FENCING, device.id(), target),
        device.agent(),
        SettingResolver.resolve(
            device.parameters(), ConditionContext.atTime(now).withAgent(device.agent())),
        Map.of());
  }
}
