package dev.drover.daemon.command.check;

import dev.drover.change.ConfigurationTextReader;
import dev.drover.daemon.messaging.NodeProtocolVersions;
import dev.drover.format.InputException;
import dev.drover.format.configuration.CheckMistake;
import dev.drover.format.yaml.FormerOptionNames;
import dev.drover.format.yaml.ProblemCollector;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlTreeReader;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ConfigurationSettings;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.Secrets;
import dev.drover.model.signer.OtherSignerCodes;
import dev.drover.protocol.Capability;
import dev.drover.state.ClusterStateSnapshot;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Rejects a cluster file that a member of an earlier release could not read, because that member
 * would keep the former configuration. All members can read the same settings in a CIB.
 */
public final class ClusterFileCompatibilityCheck {

  private static final String UPGRADE = "start or upgrade every member first";

  /** The names of all members, which must be able to read each file. */
  private final Supplier<List<String>> members;

  private final NodeProtocolVersions protocolVersions;

  public ClusterFileCompatibilityCheck(
      Supplier<List<String>> members, NodeProtocolVersions protocolVersions) {
    this.members = members;
    this.protocolVersions = protocolVersions;
  }

  /**
   * Checks a configuration file.
   *
   * @throws IllegalArgumentException if a member may not be able to read it
   */
  public void check(String name, String text) {
    rejectMemory(name, text);
    protocolVersions.requireSupported(members.get());
  }

  /**
   * Checks the options that a file adds to the present one. Those of the present file were checked
   * before, so they do not prevent changes while a member is down.
   *
   * @throws IllegalArgumentException if a member may not know such an option
   */
  public void checkAddedOptions(String name, Configuration configuration, Configuration present) {
    protocolVersions.requireSupported(
        configuration.nodes().stream().map(NodeConfig::name).toList());
    checkOtherSignerCodes(name, configuration, present);
    checkHealthChecks(name, configuration);
    checkNewCheckSettings(name, configuration, present);
    checkSecretFiles(name, configuration, present);
  }

  /**
   * Checks the former names of cluster options, unless the present file has one.
   *
   * @throws IllegalArgumentException if a member may not be able to read them
   */
  public void checkAddedFormerNames(String name, String text, ClusterStateSnapshot present) {
    List<String> older = membersBefore(Capability.FORMER_NAMES);
    Optional<String> former = older.isEmpty() ? Optional.empty() : findFormerName(name, text);
    if (former.isPresent()
        && findFormerName(present.configurationName(), present.configurationText()).isEmpty()) {
      rejectOlder(
          older,
          "%s: found `%s`".formatted(name, former.get()),
          "use the option's current name, or " + UPGRADE);
    }
  }

  private static Optional<String> findFormerName(String name, String text) {
    try {
      return ConfigurationTextReader.isCibName(name) || text.isBlank()
          ? Optional.empty()
          : FormerOptionNames.findIn(text, name);
    } catch (InputException invalid) {
      throw new IllegalArgumentException(invalid.getMessage(), invalid);
    }
  }

  /**
   * Checks the new keys of checks that no resource gets, such as those of an unused template.
   *
   * @throws IllegalArgumentException if a member may not be able to read them
   */
  public void checkAddedKeysOfChecks(String name, String text, ClusterStateSnapshot present) {
    List<String> older = membersBefore(Capability.BLOCK_TIME);
    Optional<String> key =
        older.isEmpty() ? Optional.empty() : NewCheckSettings.findKeyIn(name, text);
    if (key.isPresent()
        && NewCheckSettings.findKeyIn(present.configurationName(), present.configurationText())
            .isEmpty()) {
      rejectOlder(older, "%s: found `%s` in a check".formatted(name, key.get()), UPGRADE);
    }
  }

  /** An older node would report such a check as invalid, and so restart its service. */
  private void checkNewCheckSettings(
      String name, Configuration configuration, Configuration present) {
    Optional<String> found = NewCheckSettings.findIn(configuration);
    if (found.isPresent()) {
      boolean isInUse = NewCheckSettings.findIn(present).isPresent();
      rejectOlder(
          olderNodes(Capability.BLOCK_TIME, configuration, isInUse),
          name + ": found " + found.get(),
          "start or upgrade every node first");
    }
  }

  /**
   * Returns the nodes that may not know a feature. If it is in use, members that are down knew it.
   */
  private List<String> olderNodes(
      Capability capability, Configuration configuration, boolean isInUse) {
    Set<String> older = new TreeSet<>(isInUse ? List.of() : membersBefore(capability));
    Stream.concat(configuration.nodes().stream().map(NodeConfig::name), members.get().stream())
        .filter(node -> protocolVersions.hasReportedOlder(node, capability))
        .forEach(older::add);
    return List.copyOf(older);
  }

