package dev.drover.scheduler.judge;

import dev.drover.scheduler.judge.Cluster.Location;
import dev.drover.scheduler.judge.Cluster.Role;
import dev.drover.scheduler.judge.Resource.Kind;
import dev.drover.scheduler.judge.Resource.Service;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The options and attributes of a generated cluster, which both file formats spell alike. */
final class Settings {
  private Settings() {}

  static Map<String, String> of(Resource resource) {
    Map<String, String> options = new LinkedHashMap<>();
    options.put("resource-stickiness", Cluster.scoreText(resource.stickiness));
    if (resource.priority != 0) {
      options.put("priority", Integer.toString(resource.priority));
    }
    if (!resource.isCritical()) {
      options.put("critical", "false");
    }
    if (resource.migratesLive) {
      options.put("allow-migrate", "true");
    }
    if (resource.isClone()) {
      options.put("clone-max", Integer.toString(resource.maxInstances));
      options.put("interleave", "true");
    }
    if (resource.isPromotable()) {
      options.put("promotable", "true");
    }
    if (resource.kind == Kind.UNIQUE_CLONE) {
      options.put("globally-unique", "true");
      options.put("clone-node-max", Integer.toString(resource.maxInstancesPerNode));
    }
    return options;
  }

  static Map<String, String> ofMember(Service member) {
    return member.isCritical ? Map.of() : Map.of("critical", "false");
  }

  static Map<String, String> promotionScoresOn(Cluster cluster, String node) {
    Map<String, String> attributes = new LinkedHashMap<>();
    for (Resource resource : cluster.resources) {
      Integer score = resource.promotionScores.get(node);
      if (score != null) {
        attributes.put("master-" + resource.first().id, score.toString());
      }
    }
    return attributes;
  }

  /** Adds the locations that the fencing device needs in an opt-in cluster. */
  static List<Location> withDevice(Cluster cluster, List<Location> locations) {
    List<Location> all = new ArrayList<>(locations);
    if (cluster.isOptIn) {
      cluster.nodes.forEach(
          node -> all.add(new Location(Cluster.FENCING_DEVICE, Role.ANY, node, 0)));
    }
    return all;
  }
}
