package dev.drover.verification.settings;

import dev.drover.format.OptionCatalogue;
import dev.drover.format.OptionDefinition.OptionScope;
import dev.drover.format.SpellingSuggestion;
import dev.drover.model.AgentId;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.config.ComposeParameters;
import dev.drover.model.config.Secrets;
import dev.drover.model.fact.Finding;
import dev.drover.model.fact.Finding.Severity;
import dev.drover.verification.settings.SettingPlace.Kind;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Finds parameters that no agent gets or understands, as far as that needs no metadata. */
final class ParameterCheck {
  private static final Set<String> STANDARDS_WITHOUT_PARAMETERS =
      Set.of("systemd", "service", "lsb");
  private static final String RECONNECT_INTERVAL = "reconnect_interval";
  private static final Set<String> CONNECTION_ADDRESS = Set.of("server", "addr", "port");

  private ParameterCheck() {}

  static Optional<Finding> check(PlacedSetting setting, ReferencedNames referenced) {
    if (!setting.place().kind().hasAgentParameters() || referenced.include(setting)) {
      return Optional.empty();
    }
    List<AgentId> agents =
        setting
            .place()
            .agents()
            .filter(agent -> !STANDARDS_WITHOUT_PARAMETERS.contains(agent.standard()))
            .toList();
    if (agents.isEmpty()) {
      return Optional.of(ofUnit(setting));
    }
    if (agents.stream().anyMatch(agent -> agent.standard().equals("compose"))) {
      return checkCompose(setting);
    }
    if (agents.stream().allMatch(AgentId::isRemoteConnection)) {
      return checkConnection(setting);
    }
    return agents.stream().allMatch(AgentId::isFenceDevice)
        ? checkDevice(setting)
        : Optional.empty();
  }

  private static Finding ofUnit(PlacedSetting setting) {
    return OptionCatalogue.load()
        .find(setting.name(), OptionScope.values())
        .map(option -> SettingNameCheck.misplaced(setting, option.scope()))
        .orElseGet(() ->
            setting.hasNoEffect(
                "systemd units and init scripts get no parameters",
                "set it in the service's own configuration, or remove it"));
  }

  private static Optional<Finding> checkCompose(PlacedSetting setting) {
    if (ComposeParameters.NAMES.contains(setting.name())) {
      return Optional.empty();
    }
    String remedy =
        Objects.requireNonNullElse(
            SpellingSuggestion.hint(setting.name(), ComposeParameters.NAMES),
            "use only " + String.join(", ", ComposeParameters.NAMES));
    return Optional.of(
        setting
            .misleads(
                "a Compose project has no parameter `%s`, and fails with it"
                    .formatted(setting.name()),
                remedy)
            .withSeverity(Severity.BROKEN));
  }

  private static Optional<Finding> checkConnection(PlacedSetting setting) {
    if (setting.name().equals(RECONNECT_INTERVAL)) {
      return Optional.empty();
    }
    if (CONNECTION_ADDRESS.contains(setting.name())) {
      return Optional.of(
          setting
              .hasNoEffect(
                  "the node's own daemon connects to the cluster",
                  "remove it; see docs/worker-nodes.md")
              .withSeverity(Severity.ADVICE));
    }
    return Optional.of(
        setting.hasNoEffect(
            "a connection has no such parameter",
            Objects.requireNonNullElse(
                SpellingSuggestion.hint(setting.name(), List.of(RECONNECT_INTERVAL)),
                "remove it")));
  }

  private static Optional<Finding> checkDevice(PlacedSetting setting) {
    return switch (setting.name()) {
      case "action" ->
          Optional.of(
              setting.hasNoEffect(
                  "the device gets the cluster's `fencing-action`, by default `reboot`",
                  "set `pcmk_reboot_action` of the device, or the cluster option `fencing-action`"));
      case "stonith-timeout" ->
          Optional.of(
              setting.hasNoEffect(
                  "each action of a device has its own timeout",
                  "set `pcmk_reboot_timeout` and `pcmk_off_timeout`, or the cluster option `fencing-timeout`"));
      case "priority" -> Optional.of(ordersNoDevices(setting));
      default -> Optional.empty();
    };
  }

  /** Reports the option or parameter {@code priority} of a fencing device. */
  static Finding ordersNoDevices(PlacedSetting priority) {
    return priority.misleads(
        "`priority` does not decide which fencing device is tried first",
        "order the devices with fencing levels");
  }

  /** Finds a reference to a secret file that nothing replaces with the file's content. */
  static Optional<Finding> checkSecretFile(PlacedSetting setting) {
    if (!setting.value().contains(Secrets.FILE_PREFIX)) {
      return Optional.empty();
    }
    SettingPlace place = setting.place();
    boolean readsFiles =
        place.kind() == Kind.ALERT_PARAMETERS
            || setting.name().startsWith(CheckConfig.PREFIX)
            || (place.kind().hasAgentParameters()
                && place
                    .agents()
                    .anyMatch(agent -> agent.isFenceDevice() || agent.standard().equals("ocf")));
    if (readsFiles && Secrets.isFileReference(setting.name(), setting.value())) {
      return Optional.empty();
    }
    return Optional.of(
        setting.misleads(
            "the file that `%s` refers to is not read, so the reference itself is used"
                .formatted(setting.name()),
            "use such a reference only with an absolute path, as the whole value of a password of an OCF agent, fence agent, HTTP check or alert"));
  }
}
