package dev.drover.scheduler.facts;

import dev.drover.model.AgentId;
import dev.drover.model.ResourceKind;
import dev.drover.model.config.ImpliedResourceOptions;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.ResourceConfig.GuestNodeConfig;
import dev.drover.model.config.ResourceConfig.OperationConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.model.task.Task;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Creates the connection resources that guest nodes and bundles imply. */
final class ImpliedConnections {
  private static final AgentId REMOTE_AGENT = new AgentId("ocf", "pacemaker", "remote");

  private ImpliedConnections() {}

  /**
   * Creates the connection to a guest node.
   *
   * @param launcher the resource that the guest node runs in
   */
  static ResourceConfig createForGuestNode(GuestNodeConfig guest, String launcher) {
    return createPrimitive(
        guest.node(),
        REMOTE_AGENT,
        ImpliedResourceOptions.forConnection(launcher, guest.migratable(), guest.managed()),
        createParameters(guest.address(), guest.port()),
        List.of(),
        List.of(
            createMonitor(guest.node(), guest.monitorInterval()),
            createOperation(guest.node(), Task.START.text(), "0", guest.timeout())));
  }

  /** Creates the connection to the guest node in a bundle's container. */
  static ResourceConfig createForReplica(
      String node, String container, String address, String port) {
    return createPrimitive(
        node,
        REMOTE_AGENT,
        ImpliedResourceOptions.forConnection(container, null, null),
        createParameters(address, port),
        List.of(),
        List.of(createMonitor(node, GuestNodeConfig.DEFAULT_MONITOR_INTERVAL)));
  }

  private static Map<String, String> createParameters(
      @Nullable String address, @Nullable String port) {
    Map<String, String> parameters = new LinkedHashMap<>();
    parameters.put("addr", address);
    parameters.put("port", port);
    parameters.values().removeIf(Objects::isNull);
    return parameters;
  }

  private static OperationConfig createMonitor(String node, String interval) {
    return createOperation(node, Task.MONITOR.text(), interval, "30s");
  }

  /** Creates a primitive with one set of meta options and one set of parameters. */
  static ResourceConfig createPrimitive(
      String id,
      AgentId agent,
      Map<String, String> meta,
      Map<String, String> parameters,
      List<SettingSet> utilization,
      List<OperationConfig> operations) {
    return new ResourceConfig(
        id,
        ResourceKind.PRIMITIVE,
        agent,
        null,
        List.of(SettingSet.unconditional(id + "-meta_attributes", meta)),
        List.of(SettingSet.unconditional(id + "-instance_attributes", parameters)),
        utilization,
        operations,
        List.of(),
        null);
  }

  static OperationConfig createOperation(
      String resource, String name, String interval, @Nullable String timeout) {
    return OperationConfig.of(resource + "-" + name + "-" + interval, name, interval, timeout);
  }
}
