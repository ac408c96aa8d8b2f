package dev.drover.daemon.command.changes;

import dev.drover.change.NodeMode;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ConfigurationSettings;
import dev.drover.model.config.MigrationPhase;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.model.fact.Finding;
import dev.drover.protocol.OperatorRequest.PreviewConfiguration;
import dev.drover.state.ConfigurationOverride;
import dev.drover.state.ConfigurationOverride.Kind;
import dev.drover.state.StopOption;
import dev.drover.verification.SignerChecks;
import java.util.List;
import java.util.Set;

/**
 * Decides which findings reject a change.
 *
 * @param before the configuration in effect
 * @param after the same after the change
 */
record DangerGuard(PreviewConfiguration command, Configuration before, Configuration after) {
  /** These describe the machines, and no other configuration would remove them. */
  private static final Set<String> OF_HARDWARE =
      Set.of("fencing-shares-power", "fencing-needs-host", "watchdog-is-no-fallback");

  private static final String NO_DEVICE = "no-fencing-device";

  /** Whether no finding may reject the change. */
  boolean isUnconditional() {
    return command.file().isForced() || withoutModes(before).equals(withoutModes(after));
  }

  /** Whether the change needs the result of the checks, and must not add a danger. */
  boolean applies() {
    return !isUnconditional() && !command.file().isRestored();
  }

  /** Returns the new dangers that reject the change. */
  List<Finding> select(List<Finding> dangers) {
    return dangers.stream()
        .filter(danger -> applies() && !OF_HARDWARE.contains(danger.check()))
        .filter(danger -> !(danger.check().equals(NO_DEVICE) && isBuiltByCommands()))
        // The other dangers of an imported cluster exist already, and cost no stake.
        .filter(danger -> !isImport() || SignerChecks.haveFound(danger))
        .toList();
  }

  private boolean isImport() {
    return before.resources().isEmpty() && MigrationPhase.of(after) == MigrationPhase.STARTED;
  }

  /** Commands add devices and services one at a time. Only whole files ask for the own checks. */
  private boolean isBuiltByCommands() {
    List<Boolean> areDevices =
        before
            .allResources()
            .map(ResourceConfig::agent)
            .filter(agent -> agent != null)
            .map(agent -> agent.isFenceDevice())
            .distinct()
            .toList();
    boolean hasDevicesAndServices = areDevices.size() == 2;
    return !command.runsOwnChecks() && !hasDevicesAndServices;
  }

  private static Configuration withoutModes(Configuration configuration) {
    return ConfigurationSettings.replaceSets(
        configuration,
        (section, owner, sets) ->
            switch (section) {
              case CLUSTER_OPTIONS -> withoutStops(sets, Kind.CLUSTER_OPTION);
              case RESOURCE_OPTIONS -> withoutStops(sets, Kind.RESOURCE_OPTION);
              case NODE_ATTRIBUTES ->
                  SettingSet.without(
                      withoutStops(sets, Kind.NODE_ATTRIBUTE),
                      NodeMode.STANDBY.attribute()::equals);
              default -> sets;
            });
  }

  private static List<SettingSet> withoutStops(List<SettingSet> sets, Kind kind) {
    return SettingSet.without(
        sets, name -> StopOption.of(new ConfigurationOverride(kind, "", name, null)).isPresent());
  }
}
