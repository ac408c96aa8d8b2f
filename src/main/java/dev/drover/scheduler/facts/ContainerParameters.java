package dev.drover.scheduler.facts;

import dev.drover.model.config.ContainerConfig;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * Builds the agent parameters of a bundle's containers. They must equal those of Pacemaker exactly,
 * because a running container restarts if they change.
 *
 * @param hasBundledResource whether a resource runs in the containers
 * @param addresses the address of each replica, or null for none
 */
record ContainerParameters(
    String bundle,
    ContainerConfig container,
    boolean hasBundledResource,
    List<@Nullable String> addresses) {
  private static final String AUTHENTICATION_KEY = "/etc/pacemaker/authkey";
  private static final String LOG_FOLDER = "/var/log/pacemaker/bundles";
  private static final String LOG_FOLDER_IN_CONTAINER = "/var/log";
  private static final String REMOTE_DAEMON = "/usr/sbin/pacemaker-remoted";

  /** Returns the parameters of one replica's container. */
  Map<String, String> forReplica(int replica) {
    Map<String, String> parameters = new LinkedHashMap<>();
    parameters.put("image", container.image());
    parameters.put("allow_pull", "true");
    parameters.put("force_kill", "false");
    parameters.put("reuse", "false");
    parameters.put("run_opts", runOptions(replica));
    parameters.put("mount_points", mountPoints(replica));
    String command = container.command();
    parameters.put("run_cmd", command != null || !hasBundledResource ? command : REMOTE_DAEMON);
    parameters.put("monitor_cmd", "/bin/true");
    parameters.values().removeIf(Objects::isNull);
    return parameters;
  }

  private String runOptions(int replica) {
    StringBuilder options = new StringBuilder();
    if (container.engine().equals("docker")) {
      options.append(" --restart=no");
    }
    if (container.firstAddress() != null) {
      options.append(" -h ").append(bundle).append('-').append(replica);
    }
    options.append(" -e PCMK_stderr=1");
    String network = container.engineNetwork();
    if (network != null) {
      options.append(" --net=").append(network);
    }
    String controlPort = container.controlPort();
    options.append(" -e PCMK_remote_port=").append(controlPort);
    boolean mountsLogFolder = true;
    for (ContainerConfig.StorageMapping mount : container.mounts()) {
      String source = sourcePath(mount, replica);
      String target = mount.target();
      if (source != null && target != null) {
        options.append(" -v ").append(source).append(':').append(target);
        if (mount.options() != null) {
          options.append(':').append(mount.options());
        }
        mountsLogFolder &= !target.equals(LOG_FOLDER_IN_CONTAINER);
      }
    }
    if (hasBundledResource) {
      options.append(" -v ").append(AUTHENTICATION_KEY).append(':').append(AUTHENTICATION_KEY);
      if (mountsLogFolder) {
        options
            .append(" -v ")
            .append(replicaFolder(LOG_FOLDER, replica))
            .append(':')
            .append(LOG_FOLDER_IN_CONTAINER);
      }
    }
    String ip = addresses.get(replica);
    for (ContainerConfig.PortMapping port : container.mappedPorts()) {
      if (port.hostPort() != null && !port.hostPort().isEmpty() && port.containerPort() != null) {
        addPortMapping(options, ip, network, port.hostPort(), port.containerPort());
      }
    }
    if (hasBundledResource) {
      addPortMapping(options, ip, network, controlPort, controlPort);
    }
    if (container.engineOptions() != null) {
      options.append(' ').append(container.engineOptions());
    }
    options.append(' ').append(hostEntries());
    return options.toString();
  }

  private static void addPortMapping(
      StringBuilder options,
      @Nullable String ip,
      @Nullable String network,
      String port,
      String target) {
    if (ip != null) {
      options.append(" -p ").append(ip).append(':').append(port).append(':').append(target);
    } else if (!"host".equals(network)) {
      options.append(" -p ").append(port).append(':').append(target);
    }
  }

  /** Returns the options that make all replicas known to each other by name. */
  private String hostEntries() {
    boolean usesAddHost = container.addsHostEntries();
    StringBuilder hosts = new StringBuilder();
    for (int i = 0; i < addresses.size(); i++) {
      String ip = addresses.get(i);
      if (ip != null) {
        String name = bundle + "-" + i;
        hosts.append(
            usesAddHost ? " --add-host=" + name + ":" + ip : " --hosts-entry=" + ip + "=" + name);
      }
    }
    return hosts.toString();
  }

  private @Nullable String sourcePath(ContainerConfig.StorageMapping mount, int replica) {
    String parentFolder = mount.root();
    if (mount.source() != null) {
      return mount.source();
    }
    return parentFolder == null ? null : replicaFolder(parentFolder, replica);
  }

  private String replicaFolder(String parentFolder, int replica) {
    return parentFolder + "/" + bundle + "-" + replica;
  }

  /** Returns the directories that must exist before the container starts. */
  private String mountPoints(int replica) {
    StringJoiner mountPoints = new StringJoiner(",");
    boolean mountsLogFolder = true;
    for (ContainerConfig.StorageMapping mount : container.mounts()) {
      if (mount.target() == null) {
        continue;
      }
      mountsLogFolder &= !mount.target().equals(LOG_FOLDER_IN_CONTAINER);
      if (mount.source() == null && mount.root() != null) {
        mountPoints.add(replicaFolder(mount.root(), replica));
      }
    }
    if (hasBundledResource && mountsLogFolder) {
      mountPoints.add(replicaFolder(LOG_FOLDER, replica));
    }
    return mountPoints.toString();
  }
}
