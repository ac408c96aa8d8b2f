package dev.drover.cli.starter;

import dev.drover.cli.common.UsageException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/** The nodes of a starter, with their fencing devices. */
record StarterMachines(
    List<String> nodes, List<String> witnesses, List<StarterDevice> devices, boolean hasWatchdogs) {
  /**
   * Checks that the machines can form a cluster.
   *
   * @param needsFencing whether even a pair must have devices
   */
  void check(boolean needsFencing) {
    List<String> voters = new ArrayList<>();
    nodes.forEach(node -> voters.add(OptionValues.name("--node", node)));
    witnesses.forEach(witness -> voters.add(OptionValues.name("--witness", witness)));
    Set<String> seen = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    for (String name : voters) {
      if (!seen.add(name)) {
        throw new UsageException("found `" + name + "` twice, expected each node once");
      }
    }
    if (nodes.size() < 2 || voters.size() > 3) {
      throw new UsageException(
          "found the machines `%s`, expected two nodes, two nodes and a witness, or three nodes%nhint: you can add further nodes to the file afterwards"
              .formatted(String.join(", ", voters)));
    }
    for (StarterDevice device : devices) {
      if (!nodes.contains(device.node())) {
        throw UsageException.unknownWord(
            device.node(), "a name of `--node` as the target of a fencing device", nodes);
      }
    }
    nodes.forEach(node -> levelsOf(node).check());
    if (hasWatchdogs && isPair()) {
      throw new UsageException(
          "found `--watchdog` for two machines, expected three, because each of two would wait for the other to reset itself\nhint: add `--witness NAME`");
    }
    if (!hasWatchdogs && (needsFencing || !isPair() || !devices.isEmpty())) {
      nodes.forEach(this::requireDevice);
    }
  }

  private void requireDevice(String node) {
    if (devicesOf(node).isEmpty()) {
      throw new UsageException(
          "found no fencing device for `%1$s`, expected one for each node, because a silent machine may still run the service%nhint: add `--ipmi %1$s=USER@HOST`, or `--fence %1$s=AGENT,NAME=VALUE`; with a witness or a third node, `--watchdog` needs no device"
              .formatted(node));
    }
  }

  boolean isPair() {
    return nodes.size() + witnesses.size() == 2;
  }

  List<Path> secretFiles() {
    return devices.stream().flatMap(device -> device.secretFiles().stream()).toList();
  }

  /**
   * Gives the templates the machines.
   *
   * @param first the node on which the service begins
   */
  void addTo(TemplateValues values, String first) {
    List<String> sorted = nodes.stream().sorted().toList();
    values.putList("nodes", sorted).putList("witnesses", witnesses);
    if (!devicesOf(first).isEmpty()) {
      values.putList("devices-of-first", namesOf(devicesOf(first)));
    }
    if (hasWatchdogs || !devices.isEmpty()) {
      values.setFlag("fencing");
      // Only the first service of a file gets a priority, which decides who survives a split.
      values.setFlag("favoured");
    }
    if (hasWatchdogs) {
      sorted.forEach(node -> values.addRow("watchdogs").put("node", node));
    }
    if (isPair()) {
      values.setFlag("pair");
    }
    for (StarterDevice device : devices) {
      values
          .addRow("devices")
          .put("name", device.name())
          .put("agent", device.agentId().toString())
          .put("node", device.node())
          .putMap("parameters", device.parameters());
    }
    sorted.forEach(node -> levelsOf(node).addTo(values, hasWatchdogs));
  }

  private StarterLevels levelsOf(String node) {
    return new StarterLevels(node, devicesOf(node));
  }

  private List<StarterDevice> devicesOf(String node) {
    return devices.stream().filter(device -> device.node().equals(node)).toList();
  }

  private static List<String> namesOf(List<StarterDevice> selected) {
    return selected.stream().map(StarterDevice::name).toList();
  }
}
