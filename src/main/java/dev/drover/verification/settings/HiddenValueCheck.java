package dev.drover.verification.settings;

import dev.drover.model.config.LocationConstraint;
import dev.drover.model.config.SettingSet;
import dev.drover.model.fact.Finding;
import dev.drover.scheduler.conditions.SettingResolver;
import dev.drover.verification.settings.SettingPlace.Kind;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds values that another set hides, despite their condition or higher score. */
final class HiddenValueCheck {
  private HiddenValueCheck() {}

  static Stream<Finding> check(SettingPlace place) {
    // A resource hides the values of its template on purpose.
    boolean hasTemplate =
        !place.owner().isEmpty()
            && place.resources().stream().anyMatch(resource -> resource.template() != null);
    if (hasTemplate || place.sets().size() < 2) {
      return Stream.empty();
    }
    List<SettingSet> sets = place.sets().stream().sorted(SettingResolver.BY_PRECEDENCE).toList();
    return place.settings().flatMap(setting -> check(setting, sets).stream());
  }

  private static Optional<Finding> check(PlacedSetting setting, List<SettingSet> sets) {
    SettingSet own = setting.set();
    List<SettingSet> earlier = sets.subList(0, sets.indexOf(own));
    if (earlier.stream()
        .anyMatch(set ->
            SettingResolver.DEFAULT_MARKER.equalsIgnoreCase(set.values().get(setting.name())))) {
      return Optional.empty();
    }
    for (SettingSet set : earlier) {
      String value = set.values().get(setting.name());
      if (value == null
          || value.equals(setting.value())
          || set.id().equals(LocationConstraint.COMMAND_ID)) {
        continue;
      }
      if (own.score().compareTo(set.score()) > 0) {
        return Optional.of(
            setting.misleads(
                "the higher score of the set %s has no effect on `%s`, because the first set of cluster options takes precedence"
                    .formatted(own.id(), setting.name()),
                "remove the option from the first set, or give that set an `id` of its own"));
      }
      if (set.condition() == null && own.condition() != null) {
        return Optional.of(
            setting.misleads(
                "`%s` in the set %s has no effect, because the value of %s always takes precedence"
                    .formatted(setting.name(), own.id(), set.id()),
                setting.place().kind() == Kind.CLUSTER_OPTIONS
                    ? "put the set with the condition first"
                    : "put both values into sets, and give the one with the condition the higher score"));
      }
    }
    return Optional.empty();
  }
}
