package dev.drover.scheduler.judge;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A primitive, group or clone of a generated cluster. It changes only while it is generated. */
final class Resource {
  enum Kind {
    PRIMITIVE,
    GROUP,
    CLONE,
    UNIQUE_CLONE,
    PROMOTABLE_CLONE
  }

  /** What an agent runs: a primitive on its own, in a group or in a clone. */
  static final class Service {
    final String id;
    final Resource resource;

    /** The capacity that each instance uses. */
    int load;

    boolean isCritical = true;

    private Service(String id, Resource resource) {
      this.id = id;
      this.resource = resource;
    }

    int priority() {
      return resource.priority;
    }

    @Override
    public String toString() {
      return id;
    }
  }

  final String id;
  final Kind kind;
  final List<Service> services;

  /** The scores that the agent reports. */
  final Map<String, Integer> promotionScores = new TreeMap<>();

  int priority;
  int stickiness;
  int maxInstances = 1;
  int maxInstancesPerNode = 1;
  boolean migratesLive;

  Resource(String id, Kind kind, List<String> serviceIds) {
    this.id = id;
    this.kind = kind;
    services = serviceIds.stream().map(serviceId -> new Service(serviceId, this)).toList();
  }

  Service first() {
    return services.get(0);
  }

  Service last() {
    return services.get(services.size() - 1);
  }

  /** Without a score of the agent, only a location for the role permits a promotion. */
  int promotionScore(String node) {
    return promotionScores.getOrDefault(node, -1);
  }

  boolean isClone() {
    return kind != Kind.PRIMITIVE && kind != Kind.GROUP;
  }

  boolean isPromotable() {
    return kind == Kind.PROMOTABLE_CLONE;
  }

  boolean isCritical() {
    return first().isCritical;
  }

  @Override
  public String toString() {
    return id;
  }
}
