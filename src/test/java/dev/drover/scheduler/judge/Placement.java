package dev.drover.scheduler.judge;

import dev.drover.scheduler.judge.Resource.Service;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Where all services run. As text, it is {@code db=n1*,n2 ip=n1}, with a star for a promotion.
 *
 * @param running the instances of each service that has any, by its name
 */
record Placement(Map<String, Instances> running) {
  static final Placement EMPTY = new Placement(Map.of());

  Instances of(Service service) {
    return running.getOrDefault(service.id, Instances.NONE);
  }

  Placement with(Service service, Instances instances) {
    Map<String, Instances> changed = new HashMap<>(running);
    changed.remove(service.id);
    if (instances.runs()) {
      changed.put(service.id, instances);
    }
    return new Placement(changed);
  }

  /** Adds an instance that a scheduler reports, whose name may end in its number. */
  Placement plus(String instanceName, String node, boolean isPromoted) {
    String service = instanceName.split(":", -1)[0];
    if (service.equals(Cluster.FENCING_DEVICE)) {
      return this;
    }
    Map<String, Instances> changed = new HashMap<>(running);
    changed.put(service, running.getOrDefault(service, Instances.NONE).plus(node, isPromoted));
    return new Placement(changed);
  }

  @Override
  public String toString() {
    return running.isEmpty()
        ? "nothing runs"
        : new TreeMap<>(running)
            .entrySet().stream().map(Object::toString).collect(Collectors.joining(" "));
  }
}
