package dev.drover.verification.settings;

import dev.drover.format.OptionDefinition;
import dev.drover.format.configuration.DurationLimit;
import dev.drover.model.DurationParser;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.config.ResourceConfig.OperationConfig;
import dev.drover.model.fact.Finding;
import java.util.Optional;

/** Finds the durations that are longer than any that the cluster keeps. */
final class DurationCheck {
  private DurationCheck() {}

  static Optional<Finding> checkOption(PlacedSetting setting, OptionDefinition option) {
    return option.type().isDuration() ? checkLength(setting) : Optional.empty();
  }

  static Optional<Finding> checkTimeOfHealthCheck(PlacedSetting setting) {
    String name = setting.name();
    boolean isTime =
        name.startsWith(CheckConfig.PREFIX)
            && CheckConfig.TIME_KEYS.contains(
                name.substring(name.indexOf('.', CheckConfig.PREFIX.length()) + 1));
    return isTime ? checkLength(setting) : Optional.empty();
  }

  static Optional<Finding> checkInterval(SettingPlace place) {
    OperationConfig operation = place.operation();
    return operation != null && place.kind() == SettingPlace.Kind.OPERATION_OPTIONS
        ? checkLength(
            new PlacedSetting(place, place.sets().get(0), "interval", operation.interval()))
        : Optional.empty();
  }

  private static Optional<Finding> checkLength(PlacedSetting setting) {
    if (!DurationLimit.isExceededBy(setting.value())) {
      return Optional.empty();
    }
    return Optional.of(
        setting.misleads(
            "`%s: %s` is cut to the longest possible duration, which is %d days and %d hours"
                .formatted(
                    setting.name(),
                    setting.value(),
                    DurationParser.MAXIMUM.toDays(),
                    DurationParser.MAXIMUM.toHoursPart()),
            "set at most %dh".formatted(DurationParser.MAXIMUM.toHours())));
  }
}
