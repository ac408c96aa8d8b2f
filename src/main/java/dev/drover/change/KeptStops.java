package dev.drover.change;

import static dev.drover.change.InheritedStops.valueFor;

import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceConfig;
import dev.drover.state.ConfigurationOverride;
import dev.drover.state.ConfigurationOverride.Overrides;
import dev.drover.state.StopOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the overrides without which a restore would end a {@linkplain StopOption stop}. A signer
 * may have been disabled since the backup, because its key signs elsewhere.
 */
final class KeptStops {
  private static final List<StopOption> OF_RESOURCES =
      List.of(StopOption.TARGET_ROLE, StopOption.IS_MANAGED, StopOption.RESOURCE_MAINTENANCE);

  private final Configuration present;
  private final Configuration restored;
  private final List<ConfigurationOverride> overrides;
  private final List<ConfigurationOverride> kept = new ArrayList<>();

  private KeptStops(
      Configuration present, Configuration restored, List<ConfigurationOverride> overrides) {
    this.present = present;
    this.restored = restored;
    this.overrides = overrides;
  }

  /**
   * Returns the stops to make.
   *
   * @param present the cluster's configuration with its overrides
   * @param restored the text after the restore
   * @param overrides those after the restore, without the result
   */
  static List<ConfigurationOverride> find(
      Configuration present, Configuration restored, List<ConfigurationOverride> overrides) {
    KeptStops stops = new KeptStops(present, restored, overrides);
    stops.keepForTargets();
    stops.keepForLeaves();
    return List.copyOf(stops.kept);
  }

  /** Whether one of some stops has the subject of another one, and forbids at least as much. */
  static boolean covers(List<ConfigurationOverride> stops, ConfigurationOverride other) {
    return StopOption.of(other).stream()
        .anyMatch(option ->
            stops.stream()
                .filter(other::hasSameSubject)
                .anyMatch(stop -> option.covers(stop.value(), other.value())));
  }

  /** Includes targets that the backup lacks, because a later file may bring them back. */
  private void keepForTargets() {
    List<ConfigurationOverride> remaining = StopOption.findStops(next());
    for (ConfigurationOverride stop : StopOption.findStops(present)) {
      if (!covers(remaining, stop) && !covers(overrides, stop)) {
        kept.add(stop);
      }
    }
  }

  /** In the backup, a service may be outside its disabled group, or have another name. */
  private void keepForLeaves() {
    Configuration next = next();
    for (ResourceConfig leaf :
        present.resources().stream().flatMap(InheritedStops::leaves).toList()) {
      for (StopOption option : OF_RESOURCES) {
        String value = valueFor(leaf, option, present);
        if (option.isStop(value)) {
          counterpartsOf(leaf, next)
              .filter(each -> !option.covers(valueFor(each, option, next), value))
              .forEach(each -> keep(option, each, value));
        }
      }
    }
  }

  private Stream<ResourceConfig> counterpartsOf(ResourceConfig leaf, Configuration next) {
    return next.findResource(leaf.id())
        .map(InheritedStops::leaves)
        .orElseGet(() -> InheritedStops.findRenamed(leaf, present, next));
  }

  private void keep(StopOption option, ResourceConfig resource, @Nullable String value) {
    var stop =
        new ConfigurationOverride(
            ConfigurationOverride.Kind.RESOURCE_OPTION, resource.id(), option.key(), value);
    if (!covers(kept, stop)) {
      kept.removeIf(stop::hasSameSubject);
      kept.add(stop);
    }
  }

  private Configuration next() {
    return new Overrides(Overrides.change(overrides, kept, 0)).apply(restored);
  }
}
