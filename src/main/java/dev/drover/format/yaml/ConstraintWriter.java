package dev.drover.format.yaml;

import dev.drover.model.Role;
import dev.drover.model.config.ColocationConstraint;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.LocationConstraint;
import dev.drover.model.config.LocationConstraint.LocationRule;
import dev.drover.model.config.OrderConstraint;
import dev.drover.model.config.ResourceSet;
import dev.drover.model.config.TicketConstraint;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes constraints as {@link ConstraintReader} reads them. Constraints without effect are
 * omitted, such as those that name an unknown resource.
 */
final class ConstraintWriter {
  private final KnownNames names;
  private final Omissions omissions;
  private final List<YamlNode> constraints = new ArrayList<>();

  /**
   * Creates a writer.
   *
   * @param omissions receives a text for each constraint that is omitted
   */
  ConstraintWriter(KnownNames names, Omissions omissions) {
    this.names = names;
    this.omissions = omissions;
  }

  List<YamlNode> write(Configuration configuration) {
    configuration.locations().forEach(this::addLocation);
    configuration.colocations().forEach(this::addColocation);
    configuration.orders().forEach(this::addOrder);
    configuration.tickets().forEach(this::addTicket);
    return constraints;
  }

  private void omit(String id, String reason) {
    omissions.add("the constraint " + id + ": " + reason);
  }

  /** Returns whether all names in a constraint are known; if not, omits the constraint. */
  private boolean hasKnownNames(String id, List<ResourceSet> sets, @Nullable String... resources) {
    if (omissions.keepsInvalidParts()) {
      return true;
    }
    List<String> unknown =
        Stream.concat(Stream.of(resources), sets.stream().flatMap(set -> set.resources().stream()))
            .filter(each -> each != null && !names.hasConstraintTarget(each))
            .toList();
    if (!unknown.isEmpty()) {
      omit(id, "there is no resource " + unknown.get(0));
    }
    return unknown.isEmpty();
  }

  private static @Nullable String idUnlessDefault(String id, String defaultId) {
    return id.equals(defaultId) ? null : id;
  }

  private void addLocation(LocationConstraint location) {
    List<LocationRule> rules =
        location.rules().stream()
            .filter(rule -> rule.score() != null || rule.scoreAttribute() != null)
            .toList();
    boolean hasScore =
        location.score() != null || location.sets().stream().anyMatch(set -> set.score() != null);
    String node = location.node() != null && hasScore ? location.node() : null;
    if (!hasKnownNames(location.id(), location.sets(), location.resource())) {
      return;
    }
    if (node != null && !names.hasNode(node) && !omissions.keepsInvalidParts()) {
      omit(location.id(), "there is no node " + node);
      return;
    }
    if (node == null && rules.isEmpty()) {
      omit(location.id(), "it has no score");
      return;
    }
    MapBuilder map = new MapBuilder();
    if (!location.sets().isEmpty()) {
      map.put("locate-sets", sets(location.id(), location.sets()));
    } else if (location.resource() != null) {
      map.put("locate", location.resource());
    } else {
      map.put("locate-pattern", location.pattern());
    }
    map.put(
        "id",
        idUnlessDefault(
            location.id(),
            DefaultConstraintNames.location(location.resource(), location.pattern(), node)));
    if (node != null) {
      map.put("on", node);
      map.put("score", location.score() == null ? "0" : location.score().toString());
      map.put("role", role(location.role()));
    } else if (rules.size() == 1) {
      putRule(map, rules.get(0));
    } else {
      map.put(
          "rules",
          YamlNodes.list(
              rules.stream().map(rule -> putRule(new MapBuilder(), rule).build()).toList()));
    }
    String discovery = location.discovery();
    if (discovery != null && !discovery.equalsIgnoreCase("always")) {
      map.put("discovery", discovery.toLowerCase(Locale.ROOT));
    }
    constraints.add(map.build());
  }

  private static MapBuilder putRule(MapBuilder map, LocationRule rule) {
    String score = rule.score() == null ? null : rule.score().toString();
    return map.put("where", ConditionWriter.write(rule.condition()))
        .put("score", rule.scoreAttribute() == null ? score : null)
        .put("score-attribute", rule.scoreAttribute())
        .put("role", role(rule.role()));
  }

