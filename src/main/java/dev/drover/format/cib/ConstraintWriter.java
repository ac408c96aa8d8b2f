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
        elementWithSets("rsc_location", location.sets())
            .with("id", location.id())
            .with("rsc", location.resource())
            .with("rsc-pattern", location.pattern())
            .with("role", location.role())
            .with("node", location.node())
            .with("score", location.score())
            .with("resource-discovery", location.discovery());

    location.rules().forEach(rule -> element.add(ruleElement(rule)));
    return element;
  }

  private static XmlElement ruleElement(LocationRule rule) {
    XmlElement element =
        XmlElement.of("rule")
            .with("id", SettingWriter.nullIfEmpty(rule.id()))
            .with("score", rule.score())
            .with("score-attribute", rule.scoreAttribute())
            .with("role", rule.role());
    return SettingWriter.addCondition(element, rule.condition());
  }

  private static XmlElement colocationElement(ColocationConstraint colocation) {
    return elementWithSets("rsc_colocation", colocation.sets())
        .with("id", colocation.id())
        .with("rsc", colocation.dependent())
        .with("rsc-role", colocation.dependentRole())
        .with("with-rsc", colocation.primary())
        .with("with-rsc-role", colocation.primaryRole())
        .with("node-attribute", colocation.nodeAttribute())
        .with("score", colocation.score())
        .with("influence", colocation.influence());
  }

  private static XmlElement orderElement(OrderConstraint order) {
    return elementWithSets("rsc_order", order.sets())
        .with("id", order.id())
        .with("first", order.first())
        .with("first-action", order.firstAction())
        .with("then", order.then())
        .with("then-action", order.thenAction())
        .with("kind", order.kind())
        .with("symmetrical", order.symmetrical())
        .with("require-all", order.requireAll());
  }

  private static XmlElement ticketElement(TicketConstraint ticket) {
    return elementWithSets("rsc_ticket", ticket.sets())
        .with("id", ticket.id())
        .with("rsc", ticket.resource())
        .with("rsc-role", ticket.role())
        .with("ticket", ticket.ticket())
        .with("loss-policy", ticket.lossPolicy());
  }

  private static XmlElement elementWithSets(String name, List<ResourceSet> sets) {
    XmlElement constraint = XmlElement.of(name);
    for (ResourceSet set : sets) {
      XmlElement element =
          constraint
              .add("resource_set")
              .with("id", SettingWriter.nullIfEmpty(set.id()))
              .with(
                  "sequential",
                  set.orderedAtEndsOnly() ? Boolean.TRUE : nullIfTrue(set.sequential()))
              .with("require-all", nullIfTrue(set.requireAll()))
              .with("action", set.action())
              .with("role", set.role())
              .with("score", set.score())
              .with("ordering", set.ordering())
              .with("kind", set.kind());
      set.resources().forEach(resource -> element.add("resource_ref").with("id", resource));
    }
    return constraint;
  }

  /** Omits a value that equals the default. */
  private static @Nullable Boolean nullIfTrue(boolean value) {
    return value ? null : false;
  }
}
