package dev.drover.scheduler.facts;

import dev.drover.model.AgentId;
import dev.drover.model.ResourceKind;
import dev.drover.model.config.ContainerConfig;
import dev.drover.model.config.ContainerConfig.BundleCloneOptions;
import dev.drover.model.config.ImpliedResourceOptions;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.model.fact.BundleReplica;
import dev.drover.model.fact.CloneOptions;
import dev.drover.model.fact.ValueParser;
import dev.drover.model.plan.ResourceAssessment.BundleAssessment;
import dev.drover.model.status.InstanceName;
import dev.drover.model.task.Task;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Expands a bundle into the resources it implies. Each replica has a container, an address if the
 * bundle has an address range, and a connection to the container. One clone contains the bundled
 * resource.
 */
final class BundleExpansion {
  private static final int MAX_OCTET = 255;

  /** The last octet that a host has in a network of 256 addresses. */
  private static final int MAX_HOST_OCTET = 254;

  private final ResourceConfig bundle;
  private final ContainerConfig container;
  private final int promotedMax;
  private final int replicaCount;
  private final int replicasPerHost;
  private final List<@Nullable String> addresses = new ArrayList<>();
  private final List<BundleReplica> replicas = new ArrayList<>();
  private final List<ResourceConfig> members = new ArrayList<>();

  BundleExpansion(ResourceConfig bundle, ContainerConfig container, Set<String> usedNames) {
    this.bundle = bundle;
    this.container = container;
    this.promotedMax = container.promotedMax();
    this.replicaCount = container.replicas();
    boolean usesHostPorts = container.firstAddress() == null && container.hasControlPort();
    this.replicasPerHost = usesHostPorts ? 1 : container.replicasPerHost();
    addAddresses();
    for (int i = 0; i < replicaCount; i++) {
      addReplica(i, usedNames);
    }
    if (bundledResource() != null) {
      members.add(createBundledClone(bundledResource()));
    }
  }

  /** Returns the bundle with all implied resources as members. */
  ResourceConfig toExpandedConfig() {
    return bundle.with(bundle.meta(), bundle.utilization(), members);
  }

  /**
   * Returns whether the cluster can connect to the containers, by an address or by a port of the
   * host.
   */
  boolean isReachable() {
    return container.firstAddress() != null || container.hasControlPort();
  }

  List<BundleReplica> replicas() {
    return replicas;
  }

  BundleAssessment assessment() {
    List<BundleAssessment.Replica> assessments = new ArrayList<>();
    for (BundleReplica replica : replicas) {
      int number = assessments.size();
      assessments.add(
          new BundleAssessment.Replica(
              number,
              addresses.get(number),
              nullIfEmpty(replica.address()),
              replica.container(),
              nullIfEmpty(replica.connection()),
              nullIfEmpty(replica.service())));
    }
    return new BundleAssessment(Objects.requireNonNullElse(container.image(), ""), assessments);
  }

  private static @Nullable String nullIfEmpty(String name) {
    return name.isEmpty() ? null : name;
  }

  /** Returns how many containers may run, and how they relate. */
  CloneOptions cloneOptions(BundleCloneOptions options) {
    return new CloneOptions(
        bundle.id(),
        replicaCount,
        replicasPerHost,
        promotedMax,
        promotedMax > 0 ? 1 : 0,
        0,
        replicasPerHost > 1,
        promotedMax > 0,
        options.interleave(),
        false,
        options.sendsNotifications());
  }

  private @Nullable ResourceConfig bundledResource() {
    return bundle.members().isEmpty() ? null : bundle.members().get(0);
  }

  private void addAddresses() {
    String next = container.firstAddress();
    for (int i = 0; i < replicaCount; i++) {
      addresses.add(next);
      next = next == null ? null : nextAddress(next);
    }
  }

  /** Returns the next IPv4 address, or null if there is none. */
  private static @Nullable String nextAddress(String address) {
    String[] octets = address.split("\\.", -1);
    if (octets.length != 4) {
      return null;
    }
    long third = ValueParser.parseLong(octets[2], -1);
    long last = ValueParser.parseLong(octets[3], -1);
    boolean carries = last >= MAX_HOST_OCTET;
    boolean overflows = third > MAX_OCTET || (carries && third == MAX_OCTET);
    if (third < 0 || last < 0 || overflows) {
      return null;
    }
    return "%s.%s.%s.%s"
        .formatted(octets[0], octets[1], carries ? third + 1 : third, carries ? 1 : last + 1);
  }

  private void addReplica(int number, Set<String> usedNames) {
    String containerId = bundle.id() + "-" + container.engine() + "-" + number;
    ResourceConfig bundledResource = bundledResource();
    members.add(
        ImpliedConnections.createPrimitive(
            containerId,
            new AgentId("ocf", "heartbeat", container.engine()),
            Map.of(),
            new ContainerParameters(bundle.id(), container, bundledResource != null, addresses)
                .forReplica(number),
            bundledResource == null ? List.of() : bundledResource.utilization(),
            List.of(
                ImpliedConnections.createOperation(
                    containerId, Task.MONITOR.text(), "60s", null))));
    String ip = addresses.get(number);
    String address = ip == null ? "" : addAddress(ip);
    if (bundledResource == null || !isReachable()) {
      replicas.add(new BundleReplica(bundle.id(), containerId, address, "", ""));
      return;
    }
    String guestNode = bundle.id() + "-" + number;
    if (!usedNames.add(guestNode)) {
      guestNode = "pcmk-internal-" + bundledResource.id() + "-remote-" + number;
    }
    members.add(
        ImpliedConnections.createForReplica(
            guestNode, containerId, ip == null ? "#uname" : ip, container.controlPort()));
    replicas.add(
        new BundleReplica(
            bundle.id(),
            containerId,
            address,
            guestNode,
            InstanceName.of(bundledResource.id(), number)));
  }

  private String addAddress(String ip) {
    String id = (bundle.id() + "-ip-" + ip).replace(':', '.');
    Map<String, String> parameters = new LinkedHashMap<>();
    parameters.put("ip", ip);
    String nic = container.hostInterface();
    if (nic != null) {
      parameters.put("nic", nic);
    }
    parameters.put("cidr_netmask", container.hostNetmask());
    members.add(
        ImpliedConnections.createPrimitive(
            id,
            new AgentId("ocf", "heartbeat", "IPaddr2"),
            Map.of(),
            parameters,
            List.of(),
            List.of(ImpliedConnections.createOperation(id, Task.MONITOR.text(), "60s", null))));
    return id;
  }

  /**
   * Creates a clone of the bundled resource. Its utilization is left out, because it counts for the
   * container.
   */
  private ResourceConfig createBundledClone(ResourceConfig bundledResource) {
    Map<String, String> meta = new LinkedHashMap<>();
    meta.putAll(
        ImpliedResourceOptions.forClone(replicaCount, replicasPerHost, replicasPerHost > 1));
    meta.putAll(ImpliedResourceOptions.forBundledClone(bundledResource, promotedMax));
    ResourceConfig member =
        bundledResource.with(bundledResource.meta(), List.of(), bundledResource.members());
    String id = container.cloneName(bundle.id());
    return new ResourceConfig(
        id,
        ResourceKind.CLONE,
        null,
        null,
        List.of(SettingSet.unconditional(id + "-meta", meta)),
        List.of(),
        List.of(),
        List.of(),
        List.of(member),
        null);
  }
}
