package dev.drover.transport.peer;

import static java.util.Map.entry;

import dev.drover.model.DurationFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.Yaml;

/** Writes the site file of a node, as {@link SiteFileReader} reads it. */
public final class SiteFileWriter {
  private SiteFileWriter() {}

  /** Returns the configuration as YAML. Paths are not changed. */
  public static String write(SiteConfiguration site) {
    DumperOptions options = new DumperOptions();
    options.setDefaultFlowStyle(DumperOptions.FlowStyle.BLOCK);
    options.setSplitLines(false);
    return new Yaml(options).dump(fields(site));
  }

  private static Map<String, Object> fields(SiteConfiguration site) {
    Map<String, Object> members = new LinkedHashMap<>();
    site.members().forEach(member -> members.put(member.name(), fields(member)));
    Map<String, Object> fields =
        orderedMap(
            entry("cluster", site.cluster()),
            entry("node", site.node()),
            entry("role", site.role().text()),
            entry("data", site.dataFolder().toString()),
            entry("members", members),
            entry(
                "tls",
                orderedMap(
                    entry("authority", site.tls().authority().toString()),
                    entry("certificate", site.tls().certificate().toString()),
                    entry("key", site.tls().key().toString()))),
            entry(
                "heartbeat",
                orderedMap(
                    entry("interval", DurationFormat.format(site.heartbeat().interval())),
                    entry("missed", site.heartbeat().missed()))),
            entry(
                "election",
                orderedMap(
                    entry("min", DurationFormat.format(site.electionTimeout().min())),
                    entry("max", DurationFormat.format(site.electionTimeout().max())))),
            entry("resource-agents", fields(site.resourceAgents())));
    // Release 0.2.0 does not know these keys, so they are omitted while they have their defaults.
    if (!site.timeouts().equals(SiteConfiguration.Timeouts.DEFAULT)) {
      Map<String, Object> periods =
          orderedMap(
              entry("restart", DurationFormat.format(site.timeouts().restart())),
              entry("hang", DurationFormat.format(site.timeouts().unresponsive())),
              entry("boot", DurationFormat.format(site.timeouts().boot())));
      if (!site.timeouts().machine().isZero()) {
        periods.put("machine", DurationFormat.format(site.timeouts().machine()));
      }
      fields.put("grace-periods", periods);
    }
    putUnlessEmpty(fields, "reach", site.networkCheckAddresses());
    if (site.watchdogDevice() != null) {
      fields.put("watchdog", site.watchdogDevice().toString());
    }
    putUnlessEmpty(fields, "agents", site.workerNodes());
    SiteConfiguration.RecordingLimits limits = site.recordingLimits();
    if (limits.maxCount() == 0) {
      fields.put("recordings", "off");
    } else if (!limits.equals(SiteConfiguration.RecordingLimits.DEFAULT)) {
      fields.put(
          "recordings",
          orderedMap(
              entry("max-count", limits.maxCount()),
              entry("max-megabytes", limits.maxMegabytes())));
    }
    Address metricsAddress = site.metricsAddress();
    if (metricsAddress == null) {
      fields.put("metrics", "off");
    } else if (!metricsAddress.equals(SiteConfiguration.DEFAULT_METRICS_ADDRESS)) {
      fields.put("metrics", Map.of("address", metricsAddress.toString()));
    }
    return fields;
  }

  private static Map<String, Object> fields(SiteConfiguration.Member member) {
    Map<String, Object> fields = new LinkedHashMap<>();
    putUnlessEmpty(fields, "addresses", member.addresses());
    fields.put("replication", member.replicationAddress().toString());
    if (member.isWitness()) {
      fields.put("witness", true);
    }
    return fields;
  }

  private static Map<String, Object> fields(SiteConfiguration.ResourceAgents agents) {
    Map<String, Object> fields =
        orderedMap(
            entry("ocf", agents.ocfFolder().toString()),
            entry("init-scripts", agents.initScriptFolder().toString()));
    putUnlessEmpty(fields, "fence", agents.fenceAgentFolders());
    if (agents.maxConcurrent() != SiteConfiguration.ResourceAgents.DEFAULT.maxConcurrent()) {
      fields.put("max-concurrent", agents.maxConcurrent());
    }
    fields.put("watch", DurationFormat.format(agents.processCheckInterval()));
    return fields;
  }

  @SafeVarargs
  private static Map<String, Object> orderedMap(Map.Entry<String, ?>... entries) {
    Map<String, Object> map = new LinkedHashMap<>();
    for (Map.Entry<String, ?> entry : entries) {
      map.put(entry.getKey(), entry.getValue());
    }
    return map;
  }

  private static void putUnlessEmpty(Map<String, Object> fields, String name, List<?> values) {
    if (!values.isEmpty()) {
      fields.put(name, values.stream().map(Object::toString).toList());
    }
  }
}