  /** No reader validates the checks and role commands of a CIB. */
  private static void checkHealthChecks(String name, Configuration configuration) {
    List<CheckMistake> mistakes =
        CheckConfig.allIn(configuration).map(CheckMistake::findAll).flatMap(List::stream).toList();
    if (!mistakes.isEmpty()) {
      CheckMistake mistake = mistakes.get(0);
      throw new IllegalArgumentException(
          "%s: found `%s`, expected %s".formatted(name, mistake.found(), mistake.expected()));
    }
  }

  /** Rejects exit codes that would be disregarded, so that the signer would be restarted. */
  private void checkOtherSignerCodes(
      String name, Configuration configuration, Configuration present) {
    var added = ConfigurationSettings.list(configuration);
    added.removeIf(
        setting -> !setting.name().equals(OtherSignerCodes.OPTION) || setting.value().isEmpty());
    added.removeAll(ConfigurationSettings.list(present));
    for (var setting : added) {
      String found =
          "%s: found `%s: %s` in `%s`"
              .formatted(name, setting.name(), setting.value(), setting.owner().name());
      if (!OtherSignerCodes.isValid(setting.value())) {
        throw new IllegalArgumentException(
            found + ", expected codes from 1 to 255, such as `2` or `2, 70`");
      }
      boolean isUnit =
          configuration
              .findResource(setting.owner().name())
              .map(ResourceConfig::agent)
              .filter(agent -> agent.standard().equals("systemd"))
              .isPresent();
      if (!isUnit) {
        throw new IllegalArgumentException(
            found + ", expected that option only for a `systemd:` unit");
      }
      rejectOlder(
          olderNodes(Capability.OTHER_SIGNER, configuration, false),
          found,
          "start or upgrade every node first");
    }
  }

  /** Rejects a new reference to a file that would be used as the password itself. */
  private void checkSecretFiles(String name, Configuration configuration, Configuration present) {
    var added = ConfigurationSettings.list(configuration);
    added.removeIf(setting -> !setting.value().startsWith(Secrets.FILE_PREFIX));
    added.removeIf(setting -> isReadByCheck(setting, configuration));
    added.removeAll(ConfigurationSettings.list(present));
    for (var setting : added) {
      String found =
          "%s: found `secret-file:` in `%s` of `%s`"
              .formatted(name, setting.name(), setting.owner().name());
      boolean isOfAlert = setting.owner().isAlert();
      boolean isOfAgent =
          setting.owner().agents().stream()
              .anyMatch(agent -> agent.isFenceDevice() || agent.standard().equals("ocf"));
      if (!Secrets.isFileReference(setting.name(), setting.value())
          || CheckConfig.isCheckOrRoleOption(setting.name())
          || !(isOfAlert || isOfAgent)) {
        throw new IllegalArgumentException(
            found
                + ", expected it before an absolute path, in a password of a check, of an alert, or of an OCF or fence agent");
      }
      List<String> older =
          isOfAlert ? olderNodes(Capability.ALERT_SECRET_FILES, configuration, false) : List.of();
      if (!older.isEmpty()) {
        throw new IllegalArgumentException(
            "%s, but %s runs an older release, or has not reported its release yet%nhint: start or upgrade every node first"
                .formatted(found, String.join(", ", older)));
      }
    }
  }

  /** Whether a setting belongs to a check, whose references were examined with its other keys. */
  private static boolean isReadByCheck(
      ConfigurationSettings.Setting setting, Configuration configuration) {
    return setting.name().startsWith(CheckConfig.PREFIX)
        && configuration.findResource(setting.owner().name()).isPresent();
  }

  /** Rejects the section that only simulations read, and that earlier releases do not know. */
  private static void rejectMemory(String name, String text) {
    try {
      if (!ConfigurationTextReader.isCibName(name)
          && text.contains("memory")
          && YamlTreeReader.parse(text, new ProblemCollector(name)) instanceof YamlNode.Mapping file
          && file.entries().containsKey("memory")) {
        throw new IllegalArgumentException(
            "%s: found `memory`, which only simulations read%nhint: remove it; a running cluster keeps its own memory"
                .formatted(name));
      }
    } catch (InputException invalid) {
      throw new IllegalArgumentException(invalid.getMessage(), invalid);
    }
  }

  private List<String> membersBefore(Capability capability) {
    return protocolVersions.nodesBefore(capability, members.get());
  }

  private static void rejectOlder(List<String> older, String found, String hint) {
    if (!older.isEmpty()) {
      throw new IllegalArgumentException(
          "%s, but %s runs an older release that cannot read it, or has not reported its release yet%nhint: %s"
              .formatted(found, String.join(", ", older), hint));
    }
  }
}
