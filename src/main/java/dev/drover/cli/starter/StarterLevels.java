package dev.drover.cli.starter;

import dev.drover.cli.common.UsageException;
import dev.drover.model.config.Configuration.FencingLevel;
import dev.drover.model.fact.FenceAgentKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Arranges the fencing devices of one node in levels. */
final class StarterLevels {
  private final String node;
  private final List<StarterDevice> devices;
  private final NavigableMap<Integer, List<StarterDevice>> levels = new TreeMap<>();

  StarterLevels(String node, List<StarterDevice> devices) {
    this.node = node;
    this.devices = devices;
    for (StarterDevice device : devices) {
      if (device.level() != StarterDevice.EVERY_LEVEL) {
        levels.put(device.level(), membersOf(device.level()));
      }
    }
  }

  /** A heuristic comes first, because it decides whether the other devices are used. */
  private List<StarterDevice> membersOf(int level) {
    return devices.stream()
        .filter(device -> device.level() == level || device.level() == StarterDevice.EVERY_LEVEL)
        .sorted(Comparator.comparing(device -> device.kind() != FenceAgentKind.HEURISTIC))
        .toList();
  }

  /** Rejects a level that would fence nothing. */
  void check() {
    List<List<StarterDevice>> groups = new ArrayList<>(levels.values());
    groups.add(devices);
    for (List<StarterDevice> group : groups) {
      if (!group.isEmpty() && group.stream().allMatch(device -> device.kind().onlyObserves())) {
        throw new UsageException(
            "found %1$s alone in a fencing level of `%2$s`, expected also a device that fences, because this agent turns nothing off%nhint: remove it, or give it the same `level=N` as a device such as `--ipmi %2$s=USER@HOST`"
                .formatted(group.get(0).agent(), node));
      }
    }
  }

  /** Adds the levels, unless the node has only one way to be fenced. */
  void addTo(TemplateValues values, boolean hasWatchdog) {
    if (devices.isEmpty() || (devices.size() == 1 && !hasWatchdog)) {
      return;
    }
    levels.forEach((level, members) ->
        addLevel(values, level, members.stream().map(StarterDevice::name).toList()));
    if (hasWatchdog) {
      addLevel(values, levels.lastKey() + 1, List.of(FencingLevel.WATCHDOG));
    }
  }

  private void addLevel(TemplateValues values, int level, List<String> names) {
    values
        .addRow("levels")
        .put("node", node)
        .put("level", String.valueOf(level))
        .putList("devices", names);
  }
}
