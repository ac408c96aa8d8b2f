package dev.drover.state;

import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.config.LocationConstraint;
import dev.drover.model.config.SwitchoverConstraint;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Creates the constraints that accompany the move of a switchover. */
final class SwitchoverLocations {
  /** Outweighs ordinary preferences, but neither a move nor those of a handover. */
  private static final Score WAY_BACK = Score.of(10_000);

  private SwitchoverLocations() {}

  /** Returns no constraints for any other override. */
  static List<LocationConstraint> accompanying(ConfigurationOverride move) {
    SwitchoverRecord record = move.switchoverRecord();
    if (record == null || !move.movesResource()) {
      return List.of();
    }
    List<LocationConstraint> locations = new ArrayList<>();
    // Only the agent's scores may choose among the instances of a database.
    if (record.failure() == null && move.role() == null && record.databases().isEmpty()) {
      // Equal scores put third nodes last, and leave the choice between these two as it is.
      for (String node : List.of(record.source(), record.target())) {
        locations.add(create(SwitchoverConstraint.WAY_BACK, move.target(), null, node, WAY_BACK));
      }
    }
    if (!record.arrived()) {
      for (String clone : record.databases()) {
        locations.add(
            create(
                SwitchoverConstraint.NEW_PRIMARY,
                clone,
                Role.PROMOTED,
                record.target(),
                Score.ZERO));
      }
    }
    return locations;
  }

  private static LocationConstraint create(
      SwitchoverConstraint kind, String resource, @Nullable Role role, String node, Score score) {
    return new LocationConstraint(
        kind.idFor(resource, node), resource, null, List.of(), role, node, score, List.of(), null);
  }
}
