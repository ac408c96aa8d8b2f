package dev.drover.transport.peer;

import dev.drover.format.Prose;
import dev.drover.format.yaml.MapReader;
import dev.drover.format.yaml.ProblemCollector;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNode.TextPosition;
import dev.drover.model.DurationFormat;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads the paths, timeouts, agent directories and metrics address of a site file. */
final class SitePathAndTimeoutReader {
  private static final int MAX_FOLDERS = 16;
  private static final int MAX_TIMEOUT_MS = (int) SiteConfiguration.Timeouts.MAX.toMillis();
  private static final Duration MIN_PROCESS_CHECK_INTERVAL = Duration.ofMillis(10);

  private final ProblemCollector problemCollector;

  /** Directory to which paths are relative. */
  private final Path folder;

  SitePathAndTimeoutReader(ProblemCollector problemCollector, Path folder) {
    this.problemCollector = problemCollector;
    this.folder = folder;
  }

  SiteConfiguration.TlsFiles readTlsFiles(@Nullable YamlNode node) {
    MapReader mapReader = open(node, "tls", List.of("authority", "certificate", "key"));
    return new SiteConfiguration.TlsFiles(
        readPath(mapReader, "authority", Path.of("authority.pem")),
        readPath(mapReader, "certificate", Path.of("node.pem")),
        readPath(mapReader, "key", Path.of("node.key")));
  }

  SiteConfiguration.Heartbeat readHeartbeat(@Nullable YamlNode node) {
    MapReader mapReader = open(node, "heartbeat", List.of("interval", "missed"));
    SiteConfiguration.Heartbeat defaults = SiteConfiguration.Heartbeat.DEFAULT;
    return new SiteConfiguration.Heartbeat(
        readDuration(mapReader, "interval", 10, 10_000, defaults.interval()),
        mapReader.integer("missed", 2, 100, defaults.missed()));
  }

  SiteConfiguration.ElectionTimeout readElectionTimeout(@Nullable YamlNode node) {
    MapReader mapReader = open(node, "election", List.of("min", "max"));
    SiteConfiguration.ElectionTimeout defaults = SiteConfiguration.ElectionTimeout.DEFAULT;
    Duration min = readDuration(mapReader, "min", 100, 60_000, defaults.min());
    Duration max = readDuration(mapReader, "max", 100, 60_000, defaults.max());
    if (max.compareTo(min) <= 0) {
      problemCollector.add(
          mapReader.position(),
          new Prose("min " + DurationFormat.format(min) + ", max " + DurationFormat.format(max)),
          "a max that is longer than min",
          null);
    }
    return new SiteConfiguration.ElectionTimeout(min, max);
  }

  SiteConfiguration.Timeouts readTimeouts(@Nullable YamlNode node) {
    MapReader mapReader =
        open(node, "grace-periods", List.of("restart", "hang", "boot", "machine"));
    SiteConfiguration.Timeouts defaults = SiteConfiguration.Timeouts.DEFAULT;
    return new SiteConfiguration.Timeouts(
        readDuration(mapReader, "restart", 0, MAX_TIMEOUT_MS, defaults.restart()),
        readDuration(mapReader, "hang", 0, MAX_TIMEOUT_MS, defaults.unresponsive()),
        readDuration(mapReader, "boot", 1_000, MAX_TIMEOUT_MS, defaults.boot()),
        readDuration(mapReader, "machine", 0, MAX_TIMEOUT_MS, defaults.machine()));
  }

  SiteConfiguration.ResourceAgents readResourceAgents(@Nullable YamlNode node) {
    MapReader mapReader =
        open(
            node,
            "resource-agents",
            List.of("ocf", "init-scripts", "fence", "max-concurrent", "watch"));
    SiteConfiguration.ResourceAgents defaults = SiteConfiguration.ResourceAgents.DEFAULT;
    List<Path> fenceAgentFolders =
        mapReader.texts("fence").stream().map(text -> readPath(text, folder)).toList();
    if (fenceAgentFolders.size() > MAX_FOLDERS) {
      problemCollector.add(
          mapReader.valuePosition("fence"),
          new Prose(fenceAgentFolders.size() + " directories"),
          "at most " + MAX_FOLDERS,
          null);
    }
    return new SiteConfiguration.ResourceAgents(
        readPath(mapReader, "ocf", defaults.ocfFolder()),
        readPath(mapReader, "init-scripts", defaults.initScriptFolder()),
        mapReader.hasKey("fence") ? fenceAgentFolders : defaults.fenceAgentFolders(),
        mapReader.integer("max-concurrent", 1, 100, defaults.maxConcurrent()),
        readProcessCheckInterval(mapReader, defaults.processCheckInterval()));
  }

