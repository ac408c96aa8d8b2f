package dev.drover.scheduler.constraints;

import dev.drover.model.Role;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceSet;
import dev.drover.model.config.TicketConstraint;
import dev.drover.model.fact.TicketNeed;
import dev.drover.model.signer.SignerConfig;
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
        for (String resource : nameResolver.resolveAll(set.resources()).orElse(List.of())) {
          // With the role of the constraint, a resource without roles would run without the ticket.
          Role role =
              set.role() == null && hasRoles(resource, configuration)
                  ? constraint.role()
                  : set.role();
          needs.add(needOf(constraint, set.id(), resource, role));
        }
      }
      if (constraint.sets().isEmpty() && constraint.resource() != null) {
        List<String> resources = List.of(constraint.resource());
        for (String resource : nameResolver.resolveAll(resources).orElse(List.of())) {
          needs.add(needOf(constraint, constraint.id(), resource, constraint.role()));
        }
      }
    }
    return needs;
  }

  private static boolean hasRoles(String resource, Configuration configuration) {
    return SignerConfig.roleOf(resource, configuration) == Role.PROMOTED;
  }

  private static TicketNeed needOf(
      TicketConstraint constraint, String id, String resource, @Nullable Role role) {
    String policy =
        constraint.lossPolicy() == null ? null : constraint.lossPolicy().toLowerCase(Locale.ROOT);
    return new TicketNeed(
        id, resource, ConstraintRoles.forColocation(role), constraint.ticket(), policy);
  }
}
