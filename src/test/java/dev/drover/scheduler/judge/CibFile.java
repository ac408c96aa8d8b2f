package dev.drover.scheduler.judge;

import dev.drover.scheduler.judge.Cluster.Colocation;
import dev.drover.scheduler.judge.Cluster.Location;
import dev.drover.scheduler.judge.Cluster.Order;
import dev.drover.scheduler.judge.Cluster.Role;
import dev.drover.scheduler.judge.Resource.Kind;
import dev.drover.scheduler.judge.Resource.Service;
import java.util.Map;
import java.util.TreeMap;

/** Writes the configuration of a generated cluster as a CIB for {@code crm_simulate}. */
final class CibFile {
  static final int MONITOR_SECONDS = 10;
  static final int PROMOTED_MONITOR_SECONDS = 9;

  private final Situation situation;
  private final Cluster cluster;
  private final StringBuilder xml = new StringBuilder();

  private CibFile(Situation situation) {
    this.situation = situation;
    cluster = situation.cluster;
  }

  /** Returns a CIB with the present configuration, and a given status element. */
  static String write(Situation situation, String schema, String status) {
    CibFile file = new CibFile(situation);
    // Without a feature set, fail counts are ignored. This is the one of Pacemaker 2.1.5 in Debian.
    file.add(
        "<cib validate-with='%s' crm_feature_set='3.16.1' have-quorum='1' admin_epoch='0' epoch='1' num_updates='0'>"
            .formatted(schema));
    file.addConfiguration();
    return file.xml + status + "</cib>\n";
  }

  private void addConfiguration() {
    add("<configuration><crm_config>");
    Map<String, String> options = new TreeMap<>();
    options.put("placement-strategy", Cluster.lowerCase(cluster.strategy));
    options.put("symmetric-cluster", Boolean.toString(!cluster.isOptIn));
    addValues("cluster_property_set", "cluster", options);
    add("</crm_config><nodes>");
    cluster.nodes.forEach(this::addNode);
    add("</nodes><resources>");
    add("<primitive id='" + Cluster.FENCING_DEVICE + "' class='stonith' type='fence_ipmilan'/>");
    cluster.resources.forEach(this::addResource);
    add("</resources><constraints>");
    Settings.withDevice(cluster, situation.locations()).forEach(this::addLocation);
    cluster.colocations.forEach(this::addColocation);
    cluster.orders.forEach(this::addOrder);
    add("</constraints><rsc_defaults>");
    String threshold = Integer.toString(cluster.failureThreshold);
    addValues("meta_attributes", "defaults", Map.of("migration-threshold", threshold));
    add("</rsc_defaults></configuration>");
  }

  private void addNode(String node) {
    add("<node id='%s' uname='%s'>".formatted(node, node));
    Map<String, String> attributes = Settings.promotionScoresOn(cluster, node);
    if (situation.standbyNodes.contains(node)) {
      attributes.put("standby", "on");
    }
    addValues("instance_attributes", node, attributes);
    if (cluster.usesCapacity()) {
      addValues("utilization", node, Map.of("cpu", cluster.capacities.get(node).toString()));
    }
    add("</node>");
  }

  private void addResource(Resource resource) {
    Map<String, String> options = Settings.of(resource);
    if (situation.disabled.contains(resource)) {
      options.put("target-role", "Stopped");
    }
    if (resource.kind == Kind.PRIMITIVE) {
      addPrimitive(resource.first(), options);
      return;
    }
    String element = resource.isClone() ? "clone" : "group";
    add("<%s id='%s'>".formatted(element, resource.id));
    addValues("meta_attributes", resource.id, options);
    resource.services.forEach(service -> addPrimitive(service, Settings.ofMember(service)));
    add("</" + element + ">");
  }

  private void addPrimitive(Service service, Map<String, String> options) {
    boolean isPromotable = service.resource.isPromotable();
    add(
        "<primitive id='%s' class='ocf' provider='pacemaker' type='%s'><operations>"
            .formatted(service.id, isPromotable ? "Stateful" : "Dummy"));
    if (isPromotable) {
      addMonitor(service, MONITOR_SECONDS, Role.UNPROMOTED);
      addMonitor(service, PROMOTED_MONITOR_SECONDS, Role.PROMOTED);
    } else {
      addMonitor(service, MONITOR_SECONDS, Role.ANY);
    }
    add("</operations>");
    addValues("meta_attributes", service.id, options);
    if (service.load > 0) {
      addValues("utilization", service.id, Map.of("cpu", Integer.toString(service.load)));
    }
    add("</primitive>");
  }

  private void addMonitor(Service service, int seconds, Role role) {
    add(
        "<op id='%s-monitor-%d' name='monitor' interval='%ds'%s/>"
            .formatted(service.id, seconds, seconds, role("role", role)));
  }

  private void addLocation(Location location) {
    add(
        "<rsc_location id='%s' rsc='%s' node='%s' score='%s'%s/>"
            .formatted(
                location.id(),
                location.target(),
                location.node(),
                Cluster.scoreText(location.score()),
                role("role", location.role())));
  }

  private void addColocation(Colocation colocation) {
    add(
        "<rsc_colocation id='%1$s-with-%2$s' rsc='%1$s' with-rsc='%2$s' score='%3$s'%4$s%5$s/>"
            .formatted(
                colocation.dependent(),
                colocation.primary(),
                Cluster.scoreText(colocation.score()),
                role("with-rsc-role", colocation.primaryRole()),
                colocation.hasInfluence() ? "" : " influence='false'"));
  }

  private void addOrder(Order order) {
    add(
        ("<rsc_order id='%1$s-then-%2$s' first='%1$s' then='%2$s' first-action='%3$s'"
                + " then-action='%4$s' kind='%5$s' symmetrical='%6$s'/>")
            .formatted(
                order.first(),
                order.then(),
                Cluster.lowerCase(order.firstAction()),
                Cluster.lowerCase(order.thenAction()),
                order.isMandatory() ? "Mandatory" : "Optional",
                order.isSymmetrical()));
  }

  private static String role(String attribute, Role role) {
    return role == Role.ANY ? "" : " %s='%s'".formatted(attribute, Cluster.roleText(role));
  }

  private void addValues(String element, String owner, Map<String, String> values) {
    String id = owner + "-" + element;
    add("<%s id='%s'>".formatted(element, id));
    values.forEach((name, value) ->
        add("<nvpair id='%s-%s' name='%s' value='%s'/>".formatted(id, name, name, value)));
    add("</" + element + ">");
  }

  private void add(String line) {
    xml.append(line).append('\n');
  }
}