  /** Reads where the daemon answers monitoring programs; null if it does not. */
  @Nullable Address readMetricsAddress(@Nullable YamlNode node) {
    if (node instanceof YamlNode.Scalar text) {
      if (!text.value().equals("off")) {
        problemCollector.add(text, "`off`, or a map with an `address`");
      }
      return null;
    }
    return AddressReader.readOne(
        open(node, "metrics", List.of("address")),
        "address",
        SiteConfiguration.DEFAULT_METRICS_ADDRESS,
        problemCollector);
  }

  SiteConfiguration.RecordingLimits readRecordingLimits(@Nullable YamlNode node) {
    if (node instanceof YamlNode.Scalar text) {
      if (!text.value().equals("off")) {
        problemCollector.add(text, "`off`, or a map with `max-count` and `max-megabytes`");
      }
      return SiteConfiguration.RecordingLimits.OFF;
    }
    MapReader mapReader = open(node, "recordings", List.of("max-count", "max-megabytes"));
    SiteConfiguration.RecordingLimits defaults = SiteConfiguration.RecordingLimits.DEFAULT;
    return new SiteConfiguration.RecordingLimits(
        mapReader.integer("max-count", 1, 10_000, defaults.maxCount()),
        mapReader.integer("max-megabytes", 1, 10_000, defaults.maxMegabytes()));
  }

  private Duration readProcessCheckInterval(MapReader mapReader, Duration defaults) {
    Duration interval = readDuration(mapReader, "watch", 0, 10_000, defaults);
    if (!interval.isZero() && interval.compareTo(MIN_PROCESS_CHECK_INTERVAL) < 0) {
      problemCollector.add(
          mapReader.requiredNode("watch"),
          "0s, or a time from " + DurationFormat.format(MIN_PROCESS_CHECK_INTERVAL) + " to 10s");
    }
    return interval;
  }

  /** Reads a path, and makes it absolute. */
  Path readPath(MapReader mapReader, String key, Path defaultValue) {
    Path defaults = folder.resolve(defaultValue);
    if (mapReader.node(key) instanceof YamlNode.Scalar text && !text.value().isEmpty()) {
      return readPath(text, defaults);
    }
    if (mapReader.hasKey(key)) {
      problemCollector.add(mapReader.requiredNode(key), "a path");
    }
    return defaults;
  }

  private Path readPath(YamlNode.Scalar text, Path defaultValue) {
    try {
      return folder.resolve(text.value()).normalize();
    } catch (InvalidPathException impossible) {
      problemCollector.add(text, "a path");
      return defaultValue;
    }
  }

  private Duration readDuration(
      MapReader mapReader, String key, int min, int max, Duration defaultValue) {
    Duration value = mapReader.duration(key);
    if (value == null) {
      return defaultValue;
    }
    Duration minimum = Duration.ofMillis(min);
    Duration maximum = Duration.ofMillis(max);
    if (value.compareTo(minimum) < 0 || value.compareTo(maximum) > 0) {
      problemCollector.add(
          mapReader.requiredNode(key),
          "a time from "
              + DurationFormat.format(minimum)
              + " to "
              + DurationFormat.format(maximum));
      return defaultValue;
    }
    return value;
  }

  private MapReader open(@Nullable YamlNode node, String what, List<String> known) {
    YamlNode presentNode = node == null ? new YamlNode.Mapping(Map.of(), TextPosition.START) : node;
    return MapReader.open(
        MapReader.withCurrentKeys(presentNode, SiteFileReader.FORMER_KEYS, problemCollector),
        what,
        known,
        problemCollector);
  }
}
