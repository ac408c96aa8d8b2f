package dev.drover.scheduler.constraints;

import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.config.LocationConstraint;
import dev.drover.model.config.LocationConstraint.LocationRule;
import dev.drover.model.config.ResourceSet;
import dev.drover.model.fact.IgnoredLocationOption;
import java.util.LinkedHashSet;
import java.util.Set;

/** Finds the roles and scores that {@link LocationFacts} does not apply to a location's rules. */
public final class IgnoredLocationOptionFinder {
  private IgnoredLocationOptionFinder() {}

  /** Returns the ignored options of a location that would change the meaning of a rule. */
  public static Set<IgnoredLocationOption> find(LocationConstraint location) {
    Set<IgnoredLocationOption> ignored = new LinkedHashSet<>();
    Role role = ConstraintRoles.forLocation(location.role());
    for (LocationRule rule : location.rules()) {
      if (role != null && rule.role() == null) {
        ignored.add(new IgnoredLocationOption(location.id(), "role", role.label(), false));
      }
      location.sets().forEach(set -> addOptionsOfSet(location.id(), set, rule, ignored));
    }
    return ignored;
  }

  private static void addOptionsOfSet(
      String id, ResourceSet set, LocationRule rule, Set<IgnoredLocationOption> ignored) {
    Role role = set.role();
    if (role != null
        && ConstraintRoles.forLocation(role) != ConstraintRoles.forLocation(rule.role())) {
      ignored.add(new IgnoredLocationOption(id, "role", role.label(), true));
    }
    Score score = set.score();
    if (score != null && !score.equals(rule.score())) {
      ignored.add(new IgnoredLocationOption(id, "score", score.toString(), true));
    }
  }
}
