package dev.drover.scheduler.placement;

import dev.drover.model.Role;
import dev.drover.scheduler.placement.PlacementInput.PlacementOptions;
import dev.drover.scheduler.placement.PlacementInput.PlacementRestriction;
import java.util.Map;

/** Builds the placement options of a resource, beginning with {@link PlacementOptions#DEFAULT}. */
final class PlacementOptionsBuilder {
  private int priority;
  private Role roleLimit;
  private PlacementRestriction restriction;
  private boolean frozen;
  private boolean allowedByDefault = true;
  private int groupColocation = ScoreArrays.INFINITY;
  private boolean critical = true;
  private boolean neverPromoted;
  private Map<String, Integer> capacity = Map.of();

  private PlacementOptionsBuilder() {}

  static PlacementOptionsBuilder defaults() {
    return new PlacementOptionsBuilder();
  }

  PlacementOptionsBuilder priority(int value) {
    priority = value;
    return this;
  }

  PlacementOptionsBuilder roleLimit(Role role) {
    roleLimit = role;
    return this;
  }

  PlacementOptionsBuilder restriction(PlacementRestriction value) {
    restriction = value;
    return this;
  }

  PlacementOptionsBuilder frozen() {
    frozen = true;
    return this;
  }

  PlacementOptionsBuilder optIn() {
    allowedByDefault = false;
    return this;
  }

  PlacementOptionsBuilder groupColocation(int score) {
    groupColocation = score;
    return this;
  }

  PlacementOptionsBuilder nonCritical() {
    critical = false;
    return this;
  }

  PlacementOptionsBuilder neverPromoted() {
    neverPromoted = true;
    return this;
  }

  PlacementOptionsBuilder capacity(Map<String, Integer> required) {
    capacity = required;
    return this;
  }

  PlacementOptions build() {
    return new PlacementOptions(
        priority,
        0,
        roleLimit,
        restriction,
        frozen,
        allowedByDefault,
        groupColocation,
        critical,
        false,
        false,
        neverPromoted,
        capacity);
  }
}
