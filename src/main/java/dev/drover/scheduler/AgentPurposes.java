package dev.drover.scheduler;

import dev.drover.model.fact.ConfiguredAgent;
import dev.drover.model.fact.ServicePart.Purpose;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Tells from the name and the parameters of an agent what it provides, and which paths it uses. */
final class AgentPurposes {
  private static final Set<String> VOLUMES =
      Set.of("LVM", "LVM-activate", "Raid1", "mdraid", "ZFS", "crypt", "iscsi", "vdo-vol", "drbd");

  private static final Pattern AUXILIARIES =
      Pattern.compile(
          "(?i).*(drbd|iscsid|open-iscsi|multipath|lvm|evms|cryptsetup|zfs|raid|rbd|persist|reservation).*"
              + "|sfex|controld|o2cb|portblock|MailTo|Delay|Dummy|Stateful|ClusterMon|SysInfo|attribute|pingd?|ethmonitor|iface-.*|gcp-pd-move|openstack-.*");

  private static final int MAX_PATH_DEPTH = 32;

  private AgentPurposes() {}

  static Purpose of(ConfiguredAgent agent) {
    if (agent.type().equals("Filesystem") || agent.type().endsWith(".mount")) {
      return Purpose.MOUNT;
    }
    if (VOLUMES.contains(agent.type())) {
      return Purpose.VOLUME;
    }
    if (agent.isAddress()) {
      return Purpose.ADDRESS;
    }
    return agent.reportsHealth() || AUXILIARIES.matcher(agent.type()).matches()
        ? Purpose.AUXILIARY
        : Purpose.APPLICATION;
  }

  /**
   * Returns the directory or device that exists only while the agent runs; empty if it is not
   * known.
   */
  static String providedPath(ConfiguredAgent agent) {
    String path =
        switch (agent.type()) {
          case "Filesystem" -> agent.parameter("directory");
          case "LVM" -> below("/dev/", agent.parameter("volgrpname"));
          case "LVM-activate" ->
              below(below("/dev/", agent.parameter("vgname")), "/" + agent.parameter("lvname"));
          case "Raid1" -> agent.parameter("raiddev");
          case "mdraid" -> agent.parameter("md_dev");
          case "crypt" -> below("/dev/mapper/", agent.parameter("crypt_dev"));
          default -> mountPointOfUnit(agent.type());
        };
    return path.replaceFirst("/$", "");
  }

  private static String below(String directory, String name) {
    return directory.isEmpty() || name.isEmpty() ? "" : directory + name;
  }

  private static String mountPointOfUnit(String unit) {
    return unit.endsWith(".mount")
        ? "/" + unit.substring(0, unit.lastIndexOf('.')).replace('-', '/')
        : "";
  }

  /** Returns the paths that the agent probably opens. */
  static Stream<String> usedPaths(ConfiguredAgent agent) {
    String program = agent.type().replaceFirst("(@.*|\\.service)$", "");
    return Stream.concat(
        agent.parameters().values().stream()
            .filter(value -> value.startsWith("/"))
            .flatMap(
                path ->
                    Stream.of(path, path.replaceFirst("^/dev/mapper/(\\w+)-(\\w+)$", "/dev/$1/$2")))
            .flatMap(AgentPurposes::selfAndParents),
        Stream.of("/var/lib/" + program, "/srv/" + program));
  }

  private static Stream<String> selfAndParents(String path) {
    return Stream.iterate(
            path, each -> !each.isEmpty(), each -> each.substring(0, each.lastIndexOf('/')))
        .limit(MAX_PATH_DEPTH);
  }
}
