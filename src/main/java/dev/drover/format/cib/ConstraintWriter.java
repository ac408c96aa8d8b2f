package dev.drover.format.cib;

import dev.drover.format.xml.XmlElement;
import dev.drover.model.config.ColocationConstraint;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.LocationConstraint;
import dev.drover.model.config.LocationConstraint.LocationRule;
import dev.drover.model.config.OrderConstraint;
import dev.drover.model.config.ResourceSet;
import dev.drover.model.config.TicketConstraint;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Writes constraints as XML elements. */
final class ConstraintWriter {
  private ConstraintWriter() {}

  static XmlElement constraintsElement(Configuration configuration) {
    XmlElement list = XmlElement.of("constraints");
    configuration.locations().forEach(location -> list.add(locationElement(location)));
    configuration.colocations().forEach(colocation -> list.add(colocationElement(colocation)));
    configuration.orders().forEach(order -> list.add(orderElement(order)));
    configuration.tickets().forEach(ticket -> list.add(ticketElement(ticket)));
    return list;
  }

  private static XmlElement locationElement(LocationConstraint location) {
    XmlElement element =
        XmlElement.of(
            "rsc_location",
            "id",
            location.id(),
            "rsc",
            location.resource(),
            "rsc-pattern",
            location.pattern(),
            "role",
            location.role(),
            "node",
            location.node(),
            "score",
            location.score(),
            "resource-discovery",
            location.discovery());
    addSets(element, location.sets());
    location.rules().forEach(rule -> element.add(ruleElement(rule)));
    return element;
  }

  private static XmlElement ruleElement(LocationRule rule) {
    XmlElement element =
        XmlElement.of(
            "rule",
            "id",
            SettingWriter.nullIfEmpty(rule.id()),
            "score",
            rule.score(),
            "score-attribute",
            rule.scoreAttribute(),
            "role",
            rule.role());
    return SettingWriter.addCondition(element, rule.condition());
  }

  private static XmlElement colocationElement(ColocationConstraint colocation) {
    XmlElement element =
        XmlElement.of(
            "rsc_colocation",
            "id",
            colocation.id(),
            "rsc",
            colocation.dependent(),
            "rsc-role",
            colocation.dependentRole(),
            "with-rsc",
            colocation.primary(),
            "with-rsc-role",
            colocation.primaryRole(),
            "node-attribute",
            colocation.nodeAttribute(),
            "score",
            colocation.score(),
            "influence",
            colocation.influence());
    addSets(element, colocation.sets());
    return element;
  }

  private static XmlElement orderElement(OrderConstraint order) {
    XmlElement element =
        XmlElement.of(
            "rsc_order",
            "id",
            order.id(),
            "first",
            order.first(),
            "first-action",
            order.firstAction(),
            "then",
            order.then(),
            "then-action",
            order.thenAction(),
            "kind",
            order.kind(),
            "symmetrical",
            order.symmetrical(),
            "require-all",
            nullIfTrue(order.requireAll()));
    addSets(element, order.sets());
    return element;
  }

  private static XmlElement ticketElement(TicketConstraint ticket) {
    XmlElement element =
        XmlElement.of(
            "rsc_ticket",
            "id",
            ticket.id(),
            "rsc",
            ticket.resource(),
            "rsc-role",
            ticket.role(),
            "ticket",
            ticket.ticket(),
            "loss-policy",
            ticket.lossPolicy());
    addSets(element, ticket.sets());
    return element;
  }

  private static void addSets(XmlElement constraint, List<ResourceSet> sets) {
    for (ResourceSet set : sets) {
      XmlElement element =
          constraint.add(
              "resource_set",
              "id",
              SettingWriter.nullIfEmpty(set.id()),
              "sequential",
              set.orderedAtEndsOnly() ? Boolean.TRUE : nullIfTrue(set.sequential()),
              "require-all",
              nullIfTrue(set.requireAll()),
              "action",
              set.action(),
              "role",
              set.role(),
              "score",
              set.score(),
              "ordering",
              set.ordering(),
              "kind",
              set.kind());
      set.resources().forEach(resource -> element.add("resource_ref", "id", resource));
    }
  }

  /** Omits a value that equals the default. */
  private static @Nullable Boolean nullIfTrue(boolean value) {
    return value ? null : false;
  }
}
