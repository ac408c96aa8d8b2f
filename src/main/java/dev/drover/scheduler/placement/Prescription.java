package dev.drover.scheduler.placement;

import dev.drover.scheduler.placement.ScoreHistory.NeededByOther;
import dev.drover.scheduler.placement.search.Place;
import java.util.Optional;
import java.util.function.Function;

/**
 * The place that the search has given to a primitive, whatever its scores are.
 *
 * @param obstacles tells why the primitive cannot have another place instead
 */
record Prescription(Place place, Function<Place, Optional<NeededByOther>> obstacles) {
  /** Creates a prescription that needs no explanation. */
  static Prescription of(Place place) {
    return new Prescription(place, other -> Optional.empty());
  }
}
