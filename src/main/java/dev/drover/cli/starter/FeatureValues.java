package dev.drover.cli.starter;

import dev.drover.model.config.Configuration;
import dev.drover.model.config.FencingTargetOptions;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SettingSet;
import java.nio.file.Path;
import java.util.List;

/** Tells the template of a feature about the whole cluster file that it tests. */
final class FeatureValues {
  private FeatureValues() {}

  /**
   * Adds the values.
   *
   * @param nodes the nodes that may run the service
   */
  static void addTo(
      TemplateValues values, Path file, Configuration configuration, List<String> nodes) {
    values.put("file", String.valueOf(file.getFileName()));
    for (String node : nodes) {
      values.addRow("each-node").put("node", node);
      List<String> devices =
          FencingTargetOptions.allOf(configuration).stream()
              .filter(device -> device.mayFence(node))
              .map(FencingTargetOptions::id)
              .toList();
      if (!devices.isEmpty() && values.has("fencing")) {
        values.addRow("fenced-nodes").put("node", node).putList("devices", devices);
      }
    }
    configuration.resources().stream()
        .filter(each -> ResourceConfig.isPromotable(SettingSet.combine(each.meta())))
        .flatMap(ResourceConfig::selfAndDescendants)
        .filter(each -> each.agent() != null && each.agent().standard().equals("ocf"))
        .forEach(each ->
            values.addRow("scores").put("resource", each.id()).put("score", "master-" + each.id()));
  }
}