  private void addColocation(ColocationConstraint colocation) {
    if (!hasKnownNames(
        colocation.id(), colocation.sets(), colocation.dependent(), colocation.primary())) {
      return;
    }
    MapBuilder map = new MapBuilder();
    if (colocation.sets().isEmpty()) {
      map.put("colocate", colocation.dependent()).put("with", colocation.primary());
    } else {
      map.put("colocate-sets", sets(colocation.id(), colocation.sets()));
    }
    map.put(
            "id",
            idUnlessDefault(
                colocation.id(),
                DefaultConstraintNames.colocation(colocation.dependent(), colocation.primary())))
        .put("score", colocation.score().toString());
    if (colocation.sets().isEmpty()) {
      map.put("role", role(colocation.dependentRole()))
          .put("with-role", role(colocation.primaryRole()));
    }
    constraints.add(
        map.put("node-attribute", colocation.nodeAttribute())
            .put("influence", text(colocation.influence()))
            .build());
  }

  private void addOrder(OrderConstraint order) {
    if (!hasKnownNames(order.id(), order.sets(), order.first(), order.then())) {
      return;
    }
    MapBuilder map = new MapBuilder();
    if (order.sets().isEmpty()) {
      map.put(
          "order",
          YamlNodes.texts(
              List.of(
                  action(order.firstAction(), order.first()),
                  action(order.thenAction(), order.then()))));
    } else {
      map.put("order-sets", sets(order.id(), order.sets()));
    }
    map.put(
            "id",
            idUnlessDefault(
                order.id(),
                DefaultConstraintNames.order(
                    order.firstAction(), order.first(), order.thenAction(), order.then())))
        .put("kind", kind(order.kind()))
        .put("symmetrical", text(order.symmetrical()))
        .put("require-all", text(order.requireAll()));
    constraints.add(map.build());
  }

  private static String action(@Nullable String action, @Nullable String resource) {
    return action == null ? String.valueOf(resource) : action + " " + resource;
  }

  private void addTicket(TicketConstraint ticket) {
    if (!hasKnownNames(ticket.id(), ticket.sets(), ticket.resource())) {
      return;
    }
    MapBuilder map = new MapBuilder().put("ticket", ticket.ticket());
    if (ticket.sets().isEmpty()) {
      map.put("resource", ticket.resource()).put("role", role(ticket.role()));
    } else {
      map.put("sets", sets(ticket.id(), ticket.sets())).put("role", role(ticket.role()));
    }
    String lossPolicy = ticket.lossPolicy();
    map.put(
            "id",
            idUnlessDefault(
                ticket.id(), DefaultConstraintNames.ticket(ticket.resource(), ticket.ticket())))
        .put("loss-policy", lossPolicy == null ? null : lossPolicy.toLowerCase(Locale.ROOT));
    constraints.add(map.build());
  }

  private static YamlNode sets(String constraint, List<ResourceSet> sets) {
    List<YamlNode> nodes = new ArrayList<>();
    for (ResourceSet set : sets) {
      String defaultId = ResourceSetReader.defaultId(constraint, nodes.size());
      String ordering = set.ordering();
      YamlNode resources = YamlNodes.texts(set.resources());
      MapBuilder options =
          new MapBuilder()
              // An order that needs only one member of a set is known by the id of that set.
              .put("id", set.requireAll() ? null : idUnlessDefault(set.id(), defaultId))
              .put("sequential", sequentialOption(set))
              .put("require-all", set.requireAll() ? null : "false")
              .put("action", set.action())
              .put("role", role(set.role()))
              .put("score", set.score() == null ? null : set.score().toString())
              .put("ordering", ordering == null ? null : ordering.toLowerCase(Locale.ROOT))
              .put("kind", kind(set.kind()));
      nodes.add(
          options.isEmpty()
              ? resources
              : new MapBuilder().put("resources", resources).putAll(options).build());
    }
    return YamlNodes.list(nodes);
  }

  /** Returns the value of {@code sequential}; null if the default applies. */
  private static @Nullable String sequentialOption(ResourceSet set) {
    if (set.orderedAtEndsOnly()) {
      return "true";
    }
    return set.sequential() ? null : "false";
  }

  /** Returns the kind that counts: an unknown one is mandatory. */
  private static @Nullable String kind(@Nullable String kind) {
    boolean isKnown = kind == null || kind.equals("Optional") || kind.equals("Serialize");
    return isKnown ? kind : "Mandatory";
  }

  private static @Nullable String role(@Nullable Role role) {
    return role == null || role == Role.UNKNOWN ? null : role.label();
  }

  private static @Nullable String text(@Nullable Boolean value) {
    return value == null ? null : value.toString();
  }
}
