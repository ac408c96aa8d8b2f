package dev.drover.scheduler.constraints;

import dev.drover.model.Role;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceSet;
import dev.drover.model.config.TicketConstraint;
import dev.drover.model.fact.TicketNeed;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Expands ticket constraints into one fact for each resource. */
public final class TicketFacts {
  private TicketFacts() {}

  /** Expands all ticket constraints, in configuration order. */
  public static List<TicketNeed> of(
      Configuration configuration, ConstraintNameResolver nameResolver) {
    List<TicketNeed> needs = new ArrayList<>();
    for (TicketConstraint constraint : configuration.tickets()) {
      for (ResourceSet set : constraint.sets()) {
        add(needs, constraint, set.id(), set.resources(), set.role(), nameResolver);
      }
      if (constraint.sets().isEmpty() && constraint.resource() != null) {
        List<String> resources = List.of(constraint.resource());
        add(needs, constraint, constraint.id(), resources, constraint.role(), nameResolver);
      }
    }
    return needs;
  }

  private static void add(
      List<TicketNeed> needs,
      TicketConstraint constraint,
      String id,
      List<String> resources,
      @Nullable Role role,
      ConstraintNameResolver nameResolver) {
    String policy =
        constraint.lossPolicy() == null ? null : constraint.lossPolicy().toLowerCase(Locale.ROOT);
    for (String resource : nameResolver.resolveAll(resources).orElse(List.of())) {
      needs.add(
          new TicketNeed(
              id, resource, ConstraintRoles.forColocation(role), constraint.ticket(), policy));
    }
  }
}
